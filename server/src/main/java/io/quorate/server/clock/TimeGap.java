package io.quorate.server.clock;

import static io.quorate.server.clock.Clocks.TOLERANCE_MILLIS;

import java.time.Instant;

/**
 * The difference between the cluster's time and the clocks of its nodes.
 *
 * @param aheadMillis how far the cluster's time is ahead of most clocks; negative if it is behind
 * @param clocksMillis the time of those clocks
 * @param ownMillis the time of this node's clock
 * @param clocks the number of known clocks
 */
record TimeGap(long aheadMillis, long clocksMillis, long ownMillis, int clocks) {

    /** A clock before this date was reset, for example by an empty battery. */
    private static final long PLAUSIBLE_MILLIS_MIN =
            Instant.parse("2020-01-01T00:00:00Z").toEpochMilli();

    boolean exceedsTolerance() {
        return Math.abs(aheadMillis) > TOLERANCE_MILLIS;
    }

    boolean areClocksPlausible() {
        return clocksMillis >= PLAUSIBLE_MILLIS_MIN;
    }

    /**
     * Whether the gap exceeds the tolerance, and this node's own clock agrees with most clocks. A gap that only other
     * nodes' clocks show may be caused by delayed messages.
     */
    boolean isConfirmed() {
        return exceedsTolerance() && Math.abs(ownMillis - clocksMillis) <= TOLERANCE_MILLIS;
    }

    /** The gap in words, such as {@code 60 s ahead of the nodes' clocks}. */
    String text() {
        return Math.round(Math.abs(aheadMillis) / 1e3)
                + (aheadMillis > 0 ? " s ahead of" : " s behind")
                + " the nodes' clocks";
    }
}
