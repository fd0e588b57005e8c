package io.quorate.kv.client;

import io.quorate.kv.protocol.KvConnection;
import io.quorate.kv.protocol.Reach;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The connections to one node, and how long it has left calls unanswered. A suspended process, or
 * one behind a dead link, does not refuse connections, so only its silence reveals it.
 */
final class NodeConnection {

    /**
     * The connection for calls that the node must not forward: it answers them itself, or names the
     * leader.
     */
    private final KvConnection connection;

    /** Whether the node can be reached. */
    final Reach reach;

    private final Supplier<KvConnection> connect;

    /**
     * The connection for calls that the node may forward to the leader; null until the first such
     * call.
     */
    private @Nullable KvConnection forwarding;

    private boolean closed;
    private int unanswered;
    private long answeredNanos;

    /** The silence until the last cancellation, which the next call continues. */
    private long carriedNanos;

    /**
     * @param connect creates the connection for calls that may be forwarded
     */
    NodeConnection(KvConnection connection, Supplier<KvConnection> connect) {
        this.connection = connection;
        this.reach = new Reach(connection);
        this.connect = connect;
    }

    /** The connection for a call that the node may forward, or for one that it must not. */
    synchronized KvConnection forCalls(boolean forwarded) {
        if (!forwarded || closed) {
            return connection;
        }
        if (forwarding == null) {
            forwarding = connect.get();
        }
        return forwarding;
    }

    synchronized void onRequest() {
        if (unanswered == 0) {
            answeredNanos = System.nanoTime() - carriedNanos;
        }
        unanswered++;
    }

    /** Records a response, which may be a refusal. */
    synchronized void onResponse() {
        unanswered--;
        answeredNanos = System.nanoTime();
        carriedNanos = 0;
        reach.answered();
    }

    /** Records that a call was cancelled before its response. */
    synchronized void onCancelled() {
        unanswered--;
        carriedNanos = System.nanoTime() - answeredNanos;
    }

    /**
     * Records that a call failed without a response.
     *
     * @param sent whether the request may have reached the node
     */
    synchronized void onNoResponse(boolean sent) {
        unanswered--;
        carriedNanos = 0;
        reach.unanswered(sent);
    }

    /** Whether calls are in flight, and none has been answered for more than {@code nanos}. */
    synchronized boolean isSilentFor(long nanos) {
        return unanswered > 0 && System.nanoTime() - answeredNanos > nanos;
    }

    synchronized void close() {
        closed = true;
        reach.close();
        connection.close();
        if (forwarding != null) {
            forwarding.close();
        }
    }

    void awaitEnd() throws InterruptedException {
        connection.awaitEnd();
        KvConnection other;
        synchronized (this) {
            other = forwarding;
        }
        if (other != null) {
            other.awaitEnd();
        }
    }
}
