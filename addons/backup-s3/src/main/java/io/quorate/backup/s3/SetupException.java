package io.quorate.backup.s3;

/** A mistake in a store's files or environment. The message is a clause with the way out. */
final class SetupException extends RuntimeException {
    private static final long serialVersionUID = 1;

    SetupException(String problem) {
        super(problem);
    }
}
