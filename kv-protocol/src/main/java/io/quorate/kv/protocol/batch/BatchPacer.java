package io.quorate.kv.protocol.batch;

import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides when the next batch is sent, with one batch in flight at a time. Requests that arrive
 * meanwhile form the next batch, so batches grow with the load. It may be called only on its {@link
 * CallLoop}.
 *
 * <p>Busy clients send their next request as soon as they get a reply. So after a batch, the pacer
 * can wait (linger) for those requests for a fraction of the time that the batch took. Otherwise
 * the clients would split into two groups that always wait for each other.
 */
public final class BatchPacer {

    /**
     * With fewer active clients, delaying a batch for further requests saves too little to be worth
     * a timer.
     */
    public static final int LINGER_CLIENTS_MIN = 4;

    private static final long LINGER_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(2);

    private final CallLoop loop;
    private final BooleanSupplier sender;
    private @Nullable Future<?> lingering;
    private long sentNanos;
    private boolean busy;

    /**
     * Creates an idle pacer.
     *
     * @param sender sends the waiting requests, and returns whether there were any. If so, {@link
     *     #onBatchDone} must follow
     */
    public BatchPacer(CallLoop loop, BooleanSupplier sender) {
        this.loop = loop;
        this.sender = sender;
    }

    /** Whether a batch is in flight, or about to be sent. */
    public boolean isBusy() {
        return busy;
    }

    /** Called when a request is queued. */
    public void onRequest() {
        if (!busy) {
            busy = true;
            // Deferred, so that an event loop first reads the other connections that are ready.
            loop.execute(this::send);
        }
    }

    /**
     * Called when the batch in flight has completed.
     *
     * @param lingers whether to delay the next batch briefly, because more requests are about to
     *     arrive
     */
    public void onBatchDone(boolean lingers) {
        if (lingers) {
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
        sentNanos = loop.nanoTime();
        busy = sender.getAsBoolean();
    }
}
