package io.quorate.kv.protocol;

import io.quorate.kv.KvErrorCode;
import io.quorate.kv.v1.ErrorDetail;

/**
 * The reasons in an {@link ErrorDetail}, which tell errors of one code apart. Internal.
 *
 * @hidden
 */
public enum ErrorReason {
    /** It is the namespace's quota that is full, not a disk. */
    QUOTA_FULL(KvErrorCode.DISK_FULL, " has no room in its quota of "),

    /** A program has found its stored state broken. The request is not at fault. */
    INVARIANT_VIOLATED(KvErrorCode.INVALID_OPERATION, "io.quorate.kv.program.Invariant$Violation");

    private final String code;

    /** Nodes of 0.4.0 send no reason. They send these words, and look for them. */
    private final String releasedWords;

    ErrorReason(String code, String releasedWords) {
        this.code = code;
        this.releasedWords = releasedWords;
    }

    public ErrorDetail addTo(ErrorDetail error) {
        return error.toBuilder().setReason(name()).build();
    }

    public boolean isReasonOf(ErrorDetail error) {
        return error.getReason().isEmpty()
                ? error.getCode().equals(code) && error.getMessage().contains(releasedWords)
                : error.getReason().equals(name());
    }
}
