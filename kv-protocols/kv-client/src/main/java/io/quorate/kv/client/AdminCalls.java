package io.quorate.kv.client;

import com.google.protobuf.Message;
import io.quorate.api.internal.FutureFailure;
import io.quorate.calls.OnUnknownOutcome;
import io.quorate.calls.RetryingCall;
import io.quorate.kv.OutcomeUnknownException;
import io.quorate.kv.protocol.Backoff;
import io.quorate.kv.protocol.KvConnection;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.protocol.KvProtocol;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;

/** The blocking calls of {@link KvAdmin}, on top of {@link Calls}. */
final class AdminCalls implements AutoCloseable {

    private final Calls calls;

    AdminCalls(Calls calls) {
        this.calls = calls;
    }

    Duration timeout() {
        return Duration.ofNanos(calls.timeoutNanos());
    }

    Optional<String> onlyEndpoint() {
        return calls.routes().onlyEndpoint();
    }

    /** The deadline of a call that starts now, by {@link System#nanoTime}. */
    long deadline() {
        return calls.deadline();
    }

    /**
     * Sends the leader a request that changes nothing.
     *
     * @throws KvClientException if it was refused, or no node answered
     */
    <Q extends Message, A extends Message> A read(KvMethod<Q, A> method, Q request, long deadlineNanos) {
        return callLeader(method, request, OnUnknownOutcome.IGNORE, deadlineNanos);
    }

    /**
     * Sends the leader a request that changes the cluster.
     *
     * @throws KvClientException if it had no effect
     * @throws OutcomeUnknownException if it may still take effect
     */
    <Q extends Message, A extends Message> A write(KvMethod<Q, A> method, Q request, long deadlineNanos) {
        return callLeader(method, request, OnUnknownOutcome.FAIL, deadlineNanos);
    }

    /** As {@link #write}, for a request that may be sent again after an unknown outcome. */
    <Q extends Message, A extends Message> A writeRepeatably(KvMethod<Q, A> method, Q request, long deadlineNanos) {
        return callLeader(method, request, OnUnknownOutcome.RETRY, deadlineNanos);
    }

    private <Q extends Message, A extends Message> A callLeader(
            KvMethod<Q, A> method, Q request, OnUnknownOutcome onUnknown, long deadlineNanos) {
        requireCallable(calls.routes().target());
        RetryingCall<NodeConnection, A> call = new RetryingCall<>(
                calls, new KvRequest<>(calls, CallKind.ADMIN, method, request), onUnknown, deadlineNanos);
        CompletableFuture<A> result = call.start();
        try {
            return result.get();
        } catch (ExecutionException e) {
            throw FutureFailure.unchecked(e);
        } catch (InterruptedException e) {
            // Waits for the attempt in flight, so that the caller learns its outcome.
            call.cancelRetries();
            Thread.currentThread().interrupt();
            return KvNow.of(result);
        }
    }

    /** Sends a request to one node, without retries. */
    <Q extends Message, A extends Message> A callNode(String endpoint, KvMethod<Q, A> method, Q request) {
        KvConnection connection = connection(endpoint);
        try {
            return connection
                    .call(method, request, Math.max(1, deadline() - System.nanoTime()))
                    .join();
        } catch (CompletionException e) {
            throw exception(endpoint, request, KvFailure.of(e));
        }
    }

    /** The exception for a request that failed at one node. */
    static KvClientException exception(String endpoint, Message request, KvFailure failure) {
        return KvClientException.of(CallKind.ADMIN.explain(endpoint, request, failure));
    }

    KvConnection connection(String endpoint) {
        requireCallable(endpoint);
        return calls.connection(endpoint);
    }

    /** Throws {@link IllegalArgumentException} if the operator configured an invalid host. */
    private void requireCallable(String endpoint) {
        if (calls.routes().isListed(endpoint)) {
            KvProtocol.endpoint(endpoint);
        }
    }

    /** Backs off after a failed administrative call, and returns whether another attempt is allowed. */
    boolean awaitRetry(int failedAttempts, long deadlineNanos) {
        Backoff backoff = calls.backoff(RetryPolicy.Operation.ADMIN);
        if (!backoff.allowsRetry(failedAttempts)) {
            return false;
        }
        long millisLeft = TimeUnit.NANOSECONDS.toMillis(deadlineNanos - System.nanoTime());
        try {
            Thread.sleep(Math.max(1, Math.min(backoff.delayMillis(failedAttempts), millisLeft)));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw Calls.closedException();
        }
        return deadlineNanos - System.nanoTime() > RetryingCall.reserveNanos(calls.timeoutNanos());
    }

    @Override
    public void close() {
        calls.close();
    }
}
