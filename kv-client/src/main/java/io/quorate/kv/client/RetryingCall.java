package io.quorate.kv.client;

import com.google.protobuf.Message;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.OutcomeUnknownException;
import io.quorate.kv.client.Routes.Route;
import io.quorate.kv.protocol.KvConnection;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvMethod;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * One call with all its attempts. It goes to the presumed leader first, then to the leader that a
 * refusal names, then to the other endpoints in turn. It stops at a reply, at an error that is not
 * retryable, at its deadline, at the attempt limit of the {@link RetryPolicy}, or when its future
 * is cancelled.
 *
 * <p>Attempts never overlap, so the mutable fields need no lock.
 */
final class RetryingCall<Q extends Message, A extends Message> {

    private static final long RESERVE_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(100);

    private final Calls calls;
    private final Routes routes;
    private final CallKind kind;
    private final KvMethod<Q, A> method;
    private final Q request;
    private final OnUnknownOutcome onUnknownOutcome;
    private final long startNanos = System.nanoTime();
    private final long deadlineNanos;
    private final CompletableFuture<A> result = new CompletableFuture<>();

    private int attempts;
    private int pauses;

    /** Whether the latest attempt is a retry that has followed its failure without a pause. */
    private boolean isPromptRetry;

    /** The configured endpoint that was tried last; empty if none was. */
    private String lastConfigured = "";

    /** The most informative failure so far; null until an attempt has failed. */
    private @Nullable KvFailure reported;

    /**
     * A suffix for the error message: why the client could not reach the leader that it was
     * redirected to.
     */
    private String leaderProblem = "";

    /**
     * The error message of an attempt whose outcome is unknown; null if there was no such attempt.
     */
    private @Nullable String unknownOutcome;

    private volatile boolean cancelled;

    RetryingCall(
            Calls calls,
            CallKind kind,
            KvMethod<Q, A> method,
            Q request,
            OnUnknownOutcome onUnknownOutcome,
            long deadlineNanos) {
        this.calls = calls;
        this.routes = calls.routes();
        this.kind = kind;
        this.method = method;
        this.request = request;
        this.onUnknownOutcome = onUnknownOutcome;
        this.deadlineNanos = deadlineNanos;
    }

    /**
     * How long before the call's deadline the client stops retrying a refused write. A later
     * attempt would have no time to get its reply, and would turn a definite refusal into an
     * unknown outcome.
     */
    static long reserveNanos(long timeoutNanos) {
        return Math.min(RESERVE_NANOS_MAX, Math.max(0, timeoutNanos) / 10);
    }

    CompletableFuture<A> start() {
        attempt(routes.first());
        return result;
    }

    /** Prevents further attempts. An attempt in flight still completes the call. */
    void cancelRetries() {
        cancelled = true;
    }

    private void attempt(Route route) {
        NodeConnection node = routes.node(route.endpoint());
        KvConnection connection = node.forCalls(route.forwarded());
        if (calls.isClosed()) {

            fail(Calls.closedException());
            return;
        }
        attempts++;
        if (routes.isConfigured(route.endpoint())) {
            lastConfigured = route.endpoint();
        }
        connection.reconnect();
        node.onRequest();
        CompletableFuture<A> sent = send(connection);
        if (method == KvMethod.WRITE) {
            // The write may wait in the connection, which drops it if it is cancelled.
            result.whenComplete((reply, failure) -> sent.cancel(false));
        }
        sent.whenComplete(
                (reply, failure) -> {
                    if (failure == null) {
                        node.onResponse();
                        result.complete(reply);
                    } else if (sent.isCancelled() && result.isDone()) {
                        onCancelled(route, node);
                    } else {
                        recordHealth(route, node, KvFailure.of(failure));
                        onFailure(
                                route,
                                kind.explain(route.endpoint(), request, KvFailure.of(failure)));
                    }
                });
    }

    /**
     * Sends one attempt. Failures are returned in the future, never thrown, because retries run on
     * another thread, where an exception would be lost.
     */
    private CompletableFuture<A> send(KvConnection connection) {
        try {
            return connection.call(method, request, attemptTimeoutNanos());
        } catch (RuntimeException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    /**
     * The timeout of one attempt. An attempt that can be repeated at another node gets only a part
     * of the remaining time. A write that cannot be repeated gets all of it.
     */
    private long attemptTimeoutNanos() {
        long nanos = deadlineNanos - System.nanoTime();
        if (onUnknownOutcome != OnUnknownOutcome.FAIL && calls.followsLeader()) {
            nanos = Math.min(nanos, kind.attemptTimeoutNanos(calls.timeoutNanos()));
        }
        return Math.max(1, nanos);
    }

    /** A caller who gives up says nothing about the node; only the node's lasting silence does. */
    private void onCancelled(Route route, NodeConnection node) {
        if (node.isSilentFor(Routes.SILENCE_NANOS_MAX)) {
            routes.avoid(route.endpoint());
        }
        node.onCancelled();
    }

    /** Records whether the node responded, for the routing of later calls. */
    private void recordHealth(Route route, NodeConnection node, KvFailure failure) {
        if (failure.isAnswer()) {
            node.onResponse();
        } else {
            node.onNoResponse(failure.detail().getOutcomeUnknown());
        }
        // The node may time out before the client does, so treat its TIMEOUT like no response.
        if (!failure.isAnswer() || failure.detail().getCode().equals(KvErrorCode.TIMEOUT)) {
            routes.avoid(route.endpoint());
        }
    }

    private void onFailure(Route route, KvFailure failure) {
        if (onUnknownOutcome != OnUnknownOutcome.IGNORE && failure.detail().getOutcomeUnknown()) {
            unknownOutcome = failure.detail().getMessage();
        }
        KvClientException error = errorAfter(route, failure);
        if ((onUnknownOutcome == OnUnknownOutcome.FAIL && unknownOutcome != null)
                || !kind.isRetryable(failure)
                || !calls.backoff(kind.operation).allowsRetry(attempts)
                || calls.isClosed()) {
            fail(error);
        } else if (calls.followsLeader()) {
            chooseRoute(route, failure, error);
        } else if (routes.awaitsLookup(route.endpoint())) {
            // Nothing was sent, and there is no other node to try.
            schedule(route, calls.backoff(kind.operation).delayMillis(pauses + 1), error);
        } else {
            fail(error);
        }
    }

    private void chooseRoute(Route failed, KvFailure failure, KvClientException error) {
        long backoffMillis = calls.backoff(kind.operation).delayMillis(pauses + 1);
        String leader = failure.detail().getLeaderClientAddress();
        boolean canForward = kind == CallKind.DATA;
        boolean redirectFailed =
                !failure.isAnswer()
                        && !failure.detail().getOutcomeUnknown()
                        && !routes.isConfigured(failed.endpoint())
                        && !lastConfigured.isEmpty();
        if (routes.isReachable(leader)) {
            // Back off at every other redirect, so that two nodes that name each other as leader
            // cause no busy loop.
            schedule(Route.to(leader), isPromptRetry ? backoffMillis : 0, error);
        } else if (canForward && KvClientConfig.isEndpoint(leader) && !failed.forwarded()) {
            schedule(Route.through(failed.endpoint()), 0, error);
        } else if (canForward && redirectFailed) {
            // The client cannot reach the leader, but the node that redirected it may be able to.
            // Ask that node to forward the call.
            schedule(Route.through(lastConfigured), 0, error);
        } else {
            schedule(Route.to(routes.after(lastConfigured)), backoffMillis, error);
        }
    }

    private void schedule(Route next, long delayMillis, KvClientException error) {
        if (deadlineNanos - System.nanoTime() <= TimeUnit.MILLISECONDS.toNanos(delayMillis)) {
            fail(error);
            return;
        }
        routes.prefer(next);
        isPromptRetry = delayMillis == 0;
        if (isPromptRetry) {
            retry(next, error);
        } else {
            pauses++;
            calls.pause(delayMillis)
                    .whenComplete(
                            (elapsed, closed) -> {
                                if (closed == null) {
                                    retry(next, error);
                                } else {
                                    fail(Calls.closedException());
                                }
                            });
        }
    }

    /**
     * Starts a scheduled retry, or fails with {@code error} if too little time is left. The
     * deadline is checked again here, since the retry's timer may fire late.
     */
    private void retry(Route next, KvClientException error) {
        boolean isRefusedWrite =
                onUnknownOutcome != OnUnknownOutcome.IGNORE && unknownOutcome == null;
        long reserve = isRefusedWrite ? reserveNanos(deadlineNanos - startNanos) : 0;
        if (cancelled || result.isDone()) {
            fail(Calls.closedException());
        } else if (deadlineNanos - System.nanoTime() <= reserve) {
            fail(error);
        } else {
            attempt(next);
        }
    }

    /**
     * The error to report if this attempt is the last. A node's refusal is more informative than
     * another node's silence. Any earlier failure is more informative than an exceeded deadline,
     * since the last attempt may have had almost no time.
     */
    private KvClientException errorAfter(Route route, KvFailure failure) {
        if (reported == null || failure.isAnswer()) {
            reported = failure;
        } else if (!reported.isAnswer()) {
            boolean timedOut = failure.detail().getCode().equals(KvErrorCode.DEADLINE_EXCEEDED);
            reported = timedOut ? reported : failure;
        } else if (reported.detail().getLeaderClientAddress().equals(route.endpoint())) {
            leaderProblem = "; " + failure.detail().getMessage();
        }
        return KvClientException.of(
                reported.detail().getCode().equals(KvErrorCode.NOT_LEADER)
                        ? reported.withMessage(reported.detail().getMessage() + leaderProblem)
                        : reported);
    }

    /**
     * Fails the call. If an earlier attempt may have taken effect, the outcome is reported as
     * unknown, unless the error proves that the write had no effect.
     */
    private void fail(KvClientException error) {
        result.completeExceptionally(
                unknownOutcome == null || error.provesOutcome()
                        ? error
                        : new OutcomeUnknownException(unknownOutcome));
    }
}
