package io.quorate.kv.client;

import io.quorate.kv.KvErrorCode;
import io.quorate.kv.protocol.KvFailure;
import java.util.Set;

/** The failure of a call that had no effect: a read that got no result, or a write that will never take effect. */
public final class KvClientException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private static final Set<String> FINAL = Set.of(
            KvErrorCode.DISK_FULL,
            KvErrorCode.PROGRAM_MISSING,
            KvErrorCode.VERSION_AHEAD,
            KvErrorCode.SESSION_EXPIRED,
            KvErrorCode.SEQUENCE_ERROR);

    private final String code;
    private final boolean unanswered;
    private final boolean recorded;

    public KvClientException(String code, String message) {
        this(code, message, false);
    }

    /**
     * Creates the exception.
     *
     * @param unanswered the value of {@link #isUnanswered}
     */
    public KvClientException(String code, String message, boolean unanswered) {
        this(code, message, unanswered, false);
    }

    private KvClientException(String code, String message, boolean unanswered, boolean recorded) {
        super(message);
        this.recorded = recorded;
        this.code = code;
        this.unanswered = unanswered;
    }

    static KvClientException of(KvFailure failure) {
        return new KvClientException(
                failure.detail().getCode(),
                failure.detail().getMessage(),
                !failure.isAnswer(),
                failure.detail().getRecorded());
    }

    /** Whether no node answered at all, as opposed to a node refusing the call. */
    public boolean isUnanswered() {
        return unanswered;
    }

    /** The error code, such as {@code NOT_LEADER} or {@code INVALID_KEY}; see {@link KvErrorCode}. */
    public String code() {
        return code;
    }

    /** Whether a transaction's reads are outdated. Running the transaction again may succeed. */
    public boolean isConflict() {
        return code.equals(KvErrorCode.CONFLICT) || code.equals(KvErrorCode.TOO_OLD);
    }

    /** Whether the write was refused because its session had expired. */
    public boolean isSessionExpired() {
        return code.equals(KvErrorCode.SESSION_EXPIRED);
    }

    /** Whether the caller is not authenticated or not authorized, so that a retry cannot help. */
    public boolean isDenied() {
        return code.equals(KvErrorCode.UNAUTHENTICATED) || code.equals(KvErrorCode.PERMISSION_DENIED);
    }

    /**
     * Whether this error proves that no attempt of a write took effect. Only an error from applying the write proves
     * that. A rejection before the write is proposed, such as for a size limit, does not, since another node may have
     * accepted an earlier attempt. Nodes flag an error that the session has recorded as the write's outcome. Older
     * nodes do not set that flag, so some error codes count as proof without it.
     */
    boolean provesOutcome() {
        return recorded
                || isConflict()
                || code.equals(KvErrorCode.INVALID_CF)
                || code.equals(KvErrorCode.VERSION_AHEAD);
    }

    /** Whether the error is permanent, so that sending the same request again cannot help. */
    boolean isFinal() {
        return isInvalid() || isConflict() || isDenied() || FINAL.contains(code);
    }

    /** Whether the request itself is invalid, so that a retry cannot help. */
    public boolean isInvalid() {
        return code.startsWith(KvErrorCode.INVALID);
    }
}
