package io.quorate.kv;

/** A program was not run, because a member of the group does not have it installed. The message names the member. */
public final class ProgramMissingException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    public ProgramMissingException(String message) {
        super(message);
    }
}
