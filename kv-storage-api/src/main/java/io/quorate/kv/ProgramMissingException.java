package io.quorate.kv;

/** A program was not run, because a member lacks it. The message names the member. */
public final class ProgramMissingException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    public ProgramMissingException(String message) {
        super(message);
    }
}
