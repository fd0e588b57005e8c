package io.quorate.server.clock;

import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * The time that this node gives to the commands that it proposes, in milliseconds since 1970.
 *
 * <p>The group's time is the latest that any applied command has carried. Sessions expire by it, so
 * it must pass as fast as real time: never go back, never leap because one clock is wrong, and
 * continue from its present value even if that is ahead of all clocks. So this is the later of two
 * times: the time by most clocks, and the last seen group's time plus the time that has passed
 * since by the monotonic clock.
 */
final class GroupTime implements LongSupplier {

    private final ClockReadings readings;
    private final LongSupplier applied;

    /** The group's time when it was seen, less the monotonic clock: the largest one so far. */
    private final AtomicLong seen = new AtomicLong(Long.MIN_VALUE / 2);

    /**
     * @param applied the latest time that a command has carried which this node has applied; 0 if
     *     none has
     */
    GroupTime(ClockReadings readings, LongSupplier applied) {
        this.readings = readings;
        this.applied = applied;
    }

    /** Reads the group's time. Called at intervals, so that a new leader continues from there. */
    void sample() {
        seen.accumulateAndGet(applied.getAsLong() - readings.monotonicMillis(), Math::max);
    }

    /** The group's time without any clock's word; by the clocks if the group has no time yet. */
    long continued() {
        return applied.getAsLong() == 0 ? getAsLong() : sinceSeen();
    }

    private long sinceSeen() {
        sample();
        return seen.get() + readings.monotonicMillis();
    }

    @Override
    public long getAsLong() {
        return Math.max(sinceSeen(), readings.agreedMillis());
    }
}
