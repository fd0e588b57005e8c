package io.quorate.server.program;

import io.quorate.support.session.ClockReadings;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Chooses the time from which the versions of a restored cluster continue. A time that is too early could repeat the
 * versions of an earlier restore, and one that is too late would let a later restore fall below this one. So the leader
 * does not trust its own clock alone.
 */
final class ResumptionTime {

    /** How long a leader waits for the first clock of a peer. */
    static final long PATIENCE_MILLIS = 3_000;

    private final ClockReadings readings;
    private final LongSupplier nanoTime;
    private OptionalLong waitingSinceNanos = OptionalLong.empty();

    ResumptionTime(ClockReadings readings, LongSupplier nanoTime) {
        this.readings = readings;
        this.nanoTime = nanoTime;
    }

    /** The Unix time by the clocks of a cluster of this size; empty while it waits for more. */
    OptionalLong millis(int members) {
        OptionalLong ahead = readings.aheadMillis();
        if (ahead.isPresent()) {
            return OptionalLong.of(readings.ownMillis() - ahead.getAsLong());
        }
        if (awaitsThirdClock(members)) {
            return OptionalLong.empty();
        }
        boolean isSettled = readings.isConfirmed() || readings.count() >= members || hasWaited();
        // Of two clocks the later one is safe now, whichever is wrong.
        return isSettled ? OptionalLong.of(readings.latestMillis()) : OptionalLong.empty();
    }

    /** Whether the two known clocks disagree, and another member's could decide between them. */
    boolean awaitsThirdClock(int members) {
        return members > 2 && readings.count() == 2 && !readings.isConfirmed();
    }

    private boolean hasWaited() {
        long now = nanoTime.getAsLong();
        long since = waitingSinceNanos.orElse(now);
        waitingSinceNanos = OptionalLong.of(since);
        return TimeUnit.NANOSECONDS.toMillis(now - since) >= PATIENCE_MILLIS;
    }
}
