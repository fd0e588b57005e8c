package io.quorate.server.kv;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;

/**
 * The time by which a scan must release the version that it holds. While it is held, the disk keeps all values
 * overwritten since. Each part sent to the client extends the deadline, so a scan of any length keeps its version while
 * it makes steady progress. Not thread-safe.
 */
final class HoldDeadline {

    private static final long LEFT_NANOS_MAX = TimeUnit.MINUTES.toNanos(10);
    private static final long NANOS_PER_PART = TimeUnit.SECONDS.toNanos(1);

    private final LongSupplier clock;
    private final LongFunction<CompletableFuture<Void>> timer;
    private long deadline;

    /** @param clock the time in nanoseconds */
    HoldDeadline(LongSupplier clock) {
        this(clock, nanos -> new CompletableFuture<Void>().completeOnTimeout(null, nanos, TimeUnit.NANOSECONDS));
    }

    /** @param timer creates a future that completes after so many nanoseconds */
    HoldDeadline(LongSupplier clock, LongFunction<CompletableFuture<Void>> timer) {
        this.clock = clock;
        this.timer = timer;
        this.deadline = clock.getAsLong() + LEFT_NANOS_MAX;
    }

    void partSent() {
        long now = clock.getAsLong();
        deadline = now + Math.min(LEFT_NANOS_MAX, deadline - now + NANOS_PER_PART);
    }

    /** A future that completes after a delay. Completing it earlier frees its timer. */
    CompletableFuture<Void> after(long nanos) {
        return timer.apply(nanos);
    }

    long nanosLeft() {
        return deadline - clock.getAsLong();
    }
}
