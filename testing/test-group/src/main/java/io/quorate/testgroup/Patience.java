package io.quorate.testgroup;

import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;

/**
 * Bounds one wait, which polls. It counts only the time in which its thread runs: a gap between two polls counts as at
 * most {@link #GAP_MAX}, so a pause of the process or the machine ends no wait. Not thread-safe.
 */
final class Patience {

    static final Duration LIMIT = Duration.ofSeconds(30);

    private static final Duration GAP_MAX = Duration.ofMillis(100);

    private final LongSupplier nanoTime;
    private long polledNanos;
    private long waitedNanos;

    Patience() {
        this(System::nanoTime);
    }

    Patience(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.polledNanos = nanoTime.getAsLong();
    }

    /** The time since the last call, without a pause. It is not counted toward the limit. */
    long lapNanos() {
        long now = nanoTime.getAsLong();
        long lap = Math.min(now - polledNanos, GAP_MAX.toNanos());
        polledNanos = now;
        return lap;
    }

    /** Counts the time since the last call, and returns whether the limit is reached. */
    boolean isOver() {
        waitedNanos += lapNanos();
        return waitedNanos >= LIMIT.toNanos();
    }

    /** Waits for a moment, or until the future is done. An interrupt stays set. */
    static void pause(Future<?> future) {
        try {
            future.get(1, TimeUnit.MILLISECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException | CancellationException _) {
            // The caller looks at the future itself.
        }
    }

    /** Waits for a moment. */
    static void pause() {
        pause(new CompletableFuture<>());
    }
}
