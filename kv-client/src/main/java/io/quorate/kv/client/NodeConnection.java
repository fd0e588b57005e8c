package io.quorate.kv.client;

import io.quorate.kv.protocol.KvConnection;
import io.quorate.kv.protocol.Reach;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The connections to a node, and the time of its last answer. A suspended process, or one behind a
 * dead link, refuses no connection; only its silence reveals it.
 */
final class NodeConnection {

    /** For calls that the node answers itself, or refuses with the name of the leader. */
    private final KvConnection connection;

    /** Whether the node can be reached. */
    final Reach reach;

    private final Supplier<KvConnection> connect;

    /** For calls that the node may forward to the leader; null until there is one. */
    private @Nullable KvConnection forwarding;

    private int unanswered;
    private long answeredNanos;

    /**
     * @param connect makes a connection for calls that may be forwarded
     */
    NodeConnection(KvConnection connection, Supplier<KvConnection> connect) {
        this.connection = connection;
        this.reach = new Reach(connection);
        this.connect = connect;
    }

    /** The connection for a call. */
    synchronized KvConnection forCalls(boolean forwarded) {
        if (!forwarded) {
            return connection;
        }
        if (forwarding == null) {
            forwarding = connect.get();
        }
        return forwarding;
    }

    synchronized void onRequest() {
        if (unanswered == 0) {
            answeredNanos = System.nanoTime();
        }
        unanswered++;
    }

    /** The node answered, if only with a refusal. */
    synchronized void onResponse() {
        unanswered--;
        answeredNanos = System.nanoTime();
        reach.answered();
    }

    /**
     * A call ended without an answer.
     *
     * @param sent whether it was sent
     */
    synchronized void onNoResponse(boolean sent) {
        unanswered--;
        reach.unanswered(sent);
    }

    /** Whether calls have waited for more than {@code nanos} while none was answered. */
    synchronized boolean isSilentFor(long nanos) {
        return unanswered > 0 && System.nanoTime() - answeredNanos > nanos;
    }

    synchronized void close() {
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
