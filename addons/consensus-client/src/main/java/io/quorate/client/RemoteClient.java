package io.quorate.client;

import io.quorate.api.Codec;
import io.quorate.client.group.ClientHost;
import io.quorate.client.group.Groups;
import io.quorate.support.TimedJoin;
import io.quorate.support.observe.Observers;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * The connections from a process without a replica to the client ports of an application's replicas. It finds the other
 * members and the leader through any of them.
 *
 * <pre>{@code
 * try (RemoteClient client = RemoteClient.builder("host1:7300").connect()) {
 *     RemoteGroup<Transfer, Long> bank = client.typed(Bank.TRANSFERS, Codec.LONG);
 *     long balance = bank.submit(new Transfer("ann", "bob", 30)).toCompletableFuture().join();
 * }
 * }</pre>
 *
 * <p>Create one for a process, and share it: every method can be called by any thread, and only {@link #close} blocks.
 * Stages complete on callback threads. Functions that are chained to them may block, and may wait for calls that they
 * make.
 */
public final class RemoteClient implements AutoCloseable {

    /** How long {@link #close} waits for the calls in flight, and then for the sessions. */
    private static final Duration CLOSE_STEP_MAX = Duration.ofSeconds(3);

    private final ClientHost host;
    private final Groups groups;
    private final OpenCalls calls;
    private final Observers observers = new Observers(Observers.NONE, Observers.NONE);
    private final AtomicBoolean isClosed = new AtomicBoolean();

    RemoteClient(ClientHost host, List<String> endpoints, String cluster, Duration timeout, OpenCalls calls) {
        this.host = host;
        this.groups = new Groups(host, endpoints, cluster, timeout);
        this.calls = calls;
    }

    /** As {@link #builder(List)}. */
    public static RemoteClientBuilder builder(String... endpoints) {
        return builder(List.of(endpoints));
    }

    /**
     * Creates a builder.
     *
     * @param endpoints {@code host:port} of the client ports of one or more replicas. Name several, so that the client
     *     can start while one is down. The first also serves the queries and feeds that need no leader, so put the
     *     nearest first
     */
    public static RemoteClientBuilder builder(List<String> endpoints) {
        return new RemoteClientBuilder(endpoints);
    }

    /** The only group behind the ports, with the codecs of its state machine. */
    public <C, R> RemoteGroup<C, R> typed(Codec<C> commands, Codec<R> results) {
        return typed(OptionalInt.empty(), commands, results);
    }

    /**
     * A group of a {@link io.quorate.api.ReplicaNode}, with the codecs of its state machine. All groups share one
     * connection to each node.
     *
     * @throws IllegalArgumentException if the number is negative
     */
    public <C, R> RemoteGroup<C, R> typed(int group, Codec<C> commands, Codec<R> results) {
        if (group < 0) {
            throw new IllegalArgumentException("no group has the number " + group);
        }
        return typed(OptionalInt.of(group), commands, results);
    }

    private <C, R> RemoteGroup<C, R> typed(OptionalInt group, Codec<C> commands, Codec<R> results) {
        return new RemoteGroup<>(host, () -> groups.get(group), calls, observers, commands, results);
    }

    /**
     * Those who time and trace this client's calls. Internal.
     *
     * @hidden
     */
    public Observers observers() {
        return observers;
    }

    /**
     * The client ports that this client knows: those that it was given, and those of the members of the groups that it
     * has called. Never blocks.
     */
    public List<String> endpoints() {
        return groups.endpoints();
    }

    /**
     * Refuses new calls, gives those in flight a moment to complete, fails the rest and the feeds, and closes the
     * sessions and connections. Does nothing the second time. Afterwards no thread of this client is left, unless the
     * application's code still runs on it.
     */
    @Override
    public void close() {
        if (isClosed.compareAndSet(false, true)) {
            TimedJoin.orElse(calls.drain(), CLOSE_STEP_MAX, false);
            CompletableFuture<Boolean> closed = new CompletableFuture<>();
            host.execute(() -> groups.close().whenComplete((done, failure) -> closed.complete(true)));
            TimedJoin.orElse(closed, CLOSE_STEP_MAX, false);
            host.close();
        }
    }
}
