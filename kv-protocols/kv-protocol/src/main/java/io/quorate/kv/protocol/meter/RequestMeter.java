package io.quorate.kv.protocol.meter;

import io.quorate.kv.protocol.KvNode;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Meters the requests that one protocol's clients send to one node. Batches, retries and a node's own calls are no such
 * requests. Thread-safe; no method blocks.
 */
public final class RequestMeter {

    /** A node that has a meter for the protocol of its front end. */
    public interface Source {
        RequestMeter requestMeter();
    }

    /** The node of a meter. */
    public interface Host {

        /** A node that has no metrics and no log. */
        Host NONE = new Host() {};

        default long nanoTime() {
            return System.nanoTime();
        }

        /** The time of day. */
        default long millis() {
            return System.currentTimeMillis();
        }

        /** Whether the node is applying a command now. */
        default boolean isApplying() {
            return false;
        }

        default void onSlow(SlowRequest request) {}

        default CompletionStage<NodeMetrics> metrics() {
            return CompletableFuture.completedFuture(NodeMetrics.NONE);
        }
    }

    private static final int COMMANDS_MAX = 1_024;

    private final String protocol;
    private final Host host;
    private final Map<String, CommandMeter> commands = new ConcurrentHashMap<>();
    private final List<Consumer<MeteredRequest>> monitors = new CopyOnWriteArrayList<>();
    private final SlowLog slowLog;
    private final RecentLoad load;
    private volatile @Nullable StoredKeys storedKeys;
    private volatile Culprit.@Nullable Finder finder;

    public RequestMeter(String protocol, Host host) {
        this.protocol = protocol;
        this.host = host;
        this.slowLog = new SlowLog(protocol, host);
        this.load = new RecentLoad(host.nanoTime());
    }

    /** The meter of a front end. A node that is no {@link Source} gets a new one at each call. */
    public static RequestMeter of(KvNode node) {
        return node instanceof Source source ? source.requestMeter() : new RequestMeter("", Host.NONE);
    }

    public String protocol() {
        return protocol;
    }

    /** The clock for the arrival of requests. */
    public long nanoTime() {
        return host.nanoTime();
    }

    /**
     * The meter of a command, which the caller may keep.
     *
     * @param name from the protocol's own table, never from a client: it is a label of metrics
     */
    public CommandMeter command(String name) {
        CommandMeter known = commands.get(name);
        return known != null
                ? known
                : commands.computeIfAbsent(
                        commands.size() < COMMANDS_MAX ? name : "other", absent -> new CommandMeter(this, absent));
    }

    /** The meters that {@link #command} has returned, ordered by name. */
    public List<CommandMeter> commands() {
        return commands.values().stream()
                .sorted(Comparator.comparing(CommandMeter::name))
                .toList();
    }

    public SlowLog slowLog() {
        return slowLog;
    }

    /** The busiest commands, clients and keys of about the last minute. */
    public RecentLoad.Report recentLoad() {
        return load.report(host.nanoTime());
    }

    /**
     * Passes each request to a listener, on the thread that records it.
     *
     * @return the action that removes the listener
     */
    public Runnable monitor(Consumer<MeteredRequest> listener) {
        monitors.add(listener);
        return () -> monitors.remove(listener);
    }

    public boolean isMonitored() {
        return !monitors.isEmpty();
    }

    /** Reads the node's own metrics. The stage completes on any thread. */
    public CompletionStage<NodeMetrics> nodeMetrics() {
        return host.metrics();
    }

    /** Lets the node count the protocol's keys, and find the largest. */
    public void setStoredKeys(StoredKeys keys) {
        storedKeys = keys;
    }

    public Optional<StoredKeys> storedKeys() {
        return Optional.ofNullable(storedKeys);
    }

    /** Lets the node explain long calls of the program that has the protocol's name. */
    public void setCulpritFinder(Culprit.Finder culprits) {
        finder = culprits;
    }

    public Optional<Culprit.Finder> culpritFinder() {
        return Optional.ofNullable(finder);
    }

    void onRecorded(
            String command,
            MeteredRequest request,
            RequestKind kind,
            RequestOutcome outcome,
            long nanos,
            long endNanos) {
        boolean waits = kind == RequestKind.WAIT;
        load.offer(command, request, outcome, waits ? 0 : nanos, endNanos);
        if (!waits && slowLog.isSlow(nanos)) {
            slowLog.add(command, request, kind, outcome, nanos);
        }
        if (isMonitored()) {
            monitors.forEach(listener -> listener.accept(request));
        }
    }
}
