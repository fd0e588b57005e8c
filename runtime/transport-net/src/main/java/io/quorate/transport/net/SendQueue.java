package io.quorate.transport.net;

import io.quorate.api.Envelope;
import io.quorate.api.TransportLimits;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.ToIntFunction;

/**
 * The envelopes that wait for one peer on one channel. Thread-safe.
 *
 * <p>Invariant: it never holds more envelopes or bytes of payload than {@link TransportLimits#queueTakes} allows.
 *
 * <p>It is open while a connection exists or is being opened. While closed it refuses envelopes, so that no outdated
 * ones arrive after an outage.
 */
public final class SendQueue {

    /** The most envelopes in one batch. */
    public static final int BATCH_ENVELOPES_MAX = 4_096;

    private final TransportLimits limits;
    private final ToIntFunction<Envelope> encodedBytes;
    private final ArrayDeque<Envelope> waiting = new ArrayDeque<>();
    private long bytes;
    private boolean open;

    /** Whether the sending thread is blocked in {@link #take}. */
    private boolean isAwaited;

    private boolean isWoken;

    /**
     * Creates an empty, closed queue.
     *
     * @param encodedBytes an upper bound for the size of an envelope in a batch
     */
    public SendQueue(TransportLimits limits, ToIntFunction<Envelope> encodedBytes) {
        this.limits = limits;
        this.encodedBytes = encodedBytes;
    }

    /** Queues an envelope; false if the queue is full or closed. */
    public synchronized boolean offer(Envelope envelope) {
        int size = envelope.payload().size();
        if (!open || !limits.queueTakes(waiting.size(), bytes, size)) {
            return false;
        }
        waiting.add(envelope);
        bytes += size;
        if (isAwaited) {
            isAwaited = false;
            notifyAll();
        }
        return true;
    }

    /**
     * Waits for an envelope, {@link #wake}, {@link #close} or the timeout; then removes the envelopes that fit into one
     * batch, in order.
     *
     * @param encodedBytesMax the size limit of the batch; a single envelope may exceed it
     * @return an empty list only if the queue is empty
     */
    public synchronized List<Envelope> take(int encodedBytesMax, long timeoutNanos) throws InterruptedException {
        long deadline = System.nanoTime() + timeoutNanos;
        long left = timeoutNanos;
        while (open && !isWoken && waiting.isEmpty() && left > 0) {
            isAwaited = true;
            TimeUnit.NANOSECONDS.timedWait(this, left);
            left = deadline - System.nanoTime();
        }
        isAwaited = false;
        isWoken = false;
        return gather(encodedBytesMax);
    }

    /**
     * Removes the envelopes that fit into one batch, in order: at least one, unless the queue is empty.
     *
     * @param encodedBytesMax the size limit of the batch; a single envelope may exceed it
     */
    public synchronized List<Envelope> gather(int encodedBytesMax) {
        List<Envelope> batch = new ArrayList<>(Math.min(waiting.size(), BATCH_ENVELOPES_MAX));
        long encoded = 0;
        while (batch.size() < BATCH_ENVELOPES_MAX && !waiting.isEmpty()) {
            Envelope next = waiting.element();
            encoded += encodedBytes.applyAsInt(next);
            if (encoded > encodedBytesMax && !batch.isEmpty()) {
                break;
            }
            waiting.remove();
            bytes -= next.payload().size();
            batch.add(next);
        }
        return batch;
    }

    /** Makes the current or the next {@link #take} return at once. */
    public synchronized void wake() {
        isWoken = true;
        notifyAll();
    }

    /** Accepts envelopes from now on. */
    public synchronized void open() {
        open = true;
    }

    /** Closes the queue, and returns the number of envelopes that it dropped. */
    public synchronized int close() {
        open = false;
        int dropped = waiting.size();
        waiting.clear();
        bytes = 0;
        notifyAll();
        return dropped;
    }

    /** The number of queued envelopes. */
    public synchronized int size() {
        return waiting.size();
    }
}
