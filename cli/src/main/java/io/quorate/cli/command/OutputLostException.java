package io.quorate.cli.command;

/** Aborts a command whose output can no longer be written, such as to a closed pipe. */
public final class OutputLostException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    public OutputLostException() {
        super("the output cannot be written");
    }
}
