package io.quorate.kv.client;

import com.google.protobuf.Message;
import io.quorate.kv.KvCommand;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.OutcomeUnknownException;
import io.quorate.kv.protocol.Backoff;
import io.quorate.kv.protocol.KvConnection;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.protocol.KvProtocol;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Starts the {@link RetryingCall}s of one client, and owns what they share: the config, the routes
 * to the nodes, and the timer for backoff. Thread-safe.
 */
final class Calls implements AutoCloseable {

    private static final Duration SESSION_TIMEOUT_MIN = Duration.ofMinutes(1);

    private final KvClientConfig config;
    private final Supplier<Duration> timeLeft;
    private final Routes routes;

    /**
     * For each {@link #pause} that has not elapsed, the action that fails its future when the
     * client closes.
     */
    private final Set<Runnable> onClose = ConcurrentHashMap.newKeySet();

    private final ScheduledExecutorService timer;

    /**
     * Runs the code that continues after a {@link #pause}. That code includes the user's callbacks,
     * which may block, so it must not run on the timer's thread.
     */
    private final ExecutorService workers;

    private volatile boolean closed;

    Calls(KvClientConfig config) {
        this(config, config::timeout);
    }

    /**
     * @param timeLeft shortens the timeout of a call; evaluated when the call starts
     */
    Calls(KvClientConfig config, Supplier<Duration> timeLeft) {
        this(
                config,
                timeLeft,
                Routes.over(KvProtocol.named(config.protocol()), config),
                Executors.newSingleThreadScheduledExecutor(daemons("kv-client-timer")),
                Executors.newCachedThreadPool(daemons("kv-client-retry")));
        // Reports unusable TLS files now, rather than at the first call.
        config.security().check();
    }

    Calls(
            KvClientConfig config,
            Supplier<Duration> timeLeft,
            Routes routes,
            ScheduledExecutorService timer,
            ExecutorService workers) {
        this.config = config;
        this.timeLeft = timeLeft;
        this.routes = routes;
        this.timer = timer;
        this.workers = workers;
    }

    private static ThreadFactory daemons(String name) {
        return task -> {
            Thread thread = new Thread(task, name);
            thread.setDaemon(true);
            return thread;
        };
    }

    /** Sends a write that is retried only as long as every attempt was refused. */
    <Q extends Message, A extends Message> CompletableFuture<A> write(
            KvMethod<Q, A> method, Q request) {
        return start(method, request, OnUnknownOutcome.FAIL, deadline());
    }

    /**
     * Sends a write that is safe to repeat, so it is also retried after an attempt with an unknown
     * outcome. If no attempt settles the outcome, it fails with an {@link OutcomeUnknownException}.
     */
    <Q extends Message, A extends Message> CompletableFuture<A> writeIdempotent(
            KvMethod<Q, A> method, Q request, long deadlineNanos) {
        return start(method, request, OnUnknownOutcome.RETRY, deadlineNanos);
    }

    <Q extends Message, A extends Message> CompletableFuture<A> read(
            KvMethod<Q, A> method, Q request) {
        return read(method, request, deadline());
    }

    <Q extends Message, A extends Message> CompletableFuture<A> read(
            KvMethod<Q, A> method, Q request, long deadlineNanos) {
        return start(method, request, OnUnknownOutcome.IGNORE, deadlineNanos);
    }

    private <Q extends Message, A extends Message> CompletableFuture<A> start(
            KvMethod<Q, A> method, Q request, OnUnknownOutcome onUnknown, long deadlineNanos) {
        return new RetryingCall<>(this, CallKind.DATA, method, request, onUnknown, deadlineNanos)
                .start();
    }

    /** The deadline of a call that starts now, by {@link System#nanoTime}. */
    long deadline() {
        return System.nanoTime() + Math.min(timeoutNanos(), timeLeft.get().toNanos());
    }

    Routes routes() {
        return routes;
    }

    Backoff backoff(RetryPolicy.Operation operation) {
        return config.retryPolicy().backoff(operation);
    }

    boolean isClosed() {
        return closed;
    }

    long timeoutNanos() {
        return config.timeout().toNanos();
    }

    /** Whether calls may go to other nodes than the first endpoint. */
    boolean followsLeader() {
        return config.followLeader();
    }

    /** The connection to one node, for a stream or a call without retries. */
    KvConnection connection(String endpoint) {
        KvConnection connection = routes.node(endpoint).forCalls(false);
        connection.reconnect();

        return connection;
    }

    /** The default session timeout, which outlasts any call with all its retries. */
    Duration sessionTimeout() {
        long millis = Math.max(SESSION_TIMEOUT_MIN.toMillis(), 2 * config.timeout().toMillis());
        return Duration.ofMillis(Math.min(millis, KvCommand.LEASE_MILLIS_MAX));
    }

    /** Returns a future that completes after a delay, or fails if the client is closed first. */
    CompletableFuture<Void> pause(long millis) {
        CompletableFuture<Void> pause = new CompletableFuture<>();
        Runnable abort = () -> pause.completeExceptionally(closedException());
        onClose.add(abort);
        Runnable elapse =
                () -> {
                    onClose.remove(abort);
                    pause.complete(null);
                };
        try {
            // If the workers reject the task, close() is running and fails the pause.
            timer.schedule(() -> workers.execute(elapse), millis, TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException e) {
            onClose.remove(abort);
            abort.run();
        }
        return pause;
    }

    static KvClientException closedException() {
        return new KvClientException(KvErrorCode.CLOSED, "the client is closed");
    }

    @Override
    public void close() {
        closed = true;
        timer.shutdownNow();
        workers.shutdown();
        onClose.forEach(Runnable::run);
        routes.close();
    }
}
