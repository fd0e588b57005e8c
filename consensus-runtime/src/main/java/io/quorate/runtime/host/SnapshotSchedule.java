package io.quorate.runtime.host;

import java.util.concurrent.TimeUnit;

/**
 * Decides when the size of the log calls for a snapshot: after 64 MiB of records, or after four
 * times the bytes that the last snapshot wrote. Above 512 MiB, as many bytes are enough, which
 * saves disk space. So snapshots write less than the log does. A quarter is enough once writes
 * pause, when a snapshot delays nobody.
 */
final class SnapshotSchedule {

    private static final long LOG_BYTES_MIN = 64 << 20;
    private static final long LARGE_LOG_BYTES = 512 << 20;

    /**
     * After a shorter one, the next client is likely to arrive just as all nodes take snapshots.
     */
    private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(10);

    private long countedFrom;
    private long logBytes;
    private long bytesAtTick;
    private long grownNanos;
    private boolean paused;

    /** Takes the size of all records so far. */
    void logIs(long bytes) {
        paused &= bytes == logBytes;
        logBytes = bytes;
    }

    void onTick(long nowNanos) {
        if (bytesAtTick != logBytes) {
            bytesAtTick = logBytes;
            grownNanos = nowNanos;
        }
        paused = nowNanos - grownNanos >= PAUSE_NANOS;
    }

    /** The records so far no longer count. */
    void restart() {
        countedFrom = logBytes;
    }

    boolean isDue(long lastSnapshotBytes) {
        long limit =
                Math.max(
                        Math.max(LOG_BYTES_MIN, lastSnapshotBytes),
                        Math.min(LARGE_LOG_BYTES, 4 * lastSnapshotBytes));
        return logBytes - countedFrom > (paused ? limit / 4 : limit);
    }
}
