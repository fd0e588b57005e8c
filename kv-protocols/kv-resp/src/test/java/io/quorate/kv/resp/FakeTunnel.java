package io.quorate.kv.resp;

import io.quorate.api.Bytes;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.namespace.Tunnel;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/** One end of a tunnel in memory, with a small window. It delivers within the calls of either end. */
final class FakeTunnel implements Tunnel {

    private static final int WINDOW_BYTES = 16 << 10;

    private final Object lock;
    private final FakeTunnel other;
    private final Deque<Bytes> inbox = new ArrayDeque<>();
    private @Nullable Listener listener;
    private @Nullable KvFailure failure;
    private int inboxBytes;
    private long sentBytes;
    private boolean isReading = true;
    private boolean isClosed;
    private boolean awaitsReady;

    FakeTunnel() {
        this.lock = new Object();
        this.other = new FakeTunnel(this);
    }

    private FakeTunnel(FakeTunnel other) {
        this.lock = other.lock;
        this.other = other;
    }

    FakeTunnel other() {
        return other;
    }

    void fail(String code) {
        synchronized (lock) {
            failure = KvFailure.answer(code, "no way", false);
            other.failure = failure;
            deliver();
            other.deliver();
        }
    }

    /** Whether this end has more to send, which the other end does not take. */
    boolean isHeldBack() {
        synchronized (lock) {
            return awaitsReady && !other.isReading;
        }
    }

    long sentBytes() {
        synchronized (lock) {
            return sentBytes;
        }
    }

    private void deliver() {
        Listener receiver = listener;
        if (receiver == null || isClosed) {
            return;
        }
        if (failure != null) {
            isClosed = true;
            receiver.onFailure(failure);
            return;
        }
        while (isReading && !inbox.isEmpty()) {
            inboxBytes -= inbox.getFirst().size();
            receiver.onMessage(inbox.removeFirst());
        }
        if (inbox.isEmpty() && other.isClosed && !isClosed) {
            isClosed = true;
            receiver.onClose();
        } else if (inbox.isEmpty() && other.awaitsReady && other.listener != null) {
            other.awaitsReady = false;
            other.listener.onReady();
        }
    }

    @Override
    public void start(Listener receiver) {
        synchronized (lock) {
            listener = receiver;
            deliver();
        }
    }

    @Override
    public void send(Bytes message) {
        synchronized (lock) {
            if (!isClosed && !other.isClosed) {
                sentBytes += message.size();
                other.inboxBytes += message.size();
                other.inbox.add(message);
                other.deliver();
            }
        }
    }

    @Override
    public boolean isReady() {
        synchronized (lock) {
            awaitsReady = other.inboxBytes >= WINDOW_BYTES;
            return !awaitsReady;
        }
    }

    @Override
    public void setReading(boolean reads) {
        synchronized (lock) {
            boolean resumes = reads && !isReading;
            isReading = reads;
            if (resumes) {
                deliver();
            }
        }
    }

    @Override
    public void close() {
        synchronized (lock) {
            isClosed = true;
            other.deliver();
        }
    }
}
