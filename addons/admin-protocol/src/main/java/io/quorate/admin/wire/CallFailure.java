package io.quorate.admin.wire;

import io.quorate.kv.v1.ErrorDetail;
import io.quorate.support.session.ClusterCheck;
import io.quorate.support.session.ClusterIdentity;

/** The error with which a node answers a call. */
public final class CallFailure extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /**
     * The maximum length of a message. Some protocols carry the message in headers, of which a caller accepts only a
     * few KiB.
     */
    private static final int MESSAGE_LENGTH_MAX = 400;

    private final transient ErrorDetail detail;

    public CallFailure(ErrorDetail detail) {
        super(detail.getMessage(), null, false, false);
        this.detail = detail;
    }

    public CallFailure(ErrorCode code, String message) {
        this(ErrorDetail.newBuilder()
                .setCode(code.name())
                .setMessage(bounded(message))
                .setOutcomeUnknown(code == ErrorCode.OUTCOME_UNKNOWN)
                .build());
    }

    /** The refusal of a call that was meant for another cluster than the node's {@code own}. */
    public static CallFailure otherCluster(ClusterIdentity own) {
        return new CallFailure(ErrorDetail.newBuilder()
                .setCode(ErrorCode.OTHER_CLUSTER.name())
                .setMessage(ClusterCheck.message(own))
                .setCluster(own.toString())
                .build());
    }

    /** A message, cut to the length that every protocol carries. */
    public static String bounded(String message) {
        return message.length() <= MESSAGE_LENGTH_MAX ? message : message.substring(0, MESSAGE_LENGTH_MAX) + "…";
    }

    public ErrorDetail detail() {
        return detail;
    }

    public boolean is(ErrorCode code) {
        return detail.getCode().equals(code.name());
    }
}
