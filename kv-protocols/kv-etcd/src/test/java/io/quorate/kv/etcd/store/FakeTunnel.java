package io.quorate.kv.etcd.store;

import io.quorate.api.Bytes;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.namespace.Tunnel;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Executor;

/** One end of a tunnel within one thread. */
final class FakeTunnel implements Tunnel {

    private static final int WINDOW_BYTES = 64 << 10;

    final FakeTunnel other;

    /** The most bytes that have waited for the other end at once. */
    long queuedBytesMax;

    boolean isClosed;

    private final Executor network;
    private final Queue<Bytes> sent = new ArrayDeque<>();
    private long queuedBytes;
    private Listener listener;
    private boolean isReading = true;

    FakeTunnel(Executor network) {
        this.network = network;
        this.other = new FakeTunnel(network, this);
    }

    private FakeTunnel(Executor network, FakeTunnel other) {
        this.network = network;
        this.other = other;
    }

    @Override
    public void start(Listener started) {
        listener = started;
        network.execute(this::receive);
    }

    @Override
    public void send(Bytes message) {
        if (!isClosed) {
            sent.add(message);
            queuedBytes += message.size();
            queuedBytesMax = Math.max(queuedBytesMax, queuedBytes);
            network.execute(other::receive);
        }
    }

    private void receive() {
        while (listener != null && isReading && !isClosed && !other.sent.isEmpty()) {
            boolean wasReady = other.isReady();
            other.queuedBytes -= other.sent.element().size();
            listener.onMessage(other.sent.remove());
            if (!wasReady && other.isReady() && !other.isClosed) {
                other.listener.onReady();
            }
        }
        if (listener != null && !isClosed && other.isClosed && other.sent.isEmpty()) {
            isClosed = true;
            listener.onClose();
        }
    }

    void fail(KvFailure failure) {
        isClosed = true;
        listener.onFailure(failure);
    }

    @Override
    public boolean isReady() {
        return queuedBytes < WINDOW_BYTES;
    }

    @Override
    public void setReading(boolean reads) {
        if (reads && !isReading) {
            network.execute(this::receive);
        }
        isReading = reads;
    }

    @Override
    public void close() {
        isClosed = true;
        network.execute(other::receive);
    }
}
