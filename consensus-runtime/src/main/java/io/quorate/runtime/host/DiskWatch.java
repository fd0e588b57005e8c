package io.quorate.runtime.host;

import io.quorate.api.EngineEvent;
import io.quorate.runtime.Effects;
import io.quorate.runtime.core.DiskProgress;
import java.time.Duration;

/** Reports a log that has {@linkplain DiskProgress stalled}. Used on the loop lane. */
final class DiskWatch {

    private final HostedLog<?> log;
    private final Effects<?> effects;
    private final DiskProgress progress = new DiskProgress();
    private final long stallTicks;
    private long seenLsn;

    DiskWatch(HostedLog<?> log, Effects<?> effects, Duration tick) {
        this.log = log;
        this.effects = effects;
        this.stallTicks = DiskProgress.stallTicks(tick);
    }

    /** Checks the log, after this many ticks since the last check. */
    void onTicks(long count, long decided) {
        boolean wasStalled = isStalled();
        progress.onTicks(count, log.durableLsn() == seenLsn && seenLsn < log.lastLsn());
        seenLsn = log.durableLsn();
        if (isStalled() && !wasStalled) {
            effects.event(
                    EngineEvent.Kind.DISK_STALLED,
                    decided,
                    "no sync of the log has ended for "
                            + DiskProgress.STALL_TIMEOUT.toSeconds()
                            + " s");
        } else if (wasStalled && !isStalled()) {
            effects.event(EngineEvent.Kind.DISK_RESUMED, decided, "the log is synced again");
        }
    }

    private boolean isStalled() {
        return progress.waitedTicks() >= stallTicks;
    }
}
