package io.quorate.runtime.host;

import io.quorate.api.EngineEvent;
import io.quorate.runtime.Effects;
import java.time.Duration;

/**
 * Reports a log whose records wait while no sync ends. What follows for leadership is up to the
 * core. Time is counted in ticks, which a paused process misses. Used on the loop lane.
 */
final class DiskWatch {

    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final HostedLog<?> log;
    private final Effects<?> effects;
    private long seenLsn;
    private long waitedNanos;

    DiskWatch(HostedLog<?> log, Effects<?> effects) {
        this.log = log;
        this.effects = effects;
    }

    /** Checks the log, after the replica has run for this long since the last check. */
    void onElapsed(long nanos, long decided) {
        boolean wasStalled = isStalled();
        boolean isWaiting = log.durableLsn() == seenLsn && seenLsn < log.lastLsn();
        seenLsn = log.durableLsn();
        waitedNanos = isWaiting ? waitedNanos + nanos : 0;
        if (isStalled() && !wasStalled) {
            effects.event(
                    EngineEvent.Kind.DISK_STALLED,
                    decided,
                    "no sync of the log has ended for " + TIMEOUT.toSeconds() + " s");
        } else if (wasStalled && !isStalled()) {
            effects.event(EngineEvent.Kind.DISK_RESUMED, decided, "the log is synced again");
        }
    }

    private boolean isStalled() {
        return waitedNanos >= TIMEOUT.toNanos();
    }
}
