package io.quorate.kv.client;

import com.google.protobuf.Message;
import io.quorate.api.HostPort;
import io.quorate.calls.Client;
import io.quorate.calls.ClusterChoice;
import io.quorate.calls.Nodes;
import io.quorate.calls.OnUnknownOutcome;
import io.quorate.calls.Retries;
import io.quorate.calls.RetryingCall;
import io.quorate.calls.Routes;
import io.quorate.kv.KvCommand;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.OutcomeUnknownException;
import io.quorate.kv.protocol.Backoff;
import io.quorate.kv.protocol.KvConnection;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.protocol.KvProtocol;
import io.quorate.kv.protocol.KvSecurity;
import io.quorate.support.net.HostLookups;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Starts the {@link RetryingCall}s of one client, and owns what they share: the config, the routes to the nodes, and
 * the timer for backoff. Thread-safe.
 */
final class Calls implements Client<NodeConnection>, AutoCloseable {

    private static final Duration SESSION_TIMEOUT_MIN = Duration.ofMinutes(1);

    private final KvClientConfig config;
    private final Supplier<Duration> timeLeft;
    private final Optional<HostLookups> lookups;
    private final ClusterChoice cluster;
    private final Nodes<NodeConnection> nodes;
    private final Routes<NodeConnection> routes;

    /** For each {@link #pause} that has not elapsed, the action that fails its future when the client closes. */
    private final Set<Runnable> onClose = ConcurrentHashMap.newKeySet();

    private final ScheduledExecutorService timer;

    /**
     * Runs the code that continues after a {@link #pause}. That code includes the user's callbacks, which may block, so
     * it must not run on the timer's thread.
     */
    private final ExecutorService workers;

    private volatile boolean closed;

    Calls(KvClientConfig config) {
        this(config, config::timeout);
    }

    /** @param timeLeft shortens the timeout of a call; evaluated when the call starts */
    Calls(KvClientConfig config, Supplier<Duration> timeLeft) {
        this(config, timeLeft, KvProtocol.named(config.protocol()));
    }

    private Calls(KvClientConfig config, Supplier<Duration> timeLeft, KvProtocol protocol) {
        this(
                config,
                timeLeft,
                protocol::connectionTo,
                protocol.lookups(),
                Executors.newSingleThreadScheduledExecutor(daemons("kv-client-timer")),
                Executors.newCachedThreadPool(daemons("kv-client-retry")));
        // Reports unusable TLS files now, rather than at the first call.
        config.security().check();
    }

    Calls(
            KvClientConfig config,
            Supplier<Duration> timeLeft,
            BiFunction<String, KvSecurity, KvConnection> connector,
            Optional<HostLookups> lookups,
            ScheduledExecutorService timer,
            ExecutorService workers) {
        this.config = config;
        this.timeLeft = timeLeft;
        this.lookups = lookups;
        Supplier<String> given = config.security().cluster();
        ClusterChoice choice = given instanceof ClusterChoice shared
                ? shared
                : new ClusterChoice(
                        given.get(), new NodeProbes(config, connector), Calls::nanoTime, ClusterChoice::log);
        this.cluster = choice;
        KvSecurity security = config.security().naming(choice);
        this.nodes = new Nodes<>(endpoint -> new NodeConnection(
                new ClusterConnection(choice, endpoint, connector.apply(endpoint, security.forwarding())),
                () -> new ClusterConnection(choice, endpoint, connector.apply(endpoint, security)),
                () -> choice.isPassedOver(endpoint)));
        this.routes = new Routes<>(
                nodes,
                config.endpoints(),
                config.followLeader(),
                endpoint -> security.token().isEmpty() || security.mayShowTokenAt(endpoint),
                Calls::nanoTime);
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
    <Q extends Message, A extends Message> CompletableFuture<A> write(KvMethod<Q, A> method, Q request) {
        return start(method, request, OnUnknownOutcome.FAIL, deadline());
    }

    /**
     * Sends a write that is safe to repeat, so it is also retried after an attempt with an unknown outcome. If no
     * attempt settles the outcome, it fails with an {@link OutcomeUnknownException}.
     */
    <Q extends Message, A extends Message> CompletableFuture<A> writeIdempotent(
            KvMethod<Q, A> method, Q request, long deadlineNanos) {
        return start(method, request, OnUnknownOutcome.RETRY, deadlineNanos);
    }

    <Q extends Message, A extends Message> CompletableFuture<A> read(KvMethod<Q, A> method, Q request) {
        return read(method, request, deadline());
    }

    <Q extends Message, A extends Message> CompletableFuture<A> read(
            KvMethod<Q, A> method, Q request, long deadlineNanos) {
        return start(method, request, OnUnknownOutcome.IGNORE, deadlineNanos);
    }

    private <Q extends Message, A extends Message> CompletableFuture<A> start(
            KvMethod<Q, A> method, Q request, OnUnknownOutcome onUnknown, long deadlineNanos) {
        return new RetryingCall<>(this, new KvRequest<>(this, CallKind.DATA, method, request), onUnknown, deadlineNanos)
                .start();
    }

    /** The clock of routes and deadlines. A race test replaces only calls, not references to a method. */
    static long nanoTime() {
        return System.nanoTime();
    }

    /** The deadline of a call that starts now, by {@link System#nanoTime}. */
    long deadline() {
        return nanoTime() + Math.min(timeoutNanos(), timeLeft.get().toNanos());
    }

    @Override
    public Routes<NodeConnection> routes() {
        return routes;
    }

    ClusterChoice cluster() {
        return cluster;
    }

    Backoff backoff(RetryPolicy.Operation operation) {
        return config.retryPolicy().backoff(operation);
    }

    @Override
    public boolean isClosed() {
        return closed;
    }

    long timeoutNanos() {
        return config.timeout().toNanos();
    }

    /** Whether calls may go to other nodes than the first endpoint. */
    boolean followsLeader() {
        return config.followLeader();
    }

    Retries retries(RetryPolicy.Operation operation) {
        Backoff backoff = backoff(operation);
        return new Retries(backoff.attemptsMax(), backoff::delayMillis);
    }

    /**
     * Starts to open the connection that the first call will use, and to look up all hosts, so that a call waits for a
     * slow name server only once.
     */
    void prepare() {
        routes.node(routes.target()).forCalls(!config.followLeader()).prepare();
        lookups.ifPresent(
                names -> config.endpoints().stream().flatMap(Calls::host).forEach(names::lookUp));
    }

    @Override
    public boolean awaitsLookup(String endpoint) {
        return lookups.isPresent() && host(endpoint).anyMatch(lookups.get()::isUnanswered);
    }

    private static Stream<String> host(String endpoint) {
        return HostPort.findLenient(endpoint).map(HostPort::host).filter(HostLookups::isName).stream();
    }

    /** The connection to one node, for a stream or a call without retries. */
    KvConnection connection(String endpoint) {
        KvConnection connection = routes.node(endpoint).forCalls(false);
        connection.reconnect();

        return connection;
    }

    /** The default session timeout, which outlasts any call with all its retries. */
    Duration sessionTimeout() {
        long millis =
                Math.max(SESSION_TIMEOUT_MIN.toMillis(), 2 * config.timeout().toMillis());
        return Duration.ofMillis(Math.min(millis, KvCommand.LEASE_MILLIS_MAX));
    }

    @Override
    public CompletableFuture<Void> pause(long millis) {
        CompletableFuture<Void> pause = new CompletableFuture<>();
        Runnable abort = () -> pause.completeExceptionally(closedException());
        onClose.add(abort);
        Runnable elapse = () -> {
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
        nodes.close();
        nodes.awaitEnd();
    }
}
