package io.quorate.kv.client;

import com.google.protobuf.Message;
import io.quorate.kv.KvCommand;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.OutcomeUnknownException;
import io.quorate.kv.client.Routes.Route;
import io.quorate.kv.protocol.KvConnection;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.v1.ErrorDetail;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Calls that are repeated until they succeed or fail for good: at the presumed leader, at the
 * leader that a refusal names, at the other nodes in turn.
 */
final class Calls implements AutoCloseable {

    private static final long BACKOFF_MIN_MILLIS = 10;
    private static final long BACKOFF_MAX_MILLIS = 200;
    private static final Duration LEASE_MIN = Duration.ofMinutes(1);

    /** The behaviour of a call when it is unknown whether an attempt had an effect. */
    private enum Doubt {
        /** A read: there is no effect. */
        NONE,
        /** A write that a repetition could do twice: it ends there. */
        ENDS,
        /** A write that nodes recognise when it comes again: it is sent again. */
        REPEATS
    }

    /** The owner of a delayed task. It is notified if the client closes before the task runs. */
    private interface Waiting {
        void failClosed();
    }

    private final KvClientConfig config;
    private final Supplier<Duration> timeLeft;
    private final Routes routes;
    private final Set<Waiting> waiting = ConcurrentHashMap.newKeySet();
    private final ScheduledExecutorService timer;

    /** Runs the timer's tasks, since a callback on a call may block. */
    private final ExecutorService workers;

    private volatile boolean closed;

    Calls(KvClientConfig config) {
        this(config, config::timeout);
    }

    Calls(KvClientConfig config, Supplier<Duration> timeLeft) {
        this.config = config;
        this.timeLeft = timeLeft;
        this.routes = new Routes(config);
        // Fails here, and not at the first call.
        config.security().check();
        routes.prepare();
        this.timer = Executors.newSingleThreadScheduledExecutor(task -> daemon(task, "timer"));
        this.workers = Executors.newCachedThreadPool(task -> daemon(task, "late"));
    }

    private static Thread daemon(Runnable task, String what) {
        Thread thread = new Thread(task, "kv-client-" + what);
        thread.setDaemon(true);
        return thread;
    }

    <Q extends Message, A extends Message> CompletableFuture<A> write(
            KvMethod<Q, A> method, Q request) {
        return new Call<>(method, request, Doubt.ENDS, deadline()).start();
    }

    /**
     * A write that may be sent any number of times: it is repeated also when the outcome of a try
     * is unknown. If it is still unknown at the end whether an attempt had an effect, it ends with
     * an {@link OutcomeUnknownException}.
     */
    <Q extends Message, A extends Message> CompletableFuture<A> writeRepeatedly(
            KvMethod<Q, A> method, Q request, long deadlineNanos) {
        return new Call<>(method, request, Doubt.REPEATS, deadlineNanos).start();
    }

    <Q extends Message, A extends Message> CompletableFuture<A> read(
            KvMethod<Q, A> method, Q request) {
        return read(method, request, deadline());
    }

    <Q extends Message, A extends Message> CompletableFuture<A> read(
            KvMethod<Q, A> method, Q request, long deadlineNanos) {
        return new Call<>(method, request, Doubt.NONE, deadlineNanos).start();
    }

    /** When a call that begins now has to end, by {@link System#nanoTime}. */
    long deadline() {
        return System.nanoTime() + Math.min(timeoutNanos(), timeLeft.get().toNanos());
    }

    /** The endpoint at which calls begin. */
    String target() {
        return routes.target();
    }

    /** See {@link Routes#after}. */
    String after(String endpoint) {
        return routes.after(endpoint);
    }

    /** Lets further calls begin at another endpoint, also after a write that cannot be repeated. */
    void leave(String endpoint) {
        routes.leave(endpoint);
    }

    boolean isClosed() {
        return closed;
    }

    long timeoutNanos() {
        return config.timeout().toNanos();
    }

    /** Whether calls may go to other nodes. */
    boolean isFollowing() {
        return config.followLeader();
    }

    /** The connection to a node. */
    KvConnection connection(String endpoint) {
        KvConnection connection = routes.node(endpoint).connection;
        connection.reconnect();
        if (closed) {
            // Also a connection that was created while close() closed the others.
            connection.close();
        }
        return connection;
    }

    /** A lease that outlives any call with all its repetitions. */
    Duration lease() {
        Duration twice = config.timeout().multipliedBy(2);
        Duration most = Duration.ofMillis(KvCommand.LEASE_MILLIS_MAX);
        Duration least = twice.compareTo(LEASE_MIN) < 0 ? LEASE_MIN : twice;
        return least.compareTo(most) > 0 ? most : least;
    }

    /** Completes after a while; exceptionally, if the client is closed before. */
    CompletableFuture<Void> pause(long millis) {
        CompletableFuture<Void> over = new CompletableFuture<>();
        later(
                () -> over.complete(null),
                millis,
                () -> over.completeExceptionally(closedException()));
        return over;
    }

    private void later(Runnable task, long delayMillis, Waiting owner) {
        waiting.add(owner);
        try {
            timer.schedule(() -> handOver(task, owner), delayMillis, TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException e) {
            waiting.remove(owner);
            owner.failClosed();
        }
    }

    private void handOver(Runnable task, Waiting owner) {
        try {
            workers.execute(
                    () -> {
                        waiting.remove(owner);
                        task.run();
                    });
        } catch (RejectedExecutionException e) {
            waiting.remove(owner);
            owner.failClosed();
        }
    }

    static KvClientException closedException() {
        return new KvClientException(KvErrorCode.CLOSED, "the client is closed");
    }

    @Override
    public void close() {
        closed = true;
        timer.shutdownNow();
        workers.shutdown();
        waiting.forEach(Waiting::failClosed);
        routes.close();
    }

    /** One call of the user, with all its tries. */
    private final class Call<Q extends Message, A extends Message> implements Waiting {
        private final KvMethod<Q, A> method;
        private final Q request;
        private final Doubt doubt;
        private final CompletableFuture<A> result = new CompletableFuture<>();
        private final long started = System.nanoTime();
        private final long deadline;
        private int tries;

        /** The configured endpoint that was asked last. */
        private String given = "";

        /** The last answer that was a refusal; null if there was none. */
        private @Nullable ErrorDetail refusal;

        /** Why no node has answered; null if no try has ended yet. */
        private @Nullable ErrorDetail noAnswer;

        /** Why the named leader could not be asked; empty if it could. */
        private String silence = "";

        /** Why a try may have had an effect; null if none can. */
        private @Nullable String unknown;

        Call(KvMethod<Q, A> method, Q request, Doubt doubt, long deadline) {
            this.method = method;
            this.request = request;
            this.doubt = doubt;
            this.deadline = deadline;
        }

        CompletableFuture<A> start() {
            attempt(routes.first());
            return result;
        }

        private void attempt(Route route) {
            NodeConnection node = routes.node(route.endpoint());
            KvConnection connection = node.forCalls(route.forwarded());
            if (closed) {
                // Also a connection that was made while close() closed the others.
                node.close();
                failClosed();
                return;
            }
            tries++;
            given = routes.isGiven(route.endpoint()) ? route.endpoint() : given;
            connection.reconnect();
            node.asked();
            call(connection)
                    .whenComplete(
                            (reply, failure) -> {
                                if (failure == null) {
                                    node.answered();
                                    result.complete(reply);
                                } else {
                                    onFailed(route, node, KvFailure.of(failure));
                                }
                            });
        }

        /** A later try has no caller who would hear of an exception. */
        private CompletableFuture<A> call(KvConnection connection) {
            try {
                return connection.call(method, request, nanosOfTry());
            } catch (RuntimeException e) {
                return CompletableFuture.failedFuture(e);
            }
        }

        /**
         * A read tries elsewhere while there is time, and so does a write that may be repeated. Any
         * other write cannot, once it is sent: it waits.
         */
        private long nanosOfTry() {
            long left = deadline - System.nanoTime();
            boolean mayMove = doubt != Doubt.ENDS && config.followLeader();
            long most =
                    mayMove
                            ? Math.max(Routes.PATIENCE_NANOS, config.timeout().toNanos() / 4)
                            : left;
            return Math.max(1, Math.min(left, most));
        }

        private void onFailed(Route route, NodeConnection node, KvFailure failure) {
            ErrorDetail detail = failure.detail();
            boolean mayBeDone = detail.getOutcomeUnknown();
            if (failure.isAnswer()) {
                node.answered();
            } else {
                node.gaveUp(mayBeDone);
            }
            // A node may notice first that the time is over.
            if (!failure.isAnswer() || detail.getCode().equals(KvErrorCode.TIMEOUT)) {
                routes.leave(route.endpoint());
            }
            if (doubt != Doubt.NONE && mayBeDone) {
                unknown = detail.getMessage();
            }
            KvClientException error = error(route, failure);
            boolean ends = doubt == Doubt.ENDS && unknown != null;
            if (ends || error.isFinal() || !config.followLeader() || closed) {
                fail(error);
                return;
            }
            boolean wasNamed = !routes.isGiven(route.endpoint()) && !given.isEmpty();
            if (failure.isAnswer()) {
                goOnAfterAnswer(route, detail.getLeaderClientAddress(), error);
            } else if (wasNamed && !mayBeDone) {
                // The node that named it can perhaps reach it.
                goOn(Route.through(given), 0, error);
            } else {
                goOn(Route.to(routes.after(given)), backoffMillis(), error);
            }
        }

        private void goOnAfterAnswer(Route route, String leader, KvClientException error) {
            if (routes.isReachable(leader)) {
                // Two nodes that name each other cost one backoff a round, not a busy loop.
                goOn(Route.to(leader), tries % 2 == 1 ? 0 : backoffMillis(), error);
            } else if (KvClientConfig.isEndpoint(leader) && !route.forwarded()) {
                goOn(Route.through(route.endpoint()), 0, error);
            } else {
                goOn(Route.to(routes.after(given)), backoffMillis(), error);
            }
        }

        private void goOn(Route next, long delayMillis, KvClientException error) {
            long begin = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(delayMillis);
            if (deadline - begin <= 0) {
                fail(error);
                return;
            }
            routes.prefer(next);
            if (delayMillis == 0) {
                retry(next, error);
            } else {
                later(() -> retry(next, error), delayMillis, this);
            }
        }

        /** Checks the time when the try starts, since the timer may be late. */
        private void retry(Route next, KvClientException error) {
            boolean isSurelyUndone = doubt != Doubt.NONE && unknown == null;
            long reserve = isSurelyUndone ? RetryReserve.nanos(deadline - started) : 0;
            if (deadline - System.nanoTime() <= reserve) {
                fail(error);
            } else {
                attempt(next);
            }
        }

        /** The error if this was the last try. The answer of a node says more than a silence. */
        private KvClientException error(Route route, KvFailure failure) {
            ErrorDetail detail = failure.detail();
            if (failure.isAnswer()) {
                refusal = Requests.explained(request, detail);
            } else if (refusal == null) {
                // The last attempt may have had no time; the errors of earlier ones then say more.
                if (noAnswer == null || !detail.getCode().equals(KvErrorCode.DEADLINE_EXCEEDED)) {
                    noAnswer = detail;
                }
                return new KvClientException(noAnswer.getCode(), noAnswer.getMessage(), true);
            } else if (refusal.getLeaderClientAddress().equals(route.endpoint())) {
                silence = "; " + detail.getMessage();
            }
            String code = refusal.getCode();
            return new KvClientException(
                    code,
                    refusal.getMessage() + (code.equals(KvErrorCode.NOT_LEADER) ? silence : ""));
        }

        /**
         * After a try with an unknown outcome only an error that settles the write's outcome is
         * final.
         */
        private void fail(KvClientException error) {
            result.completeExceptionally(
                    unknown == null || error.isVerdict()
                            ? error
                            : new OutcomeUnknownException(unknown));
        }

        private long backoffMillis() {
            long limit = Math.min(BACKOFF_MAX_MILLIS, BACKOFF_MIN_MILLIS << Math.min(tries, 10));
            return ThreadLocalRandom.current().nextLong(limit / 2, limit + 1);
        }

        @Override
        public void failClosed() {
            fail(closedException());
        }
    }
}
