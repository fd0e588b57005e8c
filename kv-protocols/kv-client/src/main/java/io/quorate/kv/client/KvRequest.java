package io.quorate.kv.client;

import com.google.protobuf.Message;
import io.quorate.calls.Failure;
import io.quorate.calls.Request;
import io.quorate.calls.Retries;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.OutcomeUnknownException;
import io.quorate.kv.protocol.KvConnection;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.v1.ErrorDetail;
import io.quorate.support.session.ClusterIdentity;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** A request of the key-value protocol, with the rules for its retries. */
record KvRequest<Q extends Message, A extends Message>(Calls calls, CallKind kind, KvMethod<Q, A> method, Q request)
        implements Request<NodeConnection, A> {

    @Override
    public CompletableFuture<A> send(NodeConnection node, boolean forwarded, long timeoutNanos) {
        KvConnection connection = node.forCalls(forwarded);
        connection.reconnect();
        return connection.call(method, request, timeoutNanos);
    }

    @Override
    public long attemptTimeoutNanos() {
        return kind.attemptTimeoutNanos(calls.timeoutNanos());
    }

    @Override
    public Retries retries() {
        return calls.retries(kind.operation);
    }

    @Override
    public Failure failureOf(Throwable thrown) {
        KvFailure failure = KvFailure.of(thrown);
        Optional<ClusterIdentity> found = ClusterIdentity.find(failure.detail().getCluster());
        if (found.isPresent()) {
            return classify(failure, !calls.cluster().rulesOut(found.get()));
        }
        Failure known = classify(failure, kind.isRetryable(failure));
        // A wrong password is not tried at every node.
        return method == KvMethod.LOGIN && known.isTurnedAway()
                ? new Failure(Failure.Kind.REFUSED, known.message(), false, false, "", null, failure)
                : known;
    }

    static Failure classify(KvFailure failure, boolean isRetryable) {
        ErrorDetail detail = failure.detail();
        return new Failure(
                kindOf(failure),
                detail.getMessage(),
                detail.getOutcomeUnknown(),
                isRetryable,
                detail.getLeaderClientAddress(),
                ClusterIdentity.find(detail.getCluster()).orElse(null),
                failure);
    }

    private static Failure.Kind kindOf(KvFailure failure) {
        String code = failure.detail().getCode();
        if (!failure.isAnswer()) {
            return code.equals(KvErrorCode.DEADLINE_EXCEEDED) ? Failure.Kind.SILENT : Failure.Kind.BROKEN;
        }
        return switch (code) {
            case KvErrorCode.NOT_LEADER -> Failure.Kind.NOT_LEADER;
            case KvErrorCode.TIMEOUT -> Failure.Kind.TIMED_OUT;
            case KvErrorCode.OTHER_CLUSTER -> Failure.Kind.OTHER_CLUSTER;
            case KvErrorCode.UNAUTHENTICATED -> Failure.Kind.UNKNOWN_CALLER;
            default -> Failure.Kind.REFUSED;
        };
    }

    @Override
    public Failure explain(String endpoint, Failure failure) {
        return failureOf(kind.explain(endpoint, request, KvFailure.of(failure.cause())));
    }

    /**
     * If an earlier attempt may have taken effect, the outcome is reported as unknown, unless the error proves that the
     * write had no effect.
     */
    @Override
    public RuntimeException exception(@Nullable Failure failure, @Nullable String unknownOutcome) {
        KvClientException error = failure == null
                ? Calls.closedException()
                : KvClientException.of(KvFailure.of(failure.cause()).withMessage(failure.message()));
        return unknownOutcome == null || error.provesOutcome() ? error : new OutcomeUnknownException(unknownOutcome);
    }

    @Override
    public boolean canBeForwarded() {
        return kind == CallKind.DATA;
    }

    @Override
    public boolean isWithdrawable() {
        return method == KvMethod.WRITE;
    }
}
