package io.quorate.calls;

import io.quorate.calls.Routes.Route;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * One call with all its attempts. It goes to the presumed leader first, then to the leader that a refusal names, then
 * to the other endpoints in turn. It stops at a reply, at an error that is not retryable, at its deadline, at the
 * attempt limit of the {@link Retries}, or when its future is cancelled.
 *
 * <p>Attempts never overlap, so the mutable fields need no lock.
 *
 * @param <N> a node with its connections
 * @param <A> the reply
 */
public final class RetryingCall<N extends Node, A> {

    private static final long RESERVE_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(100);

    private final Client<N> client;
    private final Routes<N> routes;
    private final Request<N, A> request;
    private final OnUnknownOutcome onUnknownOutcome;
    private final long startNanos;
    private final long deadlineNanos;
    private final CompletableFuture<A> result = new CompletableFuture<>();

    /** Null until an attempt has failed. */
    private @Nullable Refusals refusals;

    /** A suffix for the error message: the last endpoint that has turned the client away. */
    private String passedOver = "";

    private int attempts;
    private int pauses;

    /** Whether the latest attempt is a retry that has followed its failure without a pause. */
    private boolean isPromptRetry;

    /** The listed endpoint that was tried last; empty if none was. */
    private String lastListed = "";

    /** The most informative failure so far; null until an attempt has failed. */
    private @Nullable Failure reported;

    /** A suffix for the error message: why the client could not reach the leader that it was redirected to. */
    private String leaderProblem = "";

    /** The error message of an attempt whose outcome is unknown; null if there was no such attempt. */
    private @Nullable String unknownOutcome;

    private volatile boolean cancelled;

    public RetryingCall(
            Client<N> client, Request<N, A> request, OnUnknownOutcome onUnknownOutcome, long deadlineNanos) {
        this.client = client;
        this.routes = client.routes();
        this.request = request;
        this.startNanos = routes.nanoTime();
        this.onUnknownOutcome = onUnknownOutcome;
        this.deadlineNanos = deadlineNanos;
    }

    /**
     * How long before the call's deadline the client stops retrying a refused write. A later attempt would have no time
     * to get its reply, and would turn a definite refusal into an unknown outcome.
     */
    public static long reserveNanos(long timeoutNanos) {
        return Math.min(RESERVE_NANOS_MAX, Math.max(0, timeoutNanos) / 10);
    }

    public CompletableFuture<A> start() {
        attempt(routes.first());
        return result;
    }

    /** Prevents further attempts. An attempt in flight still completes the call. */
    public void cancelRetries() {
        cancelled = true;
    }

    private void attempt(Route route) {
        N node = routes.node(route.endpoint());
        if (client.isClosed()) {
            fail(null);
            return;
        }
        attempts++;
        if (routes.isListed(route.endpoint())) {
            lastListed = route.endpoint();
        }
        node.onRequest();
        CompletableFuture<A> sent = send(node, route);
        if (request.isWithdrawable()) {
            // The write may wait in the connection, which drops it if it is cancelled.
            result.whenComplete((reply, failure) -> sent.cancel(false));
        }
        sent.whenComplete((reply, failure) -> {
            if (failure == null) {
                node.onResponse();
                result.complete(reply);
            } else if (sent.isCancelled() && result.isDone()) {
                onCancelled(route, node);
            } else {
                Failure known = request.failureOf(failure);
                recordHealth(route, node, known);
                onFailure(route, judge(route, request.explain(route.endpoint(), known)));
            }
        });
    }

    /**
     * Sends one attempt. Failures are returned in the future, never thrown, because retries run on another thread,
     * where an exception would be lost.
     */
    private CompletableFuture<A> send(N node, Route route) {
        try {
            return request.send(node, route.forwarded(), attemptTimeoutNanos());
        } catch (RuntimeException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    /**
     * The timeout of one attempt. An attempt that can be repeated at another node gets only a part of the remaining
     * time. A write that cannot be repeated gets all of it.
     */
    private long attemptTimeoutNanos() {
        long nanos = deadlineNanos - routes.nanoTime();
        if (onUnknownOutcome != OnUnknownOutcome.FAIL && routes.followsLeader()) {
            nanos = Math.min(nanos, request.attemptTimeoutNanos());
        }
        return Math.max(1, nanos);
    }

    /** A caller who gives up says nothing about the node; only the node's lasting silence does. */
    private void onCancelled(Route route, N node) {
        if (node.isSilentFor(Routes.SILENCE_NANOS_MAX)) {
            routes.avoid(route.endpoint());
        }
        node.onCancelled();
    }

    /** Records whether the node responded, for the routing of later calls. */
    private void recordHealth(Route route, N node, Failure failure) {
        if (failure.isAnswer()) {
            node.onResponse();
        } else {
            node.onNoResponse(failure.isOutcomeUnknown());
        }
        routes.avoidAfter(route.endpoint(), failure);
    }

    private Failure judge(Route route, Failure failure) {
        if (refusals == null) {
            refusals = new Refusals(routes);
        }
        return refusals.judge(route.endpoint(), failure);
    }

    private void onFailure(Route route, Failure failure) {
        if (onUnknownOutcome != OnUnknownOutcome.IGNORE && failure.isOutcomeUnknown()) {
            unknownOutcome = failure.message();
        }
        Failure error = errorAfter(route, failure);
        if ((onUnknownOutcome == OnUnknownOutcome.FAIL && unknownOutcome != null)
                || !failure.isRetryable()
                || !request.retries().allowsRetry(attempts)
                || client.isClosed()) {
            fail(error);
        } else if (routes.followsLeader()) {
            chooseRoute(route, failure, error);
        } else if (client.awaitsLookup(route.endpoint())) {
            // Nothing was sent, and there is no other node to try.
            schedule(route, request.retries().delayMillis(pauses + 1), error);
        } else {
            fail(error);
        }
    }

    private void chooseRoute(Route failed, Failure failure, Failure error) {
        long backoffMillis = request.retries().delayMillis(pauses + 1);
        String leader = failure.leader();
        boolean canForward = request.canBeForwarded();
        boolean redirectFailed = (!failure.isAnswer() || failure.isTurnedAway())
                && !failure.isOutcomeUnknown()
                && !routes.isListed(failed.endpoint())
                && !lastListed.isEmpty();
        if (routes.isReachable(leader)) {
            // Back off at every other redirect, so that two nodes that name each other as leader
            // cause no busy loop.
            schedule(routes.to(leader), isPromptRetry ? backoffMillis : 0, error);
        } else if (canForward && Endpoints.isOne(leader) && !failed.forwarded()) {
            schedule(routes.through(failed.endpoint()), 0, error);
        } else if (canForward && redirectFailed) {
            // The client cannot reach the leader, but the node that redirected it may be able to.
            // Ask that node to forward the call.
            schedule(routes.through(lastListed), 0, error);
        } else {
            schedule(routes.to(routes.after(lastListed)), backoffMillis, error);
        }
    }

    private void schedule(Route next, long delayMillis, Failure error) {
        if (deadlineNanos - routes.nanoTime() <= TimeUnit.MILLISECONDS.toNanos(delayMillis)) {
            fail(error);
            return;
        }
        routes.prefer(next);
        isPromptRetry = delayMillis == 0;
        if (isPromptRetry) {
            retry(next, error);
        } else {
            pauses++;
            client.pause(delayMillis).whenComplete((elapsed, closed) -> {
                if (closed == null) {
                    retry(next, error);
                } else {
                    fail(null);
                }
            });
        }
    }

    /**
     * Starts a scheduled retry, or fails with {@code error} if too little time is left. The deadline is checked again
     * here, since the retry's timer may fire late.
     */
    private void retry(Route next, Failure error) {
        boolean isRefusedWrite = onUnknownOutcome != OnUnknownOutcome.IGNORE && unknownOutcome == null;
        long reserve = isRefusedWrite ? reserveNanos(deadlineNanos - startNanos) : 0;
        if (cancelled || result.isDone()) {
            fail(null);
        } else if (deadlineNanos - routes.nanoTime() <= reserve) {
            fail(error);
        } else {
            attempt(next);
        }
    }

    /**
     * The error to report if this attempt is the last. A node's refusal is more informative than another node's
     * silence. Any earlier failure is more informative than an exceeded deadline, since the last attempt may have had
     * almost no time.
     */
    private Failure errorAfter(Route route, Failure failure) {
        if (failure.isTurnedAway()
                && failure.isRetryable()
                && reported != null
                && reported.isAnswer()
                && !reported.isTurnedAway()) {
            passedOver = "; " + failure.message();
        } else if (reported == null || failure.isAnswer()) {
            reported = failure;
        } else if (!reported.isAnswer()) {
            reported = failure.kind() == Failure.Kind.SILENT ? reported : failure;
        } else if (reported.leader().equals(route.endpoint())) {
            leaderProblem = "; " + failure.message();
        }
        String suffix = reported.kind() == Failure.Kind.NOT_LEADER ? leaderProblem : "";
        return reported.isTurnedAway() ? reported : reported.withMessage(reported.message() + suffix + passedOver);
    }

    /** Fails the call; without an error, because the client is closed. */
    private void fail(@Nullable Failure error) {
        result.completeExceptionally(request.exception(error, unknownOutcome));
    }
}
