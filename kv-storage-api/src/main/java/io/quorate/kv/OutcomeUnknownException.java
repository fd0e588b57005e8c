package io.quorate.kv;

import io.quorate.api.ConsensusError;

/** A write may have taken effect, or may still do so. Retrying it could overwrite a newer write of another client. */
public final class OutcomeUnknownException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final String reason;

    public OutcomeUnknownException(ConsensusError cause) {
        this(cause.message());
    }

    public OutcomeUnknownException(String reason) {
        super("the outcome of the write is unknown: " + reason);
        this.reason = reason;
    }

    /** Why the outcome is unknown. */
    public String reason() {
        return reason;
    }
}
