package io.quorate.calls;

import io.quorate.support.session.ClusterIdentity;
import org.jspecify.annotations.Nullable;

/**
 * Why one attempt of a call has failed, in the terms that decide about the next.
 *
 * @param isOutcomeUnknown whether the attempt may have taken effect
 * @param isRetryable whether another attempt may succeed
 * @param leader the endpoint that the node has named as the leader's; empty for none
 * @param cluster the node's cluster, for {@link Kind#OTHER_CLUSTER}; otherwise null
 * @param cause the failure in the protocol's own terms
 */
public record Failure(
        Kind kind,
        String message,
        boolean isOutcomeUnknown,
        boolean isRetryable,
        String leader,
        @Nullable ClusterIdentity cluster,
        Throwable cause) {

    /** How the attempt has ended. */
    public enum Kind {
        /** The node has answered that it does not lead. */
        NOT_LEADER,
        /** The node has answered that it could not finish the call in time. */
        TIMED_OUT,
        /** The node does not belong to the cluster that the call has named. */
        OTHER_CLUSTER,
        /** The node does not know the client's credentials. */
        UNKNOWN_CALLER,
        /** The node has answered with another error. */
        REFUSED,
        /** The node has not answered within the attempt's timeout. */
        SILENT,
        /** The connection has failed. */
        BROKEN
    }

    /** Whether the node sent this error, which shows that it is reachable. */
    boolean isAnswer() {
        return kind != Kind.SILENT && kind != Kind.BROKEN;
    }

    /** Whether the node has refused the client rather than the call, so that another may serve. */
    public boolean isTurnedAway() {
        return kind == Kind.OTHER_CLUSTER || kind == Kind.UNKNOWN_CALLER;
    }

    Failure withMessage(String other) {
        return new Failure(kind, other, isOutcomeUnknown, isRetryable, leader, cluster, cause);
    }

    Failure retryable() {
        return new Failure(kind, message, isOutcomeUnknown, true, leader, cluster, cause);
    }
}
