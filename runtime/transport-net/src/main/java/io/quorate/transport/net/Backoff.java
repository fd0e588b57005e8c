package io.quorate.transport.net;

import java.util.random.RandomGenerator;

/**
 * Exponential back-off with jitter. The wait doubles with each failure, up to a maximum, and is randomly shortened by
 * up to half, so that nodes do not all retry at the same moment.
 */
public final class Backoff {

    private final long minNanos;
    private final long maxNanos;
    private final RandomGenerator random;
    private long nextNanos;

    /**
     * Creates a back-off that has seen no failure yet.
     *
     * @param minNanos the first wait
     * @param maxNanos the longest wait
     */
    public Backoff(long minNanos, long maxNanos, RandomGenerator random) {
        this.minNanos = minNanos;
        this.maxNanos = maxNanos;
        this.random = random;
        this.nextNanos = minNanos;
    }

    /** Counts a failure, and returns how long to wait, in nanoseconds. */
    public long next() {
        long full = nextNanos;
        nextNanos = full > maxNanos / 2 ? maxNanos : full * 2;
        return full - random.nextLong(full / 2 + 1);
    }

    /** Returns to the shortest wait, after a success. */
    public void reset() {
        nextNanos = minNanos;
    }
}
