package io.quorate.kv.client;

import com.google.protobuf.Message;
import io.quorate.calls.Routes;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.v1.ErrorDetail;
import java.util.concurrent.TimeUnit;

/** The kinds of calls, data and administrative, each with its own retry rules. */
enum CallKind {
    /** A call of {@link KvClient}. */
    DATA(RetryPolicy.Operation.CALL) {
        @Override
        long attemptTimeoutNanos(long callTimeoutNanos) {
            return Routes.attemptTimeoutNanos(callTimeoutNanos);
        }

        @Override
        boolean isRetryable(KvFailure failure) {
            return !failure.isAnswer() || !KvClientException.of(failure).isFinal();
        }

        @Override
        KvFailure explain(String endpoint, Message request, KvFailure failure) {
            return failure;
        }
    },

    /** A call of {@link KvAdmin}. Nodes never forward these. */
    ADMIN(RetryPolicy.Operation.ADMIN) {
        @Override
        long attemptTimeoutNanos(long callTimeoutNanos) {
            return TimeUnit.SECONDS.toNanos(2);
        }

        @Override
        boolean isRetryable(KvFailure failure) {
            return !failure.isAnswer() || failure.detail().getCode().equals(KvErrorCode.NOT_LEADER);
        }

        @Override
        KvFailure explain(String endpoint, Message request, KvFailure failure) {
            ErrorDetail detail = failure.detail();
            if (!failure.isAnswer() && detail.getCode().equals(KvErrorCode.UNIMPLEMENTED)) {
                String message = ": the server at this address takes no calls of operators";
                return KvFailure.answer(KvErrorCode.UNIMPLEMENTED, endpoint + message, false);
            }
            if (detail.getCode().equals(KvErrorCode.OTHER_CLUSTER)) {
                return failure;
            }
            String hint = detail.getLeaderClientAddress().isEmpty()
                    ? ""
                    : "; only the leader does this: name it among the endpoints";
            return failure.withMessage(endpoint + ": " + detail.getMessage() + hint);
        }
    };

    final RetryPolicy.Operation operation;

    CallKind(RetryPolicy.Operation operation) {
        this.operation = operation;
    }

    /** The timeout of one attempt, for a call that may be retried at another node. */
    abstract long attemptTimeoutNanos(long callTimeoutNanos);

    /** Whether another attempt may succeed after this failure. */
    abstract boolean isRetryable(KvFailure failure);

    /** Rewrites the failure of one attempt for the user. */
    abstract KvFailure explain(String endpoint, Message request, KvFailure failure);
}
