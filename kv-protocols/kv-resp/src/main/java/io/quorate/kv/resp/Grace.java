package io.quorate.kv.resp;

import io.quorate.kv.protocol.FrontEndLimits;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** The time that a stop waits for its clients, in all. */
final class Grace {

    private final long endNanos = System.nanoTime() + FrontEndLimits.SHUTDOWN_GRACE.toNanos();

    /** Waits for a future until the time is over. An interrupt is kept for later. */
    void await(Future<?> future) {
        try {
            future.get(endNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            await(future);
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException e) {
            // The stop goes on, and cuts what is left.
        }
    }
}
