package io.quorate.runtime.core;

import io.quorate.api.SnapshotInfo;

/**
 * The number of positions between two snapshots. A streamed snapshot writes the entire state, so the interval grows by
 * the configured value for each 256 MiB of state. The growth is capped, because a core keeps some memory for each
 * position. A checkpoint does not extend the interval.
 */
public final class SnapshotInterval {

    private static final long STEP_BYTES = 256 << 20;
    private static final int FACTOR_MAX = 4;

    private final long configured;
    private long factor = 1;

    /** Starts with the configured number of positions as the interval. */
    public SnapshotInterval(long configured) {
        this.configured = configured;
    }

    /** Adapts the interval to the size of the newest snapshot. */
    public void follow(SnapshotInfo snapshot) {
        factor = Math.min(FACTOR_MAX, 1 + snapshot.size() / STEP_BYTES);
    }

    /** Whether a snapshot is due when {@code positions} positions have passed since the last one. */
    public boolean isOver(long positions) {
        return positions / factor >= configured;
    }
}
