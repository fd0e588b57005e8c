package io.quorate.support.session;

import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.LongUnaryOperator;

/**
 * The timestamp for the commands that this node proposes, in milliseconds since 1970.
 *
 * <p>The group's time is the latest timestamp of any applied command. Session expiry is measured in that time, so it
 * must advance as fast as real time: it never goes back, never jumps because one clock is wrong, and continues from its
 * current value even if that is ahead of all clocks. So the timestamp is the later of two times: the median of the
 * nodes' clocks, and the last sample of the group's time plus the monotonic time elapsed since that sample.
 */
public final class GroupTime implements LongSupplier {

    private final ClockReadings readings;
    private final LongSupplier applied;

    /** The largest offset of the group's time from the monotonic clock that was sampled so far. */
    private final AtomicLong seen = new AtomicLong(Long.MIN_VALUE / 2);

    /** @param applied returns the latest timestamp of any command that this node has applied; 0 if there is none */
    public GroupTime(ClockReadings readings, LongSupplier applied) {
        this.readings = readings;
        this.applied = applied;
    }

    /**
     * Samples the group's time. Called periodically, so that this node can continue from the sampled time if it becomes
     * the leader.
     */
    public void sample() {
        seen.accumulateAndGet(applied.getAsLong() - readings.monotonicMillis(), Math::max);
    }

    /**
     * Discards the earlier samples of the group's time, and takes a new one. Call it after the group has agreed on a
     * time that may be earlier than the time extrapolated from those samples.
     */
    public void restart() {
        seen.set(applied.getAsLong() - readings.monotonicMillis());
    }

    /**
     * The last sample of the group's time, plus the monotonic time elapsed since that sample. Wall clocks are used only
     * if the group has no time yet.
     */
    public long continued() {
        return applied.getAsLong() == 0 ? Math.max(sinceSeen(), readings.agreedMillis()) : sinceSeen();
    }

    private long sinceSeen() {
        sample();
        return seen.get() + readings.monotonicMillis();
    }

    /**
     * A timestamp, which also counts as a sample. So later ones lag no more than this one, even if a clock is set back
     * before this node has applied it.
     */
    @Override
    public long getAsLong() {
        seen.accumulateAndGet(readings.agreedMillis() - readings.monotonicMillis(), Math::max);
        return sinceSeen();
    }

    /**
     * Like {@link #getAsLong}, but adds an offset to the median of the nodes' clocks. This is for a group whose time
     * runs at an offset from the wall clocks.
     *
     * @param offset receives how far the group's time is ahead of that median, and returns the offset to add, both in
     *     milliseconds
     */
    public long withOffset(LongUnaryOperator offset) {
        long continued = sinceSeen();
        long clocks = readings.agreedMillis();
        return Math.max(continued, clocks + offset.applyAsLong(continued - clocks));
    }
}
