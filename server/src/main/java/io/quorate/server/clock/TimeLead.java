package io.quorate.server.clock;

import static io.quorate.server.clock.Clocks.AGREED_MILLIS;

import io.quorate.kv.state.TimeOffset;

/**
 * How far the group's time is ahead of the two middle clocks, which are the same clock if an odd number is known. With
 * one wrong clock, at least one of the two is right. So one of these leads is the time offset under which the group's
 * time would continue without a jump.
 */
record TimeLead(long overLowerMillis, long overUpperMillis) {

    /** Whether the group's time lags behind a clock that may be the right one. */
    boolean mayLag(TimeOffset offset) {
        return offset.millis() - overUpperMillis > AGREED_MILLIS;
    }

    /** Whether under this offset the group's time would not jump, whichever clock is right. */
    boolean isRecordedIn(TimeOffset offset) {
        return offset.millis() - overLowerMillis <= AGREED_MILLIS
                && offset.inEffect(overUpperMillis) - overUpperMillis <= AGREED_MILLIS;
    }

    /**
     * An offset that {@linkplain #isRecordedIn records} these leads. That over the upper clock becomes an earlier
     * offset, which takes effect only once most clocks confirm that clock. Absolute times thus never follow a single
     * clock that is ahead.
     *
     * <p>If the group's time {@linkplain #mayLag may lag}, the result differs from {@code present}, since only a change
     * makes running nodes discard their samples of that time.
     */
    TimeOffset addedTo(TimeOffset present) {
        TimeOffset lowered =
                present.millis() - overLowerMillis > AGREED_MILLIS ? present.changedTo(overLowerMillis, 0) : present;
        if (!mayLag(lowered)) {
            return lowered;
        }
        long added = overUpperMillis;
        while (lowered.earlier().contains(added)) {
            added--;
        }
        return lowered.withEarlier(added);
    }
}
