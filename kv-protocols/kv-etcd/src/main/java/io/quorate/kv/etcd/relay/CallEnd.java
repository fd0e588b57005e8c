package io.quorate.kv.etcd.relay;

import io.quorate.api.Bytes;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.protocol.BufferLimit;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.namespace.Tunnel;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One end of the tunnel of a call. It hands the frames to its subclass on one event loop, which owns all state of both.
 * While the subclass takes no frames, the tunnel pauses.
 */
abstract class CallEnd implements Tunnel.Listener {

    private static final Logger LOG = LoggerFactory.getLogger(CallEnd.class);

    /** Above this many bytes of frames that wait to be handled, the tunnel pauses. */
    private static final int WAITING_BYTES_MAX = 32 << 10;

    final Executor loop;

    /** Counts what this end holds against the memory of the namespace's clients. */
    final BufferLimit.Share memory;

    private final Tunnel tunnel;
    private final Queue<Bytes> inbox = new ArrayDeque<>();
    private final AtomicLong waitingBytes = new AtomicLong();
    private volatile boolean isLost;
    private volatile boolean hasEnded;

    /** Why no frame follows those of the inbox. */
    private @Nullable KvFailure loss;

    CallEnd(Tunnel tunnel, Executor loop, BufferLimit buffers) {
        this.tunnel = tunnel;
        this.loop = loop;
        this.memory = buffers.open(() -> loop.execute(() -> whileOpen(this::onStalled)));
    }

    abstract void onFrame(CallFrame frame) throws IOException;

    /** The tunnel has ended, and all frames that came before were handled. Must {@link #end}. */
    abstract void onLost(KvFailure failure);

    /** Once this is true again, call {@link #handleInbox}. */
    boolean takesFrames() {
        return true;
    }

    /** {@link #canSend} may have become true. */
    void onRoom() {}

    /** Memory is short, and this end has not released any for a long time. */
    void onStalled() {}

    /** Releases what the subclass holds. Called once. */
    void onEnded() {}

    final void start() {
        tunnel.start(this);
    }

    final void transmit(CallFrame frame) {
        tunnel.send(frame.encode());
    }

    final boolean canSend() {
        return tunnel.isReady();
    }

    final boolean hasEnded() {
        return hasEnded;
    }

    /** Whether the other end is gone, even if some of its frames still wait. Any thread may ask. */
    final boolean isLost() {
        return isLost;
    }

    /** Runs a task on the loop, unless this end has ended by then. */
    final void later(Runnable task) {
        loop.execute(() -> whileOpen(task));
    }

    private void whileOpen(Runnable task) {
        if (!hasEnded) {
            task.run();
        }
    }

    /** Closes the tunnel after the frames that were sent. */
    final void end() {
        if (!hasEnded) {
            hasEnded = true;
            tunnel.close();
            inbox.clear();
            memory.close();
            onEnded();
        }
    }

    @Override
    public final void onMessage(Bytes message) {
        memory.add(message.size());
        // The task below resumes, so a pause never outlasts its cause.
        if (waitingBytes.addAndGet(message.size()) > WAITING_BYTES_MAX) {
            tunnel.setReading(false);
        }
        later(() -> {
            inbox.add(message);
            handleInbox();
        });
    }

    @Override
    public final void onReady() {
        later(this::onRoom);
    }

    @Override
    public final void onClose() {
        onFailure(KvFailure.silence(KvErrorCode.UNAVAILABLE, "it has dropped the call", true));
    }

    @Override
    public final void onFailure(KvFailure failure) {
        isLost = true;
        later(() -> {
            loss = failure;
            handleInbox();
        });
    }

    final void handleInbox() {
        while (!hasEnded && !inbox.isEmpty() && takesFrames()) {
            Bytes message = inbox.remove();
            waitingBytes.addAndGet(-message.size());
            memory.add(-message.size());
            handle(message);
        }
        if (hasEnded) {
            return;
        }
        if (loss != null && inbox.isEmpty()) {
            onLost(loss);
        } else {
            tunnel.setReading(waitingBytes.get() <= WAITING_BYTES_MAX);
        }
    }

    private void handle(Bytes message) {
        try {
            onFrame(CallFrame.decode(message));
        } catch (IOException | RuntimeException e) {
            LOG.warn("a relayed call of etcd's API has failed", e);
            whileOpen(() -> onLost(KvFailure.of(e)));
        }
    }
}
