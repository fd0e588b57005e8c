package io.quorate.runtime.host.snapshot;

import java.util.concurrent.TimeUnit;

/**
 * Decides when the log has grown enough for a snapshot. The threshold is four times the bytes that the last snapshot
 * wrote, clamped to between 64 MiB and 512 MiB, but never less than the bytes that it wrote. So under load, snapshots
 * write less than the log does. When writes pause, a quarter of the threshold is enough, because a snapshot then delays
 * no client.
 */
final class SnapshotSchedule {

    private static final long LOG_BYTES_MIN = 64 << 20;
    private static final long LARGE_LOG_BYTES = 512 << 20;

    /**
     * How long the log must stay unchanged before writes count as paused. During a pause, less log growth suffices to
     * make a snapshot due. After a shorter time, clients would be likely to resume writing just as all nodes take
     * snapshots.
     */
    private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(10);

    private long countedFrom;
    private long logBytes;
    private long bytesAtTick;
    private long grownNanos;
    private boolean paused;

    /** Records the total size of all log records written so far. */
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

    /** Measures the log's growth from its current size on. */
    void restart() {
        countedFrom = logBytes;
    }

    long grownBytes() {
        return logBytes - countedFrom;
    }

    boolean isDue(long lastSnapshotBytes) {
        long limit =
                Math.max(Math.max(LOG_BYTES_MIN, lastSnapshotBytes), Math.min(LARGE_LOG_BYTES, 4 * lastSnapshotBytes));
        return grownBytes() > (paused ? limit / 4 : limit);
    }
}
