package io.quorate.runtime.core;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Tells whether a member has caught up: it has all that was decided {@link #LAG_MAX} ago. A number of positions would
 * not do, since a healthy member lags by a round trip's worth of them, and a few may be gigabytes. For one thread.
 * Internal.
 *
 * <p>It knows only the positions that it was shown. So under load, a member does not count as caught up at the first
 * look. If looks are further apart, it must have what was decided at the one before.
 *
 * @hidden
 */
public final class CatchUpWatch {

    /** Twice the longest round trip that timeouts follow. */
    public static final Duration LAG_MAX = Duration.ofSeconds(2);

    private static final long LAG_NANOS_MAX = LAG_MAX.toNanos();
    private static final long SAMPLE_NANOS = LAG_NANOS_MAX / 20;

    private record Sample(long decided, long nanos) {}

    /** Oldest first. */
    private final Deque<Sample> recent = new ArrayDeque<>();

    /**
     * Takes note of the group's decided position, and returns the position that a member must have now to count as
     * caught up.
     *
     * @param nowNanos of any clock that does not go back
     */
    public long goal(long decided, long nowNanos) {
        return goal(LAG_NANOS_MAX, decided, nowNanos);
    }

    /**
     * As {@link #goal}, for the successor of a leader. Writes pause while it fetches the rest, so it may lag by no more
     * than a transfer of the leadership waits.
     */
    public long goalWithin(Duration lag, long decided, long nowNanos) {
        return goal(Math.min(lag.toNanos(), LAG_NANOS_MAX), decided, nowNanos);
    }

    private long goal(long lagNanos, long decided, long nowNanos) {
        if (recent.isEmpty() || nowNanos - recent.getLast().nanos >= SAMPLE_NANOS) {
            recent.addLast(new Sample(decided, nowNanos));
        }
        Sample oldest = recent.removeFirst();
        while (!recent.isEmpty() && nowNanos - recent.getFirst().nanos >= lagNanos) {
            oldest = recent.removeFirst();
        }
        recent.addFirst(oldest);
        return oldest.decided;
    }

    /**
     * As {@link #goal}, for a caller whose looks are frequent. After a gap in them, it knows nothing of the recent
     * past, and begins anew.
     */
    public long goalOfRecentLooks(long decided, long nowNanos) {
        if (!recent.isEmpty() && nowNanos - recent.getLast().nanos > LAG_NANOS_MAX) {
            recent.clear();
        }
        return goal(decided, nowNanos);
    }
}
