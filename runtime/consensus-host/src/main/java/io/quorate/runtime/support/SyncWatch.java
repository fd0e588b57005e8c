package io.quorate.runtime.support;

import io.quorate.runtime.core.DiskProgress;
import java.time.Duration;

/** Tells from looks at a log whether it has {@linkplain DiskProgress stalled}. */
public final class SyncWatch {

    public static final Duration TIMEOUT = DiskProgress.STALL_TIMEOUT;

    /** Its ticks are nanoseconds. */
    private final DiskProgress disk = new DiskProgress();

    private long seenProgress;

    /**
     * Takes a look at the log.
     *
     * @param nanos how long the process has run since the last look
     * @param progress a number that each sync changes
     */
    public void look(long nanos, long progress, boolean isWaiting) {
        disk.onTicks(nanos, isWaiting && progress == seenProgress);
        seenProgress = progress;
    }

    public boolean isStalled() {
        return disk.waitedTicks() >= TIMEOUT.toNanos();
    }
}
