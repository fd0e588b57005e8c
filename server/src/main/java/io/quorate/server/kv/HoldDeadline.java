package io.quorate.server.kv;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * When a scan must release its version. Until then the disk keeps all replaced values. Each part
 * that the client takes earns time, so a scan of any length keeps its version while it makes steady
 * progress. Not thread-safe.
 */
final class HoldDeadline {

    private static final long LEFT_NANOS_MAX = TimeUnit.MINUTES.toNanos(10);
    private static final long NANOS_PER_PART = TimeUnit.SECONDS.toNanos(1);

    private final LongSupplier clock;
    private long deadline;

    /**
     * @param clock the time in nanoseconds
     */
    HoldDeadline(LongSupplier clock) {
        this.clock = clock;
        this.deadline = clock.getAsLong() + LEFT_NANOS_MAX;
    }

    void partSent() {
        long now = clock.getAsLong();
        deadline = now + Math.min(LEFT_NANOS_MAX, deadline - now + NANOS_PER_PART);
    }

    long nanosLeft() {
        return deadline - clock.getAsLong();
    }
}
