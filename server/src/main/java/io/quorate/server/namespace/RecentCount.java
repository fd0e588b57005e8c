package io.quorate.server.namespace;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** How much a counter that began at 0 has grown in about the last minute. Ask it every few seconds. Thread-safe. */
final class RecentCount {
    private static final long SPAN_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** Each report to a peer asks, and the counter is costly to read. */
    private static final long FRESH_NANOS = TimeUnit.SECONDS.toNanos(2);

    private record Sample(long nanos, long count) {}

    private final LongSupplier counter;
    private final LongSupplier nanoTime;
    private final Deque<Sample> samples = new ArrayDeque<>();

    RecentCount(LongSupplier counter, LongSupplier nanoTime) {
        this.counter = counter;
        this.nanoTime = nanoTime;
        samples.add(new Sample(nanoTime.getAsLong(), 0));
    }

    synchronized long get() {
        long now = nanoTime.getAsLong();
        if (now - samples.getLast().nanos() >= FRESH_NANOS) {
            samples.add(new Sample(now, counter.getAsLong()));
        }
        samples.removeIf(sample -> now - sample.nanos() > SPAN_NANOS);
        return samples.getLast().count() - samples.getFirst().count();
    }
}
