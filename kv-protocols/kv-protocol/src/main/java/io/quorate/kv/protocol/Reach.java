package io.quorate.kv.protocol;

import io.quorate.kv.v1.PingRequest;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * Tracks whether a node is reachable from this machine. After a call that could not be sent, it pings the node in the
 * background until the node answers, so that later calls need not wait for a connect timeout.
 */
public final class Reach implements AutoCloseable {

    private static final long PROBE_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(5);
    private static final long PROBE_INTERVAL_MILLIS = 1_000;

    private final KvConnection connection;
    private final Executor later;
    private boolean lost;
    private boolean probing;
    private boolean closed;

    /** Assumes at first that the node is reachable. */
    public Reach(KvConnection connection) {
        this(connection, CompletableFuture.delayedExecutor(PROBE_INTERVAL_MILLIS, TimeUnit.MILLISECONDS));
    }

    /**
     * As {@link #Reach(KvConnection)}, with the caller's timer. Internal.
     *
     * @param later runs a task after the pause between two pings
     * @hidden
     */
    public Reach(KvConnection connection, Executor later) {
        this.connection = connection;
        this.later = later;
    }

    /** Records that the node answered. */
    public synchronized void answered() {
        lost = false;
    }

    /**
     * Records that a call failed without an answer.
     *
     * @param sent whether the request may have reached the node
     */
    public void unanswered(boolean sent) {
        synchronized (this) {
            lost |= !sent;
            if (!lost || probing) {
                return;
            }
            probing = true;
        }
        probe();
    }

    /** Whether a call could not be sent, and the node has not answered since. */
    public synchronized boolean isLost() {
        return lost;
    }

    private void probe() {
        synchronized (this) {
            probing = lost && !closed;
            if (!probing) {
                return;
            }
        }
        connection.reconnect();
        connection
                .call(KvMethod.PING, PingRequest.getDefaultInstance(), PROBE_TIMEOUT_NANOS)
                .whenComplete((reply, failure) -> {
                    if (failure == null || KvFailure.of(failure).isAnswer()) {
                        answered();
                    }
                    later.execute(this::probe);
                });
    }

    /** Stops probing. The connection stays open. */
    @Override
    public synchronized void close() {
        closed = true;
    }
}
