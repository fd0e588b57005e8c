package io.quorate.api;

/**
 * Reports that the {@code execute} of a {@link TypedStateMachine} or a {@link
 * TransactionalStateMachine} threw an exception for a command. The command is decided, and whatever
 * it changed before the exception stays changed, on every replica. The message is that of the
 * original exception.
 *
 * <p>From a {@link TypedReplica}, the cause is the exception that the caller's own replica threw,
 * with its stack trace. It is missing if that replica lags by more than a second, or has applied
 * the command long ago.
 */
public final class CommandFailedException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final String type;

    CommandFailedException(String type, String message) {
        super(message);
        this.type = type;
    }

    /** The name of the original exception's class. */
    public String type() {
        return type;
    }
}
