package io.quorate.api.internal;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * A sum whose terms decay exponentially. At a steady rate, it equals what is added within one horizon. Internal, and
 * not thread-safe.
 *
 * @hidden
 */
public final class RecentSum {

    private static final long STEP_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    private final double horizonNanos;
    private double sum;
    private long decayedNanos;

    public RecentSum(Duration horizon) {
        this.horizonNanos = (double) horizon.toNanos();
    }

    public void add(long amount, long nowNanos) {
        sum = get(nowNanos) + amount;
    }

    public double get(long nowNanos) {
        if (sum == 0) {
            decayedNanos = nowNanos;
        } else if (nowNanos - decayedNanos >= STEP_NANOS) {
            sum *= StrictMath.exp((decayedNanos - nowNanos) / horizonNanos);
            decayedNanos = nowNanos;
        }
        return sum;
    }
}
