package io.quorate.kv.etcd.store;

import io.quorate.api.internal.FutureFailure;
import io.quorate.kv.protocol.KvCaller;
import io.quorate.kv.protocol.KvFailure;

/** An error in the form that etcd's clients expect. They compare its text, so the text is part of the API. */
public final class EtcdException extends RuntimeException {

    /** The status codes of gRPC that the API uses. */
    public enum Code {
        CANCELLED(1),
        UNKNOWN(2),
        INVALID_ARGUMENT(3),
        DEADLINE_EXCEEDED(4),
        NOT_FOUND(5),
        PERMISSION_DENIED(7),
        RESOURCE_EXHAUSTED(8),
        FAILED_PRECONDITION(9),
        OUT_OF_RANGE(11),
        UNIMPLEMENTED(12),
        INTERNAL(13),
        UNAVAILABLE(14),
        DATA_LOSS(15),
        UNAUTHENTICATED(16);

        private final int number;

        Code(int number) {
            this.number = number;
        }

        /** The number of the code on the wire. */
        public int number() {
            return number;
        }
    }

    /** What the front end needs to know beside the code. */
    private enum Reason {
        NO_LEADER,
        COMPACTED,
        OUTCOME_UNKNOWN,
        OTHER
    }

    private static final long serialVersionUID = 1L;

    private final Code code;
    private final Reason reason;

    /** Creates an error with exactly this text. */
    public EtcdException(Code code, String text) {
        this(code, text, Reason.OTHER);
    }

    private EtcdException(Code code, String text, Reason reason) {
        super(text, null, false, false);
        this.code = code;
        this.reason = reason;
    }

    private EtcdException with(Reason known) {
        return new EtcdException(code, getMessage(), known);
    }

    public EtcdException withUnknownOutcome() {
        return with(Reason.OUTCOME_UNKNOWN);
    }

    /** Whether the request is a write whose reply was lost, so that it may have taken effect. */
    public boolean isOutcomeUnknown() {
        return reason == Reason.OUTCOME_UNKNOWN;
    }

    public boolean isNoLeader() {
        return reason == Reason.NO_LEADER;
    }

    public boolean isCompacted() {
        return reason == Reason.COMPACTED;
    }

    /** Creates an error whose text has the prefix {@code etcdserver: }. */
    public static EtcdException ofServer(Code code, String text) {
        return new EtcdException(code, "etcdserver: " + text);
    }

    /**
     * Unwraps the failure of a future, or translates a node's failure. Any other exception becomes an internal error.
     */
    public static EtcdException of(Throwable failure) {
        Throwable cause = FutureFailure.of(failure);
        if (cause instanceof KvFailure ofNode) {
            return Errors.of(ofNode.detail());
        }
        return cause instanceof EtcdException known ? known : ofServer(Code.INTERNAL, cause.toString());
    }

    public static EtcdException noLeader() {
        return ofServer(Code.UNAVAILABLE, "no leader").with(Reason.NO_LEADER);
    }

    public static EtcdException compacted() {
        return ofServer(Code.OUT_OF_RANGE, "mvcc: required revision has been compacted")
                .with(Reason.COMPACTED);
    }

    public static EtcdException permissionDenied() {
        return ofServer(Code.PERMISSION_DENIED, "permission denied");
    }

    public static EtcdException stopped() {
        return ofServer(Code.UNAVAILABLE, "server stopped");
    }

    public static EtcdException timedOut() {
        return ofServer(Code.UNAVAILABLE, "request timed out");
    }

    /** For a call that certainly has not begun. etcd's Go client repeats even a write after this text. */
    public static EtcdException notBegun() {
        return new EtcdException(Code.UNAVAILABLE, "there is no connection available");
    }

    public static EtcdException wrongPassword() {
        return ofServer(Code.INVALID_ARGUMENT, "authentication failed, invalid user ID or password");
    }

    /** For a caller whose credentials are missing or wrong. */
    public static EtcdException unknown(KvCaller caller) {
        if (caller.token().isPresent()) {
            return ofServer(Code.UNAUTHENTICATED, "invalid auth token");
        }
        return caller.certificate().isPresent()
                ? permissionDenied()
                : ofServer(Code.INVALID_ARGUMENT, "user name is empty");
    }

    /** Ends a stream whose reply finds no memory. Clients resume from the last reply that they have received. */
    public static EtcdException tooManyUnreadReplies() {
        return ofServer(Code.UNAVAILABLE, "too many replies wait to be read");
    }

    /** For a call whose only reply cannot be sent for lack of the room that {@code problem} names. */
    public static EtcdException noRoom(String problem, boolean isWrite) {
        return isWrite
                ? ofServer(Code.UNKNOWN, "the request has taken effect, but there is " + problem)
                        .withUnknownOutcome()
                : ofServer(Code.RESOURCE_EXHAUSTED, problem + ": try again, or read in pages");
    }

    public static EtcdException tooManyRequests() {
        return ofServer(Code.RESOURCE_EXHAUSTED, "too many requests");
    }

    public static EtcdException requestTooLarge() {
        return ofServer(Code.INVALID_ARGUMENT, "request is too large");
    }

    @Override
    public String getMessage() {
        return String.valueOf(super.getMessage());
    }

    public Code code() {
        return code;
    }
}
