package io.quorate.kv.protocol.meter;

import io.quorate.kv.KvErrorCode;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.v1.ErrorDetail;
import java.util.Locale;

/** How a request has ended for its client. */
public enum RequestOutcome {
    OK,
    /** It depended on data that has changed since, or on a version that is no longer kept. */
    CONFLICT,
    /** It ran, and was wrong. */
    INVALID,
    /** It did not run, since it was malformed, or its client may not send it. */
    REJECTED,
    /** The client was given the leader's address, and retries there. */
    REDIRECTED,
    /** The node could not serve it. Nothing happened; the client may retry. */
    REFUSED,
    /** It is unknown whether it took effect. */
    UNKNOWN,
    /** A bug in the node. */
    FAILED;

    /** The outcome of a request whose client gets this failure. */
    public static RequestOutcome of(KvFailure failure) {
        ErrorDetail error = failure.detail();
        return switch (error.getCode()) {
            case KvErrorCode.CONFLICT, KvErrorCode.TOO_OLD -> CONFLICT;
            case KvErrorCode.VERSION_AHEAD, KvErrorCode.SESSION_EXPIRED, KvErrorCode.SEQUENCE_ERROR -> INVALID;
            case KvErrorCode.UNAUTHENTICATED, KvErrorCode.PERMISSION_DENIED -> REJECTED;
            case KvErrorCode.NOT_LEADER -> error.getLeader() == 0 ? REFUSED : REDIRECTED;
            case KvErrorCode.OUTCOME_UNKNOWN -> UNKNOWN;
            case KvErrorCode.INTERNAL -> FAILED;
            default -> error.getCode().startsWith(KvErrorCode.INVALID) ? INVALID : REFUSED;
        };
    }

    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Whether the client got no result, and was not sent to another node for it. */
    public boolean isError() {
        return this != OK && this != REDIRECTED;
    }
}
