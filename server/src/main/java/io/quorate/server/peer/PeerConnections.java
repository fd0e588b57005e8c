package io.quorate.server.peer;

import com.google.protobuf.Message;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.protocol.KvConnection;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.protocol.KvProtocol;
import io.quorate.kv.protocol.KvSecurity;
import io.quorate.server.thread.Scheduler;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The connections of this node to the client ports of other nodes, one for each address. They carry the polls for the
 * cluster's status page, and other requests to nodes that do not go over the peer transport. Thread-safe.
 */
public final class PeerConnections implements AutoCloseable {
    /** An idle connection, such as one to a removed member, is closed after this time. */
    private static final long IDLE_NANOS_MAX = TimeUnit.MINUTES.toNanos(5);

    private static final class Entry {
        final CompletableFuture<KvConnection> connection;
        long usedNanos;

        Entry(CompletableFuture<KvConnection> connection) {
            this.connection = connection;
        }
    }

    private final Function<String, KvConnection> connect;
    private final Executor connector;
    private final Scheduler scheduler;
    private final Map<String, Entry> byAddress = new HashMap<>();

    /** Connections that take no new calls. They stay open for those in flight. */
    private final List<Entry> retired = new ArrayList<>();

    private boolean closed;

    /**
     * Creates an empty pool.
     *
     * @param connector runs {@code connect}, which may block
     */
    public PeerConnections(Function<String, KvConnection> connect, Executor connector, Scheduler scheduler) {
        this.connect = connect;
        this.connector = connector;
        this.scheduler = scheduler;
    }

    /** Opens a connection outside a pool. The other node answers its calls, and forwards none. */
    public static KvConnection open(KvSecurity own, String address) {
        return KvProtocol.all().named(KvProtocol.DEFAULT).connectionTo(address, own.forwarding());
    }

    /** The connection to an address. If the connection is backing off after a failure, it reconnects at once. */
    CompletableFuture<KvConnection> to(String address) {
        return entry(address).thenApply(connection -> {
            connection.reconnect();
            return connection;
        });
    }

    private synchronized CompletableFuture<KvConnection> entry(String address) {
        if (closed) {
            return CompletableFuture.failedFuture(
                    KvFailure.silence(KvErrorCode.CLOSED, "this node is stopping", false));
        }
        Entry entry = byAddress.get(address);
        if (entry == null || entry.connection.isCompletedExceptionally()) {
            entry = new Entry(CompletableFuture.supplyAsync(() -> connect.apply(address), connector));
            byAddress.put(address, entry);
        }
        entry.usedNanos = scheduler.nanoTime();
        return entry.connection;
    }

    /** Makes one call at an address. Never blocks. */
    public <Q extends Message, A extends Message> CompletableFuture<A> call(
            String address, KvMethod<Q, A> method, Q request, long timeoutNanos) {
        return to(address).thenCompose(connection -> connection.call(method, request, timeoutNanos));
    }

    /** Makes later calls open new connections, which present the node's new credentials. */
    public synchronized void renew() {
        retired.addAll(byAddress.values());
        byAddress.clear();
    }

    /** Closes the connections that were not used for a long time. May block. */
    public void closeIdle() {
        long now = scheduler.nanoTime();
        closeIf(entry -> now - entry.usedNanos > IDLE_NANOS_MAX);
    }

    private void closeIf(Predicate<Entry> condition) {
        List<Entry> removed;
        synchronized (this) {
            removed = Stream.concat(byAddress.values().stream(), retired.stream())
                    .filter(condition)
                    .toList();
            retired.removeAll(removed);
            byAddress.values().removeAll(removed);
        }
        removed.forEach(entry -> entry.connection.thenAccept(KvConnection::close));
    }

    @Override
    public void close() {
        synchronized (this) {
            closed = true;
        }
        closeIf(entry -> true);
    }
}
