package io.quorate.kv.protocol.batch;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides when the next batch is sent. Requests that arrive while one is in flight form the next batch, so batches grow
 * with the load. If batches may overlap, and one takes long, as over a long link, the next follows it after a short
 * gap. It may be called only on its {@link CallLoop}.
 *
 * <p>Busy clients send their next request as soon as they get a reply. So after a batch, the pacer can wait (linger)
 * for those requests for a fraction of the time that the batch took. Otherwise the clients would split into two groups
 * that always wait for each other.
 */
public final class BatchPacer {

    /** With fewer active clients, delaying a batch for further requests saves too little to be worth a timer. */
    public static final int LINGER_CLIENTS_MIN = 4;

    private static final long LINGER_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(2);

    private static final int IN_FLIGHT_MAX = 16;

    /** Batches that complete within this time never overlap. */
    private static final long GAP_NANOS_MIN = TimeUnit.MILLISECONDS.toNanos(10);

    /** The gap grows to this share of the time that batches take, so that they spread over it. */
    private static final int GAPS_PER_BATCH = 12;

    private final CallLoop loop;
    private final BooleanSupplier sender;
    private final BooleanSupplier mayOverlap;
    private @Nullable Future<?> lingering;
    private long sentNanos;

    /** When the batches in flight were sent. They are taken to complete in that order. */
    private final Deque<Long> inFlight = new ArrayDeque<>();

    /** Whether {@link #send} is about to run. */
    private boolean isDue;

    private boolean isGapTimed;

    /**
     * Creates an idle pacer whose batches may overlap.
     *
     * @param sender sends the waiting requests, and returns whether there were any. If so, {@link #onBatchDone} must
     *     follow
     * @param mayOverlap whether a batch may be sent at present while others are in flight
     */
    public BatchPacer(CallLoop loop, BooleanSupplier sender, BooleanSupplier mayOverlap) {
        this.loop = loop;
        this.sender = sender;
        this.mayOverlap = mayOverlap;
    }

    /** Whether a batch is in flight, or about to be sent. */
    public boolean isBusy() {
        return isDue || !inFlight.isEmpty();
    }

    /** Called when a request is queued. */
    public void onRequest() {
        if (!isDue && (inFlight.isEmpty() || (!isGapTimed && hasRoom()))) {
            isDue = true;
            // Deferred, so that an event loop first reads the other connections that are ready.
            loop.execute(this::send);
        }
    }

    /**
     * Called when a batch has completed.
     *
     * @param lingers whether to delay the next batch briefly, because more requests are about to arrive
     */
    public void onBatchDone(boolean lingers) {
        inFlight.poll();
        if (isDue) {
            return;
        }
        isDue = true;
        if (lingers && inFlight.isEmpty()) {
            long nanos = Math.min(LINGER_NANOS_MAX, (loop.nanoTime() - sentNanos) / 2);
            lingering = loop.schedule(this::send, nanos, TimeUnit.NANOSECONDS);
        } else {
            loop.execute(this::send);
        }
    }

    /** Stops delaying the next batch, since all expected requests have arrived. */
    public void stopLingering() {
        if (lingering != null && lingering.cancel(false)) {
            lingering = null;
            loop.execute(this::send);
        }
    }

    private void send() {
        lingering = null;
        isDue = false;
        if ((!inFlight.isEmpty() && (!hasRoom() || gapLeftNanos() > 0)) || trySend()) {
            timeGap();
        }
    }

    private boolean trySend() {
        long now = loop.nanoTime();
        // Counted first, since the sender may complete the batch at once.
        inFlight.addLast(now);
        if (!sender.getAsBoolean()) {
            inFlight.pollLast();
            return false;
        }
        sentNanos = now;
        return true;
    }

    private boolean hasRoom() {
        return inFlight.size() < IN_FLIGHT_MAX && mayOverlap.getAsBoolean();
    }

    private long gapLeftNanos() {
        return Math.max(GAP_NANOS_MIN, (sentNanos - inFlight.getFirst()) / GAPS_PER_BATCH)
                - (loop.nanoTime() - sentNanos);
    }

    /** The timer is never cancelled, which would cost more for each batch than it does to let it fire. */
    private void timeGap() {
        if (!isGapTimed && !inFlight.isEmpty() && hasRoom()) {
            isGapTimed = true;
            loop.schedule(this::onGapTimer, Math.max(0, gapLeftNanos()), TimeUnit.NANOSECONDS);
        }
    }

    private void onGapTimer() {
        isGapTimed = false;
        if (!isDue && !inFlight.isEmpty()) {
            send();
        }
    }
}
