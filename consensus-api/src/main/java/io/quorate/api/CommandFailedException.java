package io.quorate.api;

/**
 * Reports that the {@code execute} of a {@link TypedStateMachine} or a {@link TransactionalStateMachine} threw an
 * exception for a command, or that the command has {@linkplain FailedCommands failed at every member}. The message is
 * that of the original exception. A {@link NamedQuery} that throws is reported in the same way.
 *
 * <p>The command has no effect, with one exception: if a state in memory rejects it with an ordinary exception, what it
 * has changed before that stays changed, on every replica.
 *
 * <p>From a {@link TypedReplica}, the cause is the exception that the caller's own replica threw, with its stack trace.
 * It is missing if that replica lags by more than a second, or has applied the command long ago.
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
