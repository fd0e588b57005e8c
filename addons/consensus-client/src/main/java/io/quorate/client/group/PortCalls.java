package io.quorate.client.group;

import com.google.protobuf.Message;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.internal.FutureFailure;
import io.quorate.calls.Client;
import io.quorate.calls.ClusterChoice;
import io.quorate.calls.Failure;
import io.quorate.calls.OnUnknownOutcome;
import io.quorate.calls.Request;
import io.quorate.calls.Retries;
import io.quorate.calls.RetryingCall;
import io.quorate.calls.Routes;
import io.quorate.support.session.CallerFailure;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Makes calls that are safe to repeat, at one replica of a group after the other. */
final class PortCalls implements Client<PortNode> {

    /** One attempt of a call. */
    interface Attempt<A> {
        CompletableFuture<A> make(PortNode node, long timeoutNanos);
    }

    private static final long PAUSE_MILLIS_MIN = 20;
    private static final long PAUSE_MILLIS_MAX = 200;

    private final ClientHost host;
    private final Routes<PortNode> routes;
    private final ClusterChoice cluster;
    private final Duration timeout;
    private final Retries retries;
    private final Silence silence;

    // Pauses are meant to be compared by identity.
    @SuppressWarnings("UndefinedEquals")
    private final Set<CompletableFuture<Void>> pauses = new LinkedHashSet<>();

    private boolean isClosed;

    PortCalls(ClientHost host, Routes<PortNode> routes, ClusterChoice cluster, OptionalInt group, Duration timeout) {
        this.cluster = cluster;
        this.host = host;
        this.routes = routes;
        this.timeout = timeout;
        this.retries = Retries.exponential(PAUSE_MILLIS_MIN, PAUSE_MILLIS_MAX, host.random());
        this.silence = new Silence(host, this, group, attemptTimeoutNanos());
    }

    /** Retries a call for the timeout. It fails with a {@link ConsensusException}. */
    <Q extends Message, A extends Message> CompletableFuture<A> call(PortMethod<Q, A> method, Q request) {
        return retry((node, nanos) -> limit(send(node, method, request), node, nanos));
    }

    /** Makes one attempt without a timeout, which only the client's cluster serves. */
    <Q extends Message, A extends Message> CompletableFuture<A> send(
            PortNode node, PortMethod<Q, A> method, Q request) {
        return send(node, method, request, "");
    }

    /** @param named the cluster that the request names already, which spares a copy while it is the chosen one */
    <Q extends Message, A extends Message> CompletableFuture<A> send(
            PortNode node, PortMethod<Q, A> method, Q request, String named) {
        return cluster.call(node.endpoint, true, timeout.toNanos(), nanos -> {
            String chosen = cluster.get();
            return node.connection.call(
                    method, chosen.equals(named) ? request : method.inCluster().apply(request, chosen));
        });
    }

    ClusterChoice cluster() {
        return cluster;
    }

    /** As {@link #call}, for any kind of attempt. */
    <A> CompletableFuture<A> retry(Attempt<A> attempt) {
        return new RetryingCall<>(
                        this, new PortRequest<>(attempt), OnUnknownOutcome.IGNORE, host.nanoTime() + timeout.toNanos())
                .start();
    }

    /** Makes one attempt at one replica. */
    <Q extends Message, A extends Message> CompletableFuture<A> callOnce(
            String endpoint, PortMethod<Q, A> method, Q request) {
        PortNode node = routes.node(endpoint);
        return limit(send(node, method, request), node, attemptTimeoutNanos());
    }

    /** Fails the attempt itself once the timeout has passed, or its replica is silent. */
    <A> CompletableFuture<A> limit(CompletableFuture<A> attempt, PortNode node, long timeoutNanos) {
        watch(attempt, node, host.nanoTime(), timeoutNanos);
        return attempt;
    }

    private void watch(CompletableFuture<?> attempt, PortNode node, long sentNanos, long timeoutNanos) {
        long leftNanos = sentNanos + timeoutNanos - host.nanoTime();
        if (leftNanos <= 0 || silence.hasLasted(node, sentNanos)) {
            attempt.completeExceptionally(NoAnswer.silent(node.endpoint));
            return;
        }
        Runnable cancel = host.after(
                Math.min(leftNanos, silence.periodNanos()), () -> watch(attempt, node, sentNanos, timeoutNanos));
        attempt.whenComplete((reply, failure) -> cancel.run());
    }

    Silence silence() {
        return silence;
    }

    /** Completes after the pause that follows so many failures in a row. */
    CompletableFuture<Void> backOff(int failures) {
        return pause(retries.delays().applyAsLong(failures));
    }

    Duration timeout() {
        return timeout;
    }

    /** How long a replica may be silent before another is asked. */
    long attemptTimeoutNanos() {
        return Routes.attemptTimeoutNanos(timeout.toNanos());
    }

    /** Classifies the failure of an attempt. An overload goes to the user, since retries would add to it. */
    static Failure failureOf(Throwable thrown) {
        if (FutureFailure.of(thrown) instanceof NoAnswer silence) {
            return silence.toFailure();
        }
        CallerFailure answer = CallerFailure.of(thrown);
        boolean isRetryable = switch (answer.code()) {
            case UNAVAILABLE, TIMEOUT, OUT_OF_ORDER, OTHER_CLUSTER -> true;
            default -> false;
        };
        return new Failure(
                switch (answer.code()) {
                    case TIMEOUT -> Failure.Kind.TIMED_OUT;
                    case OTHER_CLUSTER -> Failure.Kind.OTHER_CLUSTER;
                    case UNAUTHENTICATED -> Failure.Kind.UNKNOWN_CALLER;
                    default -> Failure.Kind.REFUSED;
                },
                String.valueOf(answer.getMessage()),
                answer.isOutcomeUnknown(),
                isRetryable,
                "",
                answer.cluster(),
                answer);
    }

    /** The exception for a call whose last attempt has failed like this. */
    ConsensusException exceptionOf(Failure last) {
        return !last.isRetryable() && last.cause() instanceof CallerFailure answer
                ? answer.error().asException()
                : timedOut(last.message());
    }

    ConsensusException timedOut(String reason) {
        return new ConsensusException(new ConsensusError.Timeout(timeout), new IllegalStateException(reason));
    }

    /** The exception behind the failure of {@link #call}. */
    static ConsensusException unwrap(Throwable failure) {
        return (ConsensusException) FutureFailure.of(failure);
    }

    @Override
    public Routes<PortNode> routes() {
        return routes;
    }

    // Pauses are meant to be compared by identity.
    @SuppressWarnings("CollectionUndefinedEquality")
    @Override
    public CompletableFuture<Void> pause(long millis) {
        CompletableFuture<Void> pause = new CompletableFuture<>();
        pauses.add(pause);
        host.after(TimeUnit.MILLISECONDS.toNanos(millis), () -> {
            pauses.remove(pause);
            pause.complete(null);
        });
        return pause;
    }

    @Override
    public boolean isClosed() {
        return isClosed;
    }

    /** Ends all retries. The attempts in flight end with their connections. */
    void close() {
        isClosed = true;
        List.copyOf(pauses).forEach(pause -> pause.cancel(false));
    }

    private final class PortRequest<A> implements Request<PortNode, A> {

        private final Attempt<A> attempt;

        PortRequest(Attempt<A> attempt) {
            this.attempt = attempt;
        }

        @Override
        public CompletableFuture<A> send(PortNode node, boolean forwarded, long timeoutNanos) {
            return attempt.make(node, timeoutNanos);
        }

        /** An attempt has all the time that is left, unless its replica falls silent. */
        @Override
        public long attemptTimeoutNanos() {
            return timeout.toNanos();
        }

        @Override
        public boolean isWithdrawable() {
            return true;
        }

        @Override
        public Retries retries() {
            return retries;
        }

        @Override
        public Failure failureOf(Throwable thrown) {
            return PortCalls.failureOf(thrown);
        }

        @Override
        public RuntimeException exception(@Nullable Failure failure, @Nullable String unknownOutcome) {
            return failure == null || isClosed ? new ConsensusError.Closed().asException() : exceptionOf(failure);
        }
    }
}
