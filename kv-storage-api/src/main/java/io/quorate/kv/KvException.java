package io.quorate.kv;

/** A {@link KvError} as an exception. */
public final class KvException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    // Not serialized: exceptions of this type never leave the process.
    private final transient KvError error;

    private final boolean recorded;

    public KvException(KvError error) {
        this(error, false);
    }

    /**
     * Creates the exception.
     *
     * @param recorded the value of {@link #isRecorded}
     */
    public KvException(KvError error, boolean recorded) {
        super(error.message());
        this.error = error;
        this.recorded = recorded;
    }

    public KvError error() {
        return error;
    }

    /**
     * Whether a session has recorded this error as the outcome of a write. Then no attempt of that write has taken
     * effect, and none will.
     */
    public boolean isRecorded() {
        return recorded;
    }
}
