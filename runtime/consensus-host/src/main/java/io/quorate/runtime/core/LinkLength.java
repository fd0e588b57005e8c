package io.quorate.runtime.core;

import io.quorate.api.PeerLink;

/**
 * Internal. The round trip of the link to one peer, without the queue that this node's groups put before it. All groups
 * size their windows by it, and each narrows its own when any group's bytes delay the replies. So together they keep
 * the queue of one window. A group that went by the pings would take the queue of the others for the link's length, and
 * add to it.
 *
 * <p>A longer ping counts only if the link has carried next to nothing, or once the windows have failed to explain it
 * for a while: it is longer than the queue that they keep, or they have throttled the link in vain.
 *
 * <p>One thread at a time records, and any may read.
 *
 * @hidden
 */
public final class LinkLength {

    /** The queue that the windows keep beyond two round trips, with the default heartbeats. */
    private static final long QUEUE_NANOS = 300_000_000;

    /** The transport reports the shortest of its last three pings, so those may be this old. */
    private static final long PERIOD_NANOS = 3_000_000_000L;

    private static final int UNEXPLAINED_PERIODS = 3;

    /** Less than a window has at least. */
    private static final long IDLE_BYTES = 4 << 10;

    private static final int THROTTLED_DIVISOR = 4;

    private volatile long nanos;
    private long connects;
    private long beganNanos;
    private long beganBytes;

    /** The shortest ping of this period. */
    private long shortestNanos = Long.MAX_VALUE;

    /** The highest rate of a period since the length has last grown, in bytes per nanosecond. */
    private double bestRate;

    private int unexplainedPeriods;

    /** 0 if it is unknown. */
    public long nanos() {
        return nanos;
    }

    public void onStatus(PeerLink link, long nowNanos) {
        long ping = link.roundTripNanos();
        long bytes = link.sentBytes() + link.receivedBytes();
        if (nanos == 0 || link.connects() != connects) {
            // A new connection may take another path.
            connects = link.connects();
            accept(ping);
            beginPeriod(bytes, nowNanos);
        }
        nanos = Math.min(nanos, ping);
        shortestNanos = Math.min(shortestNanos, ping);
        if (nowNanos - beganNanos >= PERIOD_NANOS) {
            judge((double) (bytes - beganBytes) / (nowNanos - beganNanos));
            beginPeriod(bytes, nowNanos);
        }
    }

    private void judge(double rate) {
        bestRate = Math.max(bestRate, rate);
        boolean isLonger = shortestNanos > 2 * nanos + QUEUE_NANOS;
        boolean isThrottled = shortestNanos > 2 * nanos && rate < bestRate / THROTTLED_DIVISOR;
        unexplainedPeriods = isLonger || isThrottled ? unexplainedPeriods + 1 : 0;
        if (rate * shortestNanos < IDLE_BYTES || unexplainedPeriods >= UNEXPLAINED_PERIODS) {
            accept(shortestNanos);
        }
    }

    private void accept(long pingNanos) {
        bestRate = pingNanos > 2 * nanos ? 0 : bestRate;
        nanos = pingNanos;
        unexplainedPeriods = 0;
    }

    private void beginPeriod(long bytes, long nowNanos) {
        beganNanos = nowNanos;
        beganBytes = bytes;
        shortestNanos = Long.MAX_VALUE;
    }
}
