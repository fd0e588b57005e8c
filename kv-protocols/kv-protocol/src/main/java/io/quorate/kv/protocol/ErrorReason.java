package io.quorate.kv.protocol;

import io.quorate.kv.v1.ErrorDetail;

/**
 * The reasons in an {@link ErrorDetail}, which tell errors of one code apart. Internal.
 *
 * @hidden
 */
public enum ErrorReason {
    /** It is the namespace's quota that is full, not a disk. */
    QUOTA_FULL,

    /** A program has found its stored state broken. The request is not at fault. */
    INVARIANT_VIOLATED;

    public ErrorDetail addTo(ErrorDetail error) {
        return error.toBuilder().setReason(name()).build();
    }

    public boolean isReasonOf(ErrorDetail error) {
        return error.getReason().equals(name());
    }
}
