package io.quorate.kv.migration;

import io.quorate.kv.KvErrorCode;

/** A migration has failed. The message says why, and in which state the target is. */
public final class MigrationException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final String code;

    /**
     * Creates an exception.
     *
     * @param code the error code that {@code --json} prints. Use {@link KvErrorCode#UNAVAILABLE} only if the target is
     *     unchanged, since scripts take its exit code to mean that nothing has changed
     */
    public MigrationException(String code, String message) {
        super(message);
        this.code = code;
    }

    public String code() {
        return code;
    }
}
