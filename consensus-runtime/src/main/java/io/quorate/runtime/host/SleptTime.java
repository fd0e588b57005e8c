package io.quorate.runtime.host;

import io.quorate.api.ReadMode;
import java.time.Duration;
import java.util.Collections;
import java.util.List;

/**
 * The time that a core has not counted because it slept. A core measures the age of its state in
 * ticks, so the bound of a stale read must allow for that time.
 */
final class SleptTime {
    private final long tickNanos;

    /** The sleep since the last contact that is known to have come after all earlier sleep. */
    private long sleptNanos;

    SleptTime(long tickNanos) {
        this.tickNanos = tickNanos;
    }

    /**
     * @param hasContact whether the core has heard from its leader or its quorum since it woke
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
     * A mode that the core serves only if the state is within the bound: even if its last contact
     * came before the sleep, or because it came after it.
     */
    ReadMode tighten(ReadMode.Stale stale, long awakeTicks) {
        Duration despiteSleep = stale.bound().minusNanos(sleptNanos);
        Duration sinceWaking = Duration.ofNanos((awakeTicks - 1) * tickNanos);
        Duration bound =
                Collections.min(
                        List.of(
                                stale.bound(),
                                Collections.max(List.of(despiteSleep, sinceWaking))));
        return bound.isNegative() || (bound.isZero() && sleptNanos > 0)
                ? ReadMode.LINEARIZABLE
                : new ReadMode.Stale(bound);
    }
}
