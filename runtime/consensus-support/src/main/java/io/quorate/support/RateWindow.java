package io.quorate.support;

import io.quorate.api.internal.RecentSum;
import java.time.Duration;

/**
 * Bounds the commands or bytes in flight by those that have succeeded within a horizon. So they fill a long link, but
 * queue before any bottleneck for only about that horizon. Internal, and not thread-safe.
 *
 * @hidden
 */
public final class RateWindow {

    private final RecentSum succeeded;
    private final long horizonNanos;
    private double stretch = 1;
    private long inFlight;

    public RateWindow(Duration horizon) {
        this.succeeded = new RecentSum(horizon);
        this.horizonNanos = horizon.toNanos();
    }

    /** @param floor what may be in flight although nothing has succeeded */
    public boolean hasRoom(long floor, long nowNanos) {
        return inFlight < floor || inFlight < size(nowNanos);
    }

    /** What may be in flight because of the recent successes. */
    public double size(long nowNanos) {
        return stretch * succeeded.get(nowNanos);
    }

    /** Allows for a time in flight beyond the horizon, such as that on a long link. */
    public void extendBy(long nanos) {
        stretch = 1 + (double) nanos / horizonNanos;
    }

    public long inFlight() {
        return inFlight;
    }

    public void onSent(int amount) {
        inFlight += amount;
    }

    public void onSucceeded(int amount, long nowNanos) {
        inFlight -= amount;
        succeeded.add(amount, nowNanos);
    }

    public void onFailed(int amount) {
        inFlight -= amount;
    }
}
