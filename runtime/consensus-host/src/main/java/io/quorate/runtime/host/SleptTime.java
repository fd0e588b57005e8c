package io.quorate.runtime.host;

import io.quorate.api.ReadMode;
import java.time.Duration;
import java.util.Collections;
import java.util.List;

/**
 * Tracks the time for which an idle core slept (see {@link GroupSleep}), and so got no ticks. A core measures the age
 * of its state in ticks, so it underestimates that age by the time slept. The staleness bound of a read must be
 * corrected for that.
 */
final class SleptTime {
    private final long tickNanos;

    /**
     * The time that the core has slept since its last contact with its leader or its quorum. Only a contact that
     * certainly happened while the core was awake counts.
     */
    private long sleptNanos;

    SleptTime(long tickNanos) {
        this.tickNanos = tickNanos;
    }

    /**
     * Called when the core goes to sleep.
     *
     * @param hasContact whether the core has had contact with its leader or its quorum since it woke
     */
    void onAsleep(boolean hasContact) {
        if (hasContact) {
            sleptNanos = 0;
        }
    }

    void onAwake(long sinceNanos, long nowNanos) {
        sleptNanos += nowNanos - sinceNanos;
    }

    /**
     * Tightens the staleness bound of a read, to make up for the time in which the core slept and counted no ticks. Two
     * bounds are safe, and the larger is used: the caller's bound minus the time slept, and the time since the core
     * woke, capped at the caller's bound. If no time is left, the read becomes linearizable.
     */
    ReadMode tighten(ReadMode.Stale stale, long awakeTicks) {
        Duration despiteSleep = stale.bound().minusNanos(sleptNanos);
        Duration sinceWaking = Duration.ofNanos((awakeTicks - 1) * tickNanos);
        Duration bound = Collections.min(List.of(stale.bound(), Collections.max(List.of(despiteSleep, sinceWaking))));
        return bound.isNegative() || (bound.isZero() && sleptNanos > 0)
                ? ReadMode.LINEARIZABLE
                : new ReadMode.Stale(bound);
    }
}
