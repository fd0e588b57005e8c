package io.quorate.api;

/**
 * Reports that {@link TypedStateMachine#execute} threw an exception for a command. The command is
 * decided, and whatever it changed before the exception stays changed, on every replica. The
 * message is that of the original exception.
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
