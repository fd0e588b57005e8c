package io.quorate.kv.client;

import io.quorate.kv.KvErrorCode;
import io.quorate.kv.protocol.KvFailure;
import java.util.Set;

/** A call that did not happen: a read without an answer, or a write that never takes effect. */
public final class KvClientException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private static final Set<String> FINAL =
            Set.of(
                    KvErrorCode.DISK_FULL,
                    KvErrorCode.PROGRAM_MISSING,
                    KvErrorCode.VERSION_AHEAD,
                    KvErrorCode.SESSION_EXPIRED,
                    KvErrorCode.SEQUENCE_ERROR);

    private final String code;
    private final boolean unanswered;

    public KvClientException(String code, String message) {
        this(code, message, false);
    }

    /**
     * Creates the exception.
     *
     * @param unanswered the value of {@link #isUnanswered}
     */
    public KvClientException(String code, String message, boolean unanswered) {
        super(message);
        this.code = code;
        this.unanswered = unanswered;
    }

    static KvClientException of(KvFailure failure) {
        return new KvClientException(
                failure.detail().getCode(), failure.detail().getMessage(), !failure.isAnswer());
    }

    /** Whether no node answered at all, as opposed to a node refusing the call. */
    public boolean isUnanswered() {
        return unanswered;
    }

    /** The kind of error, as a word: NOT_LEADER, NO_QUORUM, INVALID_KEY, UNAVAILABLE, ... */
    public String code() {
        return code;
    }

    /** Whether a transaction's reads are outdated: run again from its reads, it may succeed. */
    public boolean isConflict() {
        return code.equals(KvErrorCode.CONFLICT) || code.equals(KvErrorCode.TOO_OLD);
    }

    /** Whether the write was not done because its session had expired. */
    public boolean isSessionExpired() {
        return code.equals(KvErrorCode.SESSION_EXPIRED);
    }

    /** Whether the caller may not do this, so that repeating it cannot help. */
    public boolean isDenied() {
        return code.equals(KvErrorCode.UNAUTHENTICATED)
                || code.equals(KvErrorCode.PERMISSION_DENIED);
    }

    /**
     * Whether it proves the outcome of a write, including earlier attempts. Only errors from
     * applying the write do. Limits are checked earlier, and differ between nodes.
     */
    boolean provesOutcome() {
        return isConflict()
                || code.equals(KvErrorCode.INVALID_CF)
                || code.equals(KvErrorCode.VERSION_AHEAD);
    }

    /** Whether the answer stands, so that sending the same request again cannot help. */
    boolean isFinal() {
        return isInvalid() || isConflict() || isDenied() || FINAL.contains(code);
    }

    /** Whether the request itself is at fault, so that repeating it cannot help. */
    public boolean isInvalid() {
        return code.startsWith(KvErrorCode.INVALID);
    }
}
