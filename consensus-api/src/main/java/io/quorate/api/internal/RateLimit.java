package io.quorate.api.internal;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * A limit on bytes per second, which its users get in the order in which they ask. It neither reads a clock nor waits.
 * Thread-safe. Internal.
 *
 * @hidden
 */
public final class RateLimit {
    private final long bytesPerSecond;
    private final long burstNanos;
    private boolean isUsed;

    /** When the bytes that were reserved so far have had their time. */
    private long freeNanos;

    /**
     * @param bytesPerSecond 0 for no limit
     * @param burst how much unused time may be made up for
     */
    public RateLimit(long bytesPerSecond, Duration burst) {
        this.bytesPerSecond = bytesPerSecond;
        this.burstNanos = burst.toNanos();
    }

    /** Reserves the next turn for these bytes, and returns the nanoseconds until it begins. */
    public synchronized long reserve(int bytes, long nowNanos) {
        if (bytesPerSecond == 0) {
            return 0;
        }
        long waitNanos = isUsed ? Math.max(freeNanos - nowNanos, -burstNanos) : 0;
        isUsed = true;
        freeNanos = nowNanos + waitNanos + TimeUnit.SECONDS.toNanos(bytes) / bytesPerSecond;
        return Math.max(0, waitNanos);
    }

    /** Reserves the next turn for these bytes only if it begins at once. */
    public synchronized boolean tryReserve(int bytes, long nowNanos) {
        return (!isUsed || freeNanos - nowNanos <= 0) && reserve(bytes, nowNanos) == 0;
    }
}
