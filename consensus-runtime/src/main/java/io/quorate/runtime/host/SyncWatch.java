package io.quorate.runtime.host;

import java.time.Duration;

/**
 * Tells whether a log has stalled: its records wait, and no sync ends. Internal.
 *
 * @hidden
 */
public final class SyncWatch {

    public static final Duration TIMEOUT = Duration.ofSeconds(5);

    private long seenProgress;
    private long waitedNanos;

    /** Creates the watch of a log in which nothing waits. */
    public SyncWatch() {}

    /**
     * Takes a look at the log.
     *
     * @param nanos how long the process has run since the last look
     * @param progress a number that each sync changes
     */
    public void look(long nanos, long progress, boolean isWaiting) {
        waitedNanos = isWaiting && progress == seenProgress ? waitedNanos + nanos : 0;
        seenProgress = progress;
    }

    public boolean isStalled() {
        return waitedNanos >= TIMEOUT.toNanos();
    }
}
