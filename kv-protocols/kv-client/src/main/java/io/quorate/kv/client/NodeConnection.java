package io.quorate.kv.client;

import io.quorate.calls.Node;
import io.quorate.kv.protocol.KvConnection;
import io.quorate.kv.protocol.Reach;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The connections to one node. */
final class NodeConnection extends Node {

    /** The connection for calls that the node must not forward: it answers them itself, or names the leader. */
    private final KvConnection connection;

    /** Whether the node can be reached. */
    private final Reach reach;

    private final Supplier<KvConnection> connect;
    private final BooleanSupplier isPassedOver;

    /** The connection for calls that the node may forward to the leader; null until the first such call. */
    private @Nullable KvConnection forwarding;

    private boolean closed;

    /** @param connect creates the connection for calls that may be forwarded */
    NodeConnection(KvConnection connection, Supplier<KvConnection> connect, BooleanSupplier isPassedOver) {
        super(Calls::nanoTime);
        this.isPassedOver = isPassedOver;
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

    @Override
    public synchronized void onResponse() {
        super.onResponse();
        reach.answered();
    }

    @Override
    public synchronized void onNoResponse(boolean sent) {
        super.onNoResponse(sent);
        reach.unanswered(sent);
    }

    @Override
    public boolean isLost() {
        return reach.isLost() || isPassedOver.getAsBoolean();
    }

    @Override
    public synchronized void close() {
        closed = true;
        reach.close();
        connection.close();
        if (forwarding != null) {
            forwarding.close();
        }
    }

    @Override
    public void awaitEnd() throws InterruptedException {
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
