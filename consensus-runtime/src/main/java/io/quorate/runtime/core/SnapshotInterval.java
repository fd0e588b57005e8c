package io.quorate.runtime.core;

import io.quorate.api.SnapshotInfo;

/**
 * The number of positions between two snapshots. A stream holds the whole state, so a large one
 * gets a longer interval: the configured one, and that again for each 256 MiB. It is limited,
 * because a core keeps a little memory for each position. A checkpoint counts as small.
 */
public final class SnapshotInterval {

    private static final long STEP_BYTES = 256 << 20;
    private static final int FACTOR_MAX = 4;

    private final long configured;
    private long factor = 1;

    /** Begins with the configured number of positions. */
    public SnapshotInterval(long configured) {
        this.configured = configured;
    }

    /** Adapts to the newest snapshot. */
    public void follow(SnapshotInfo snapshot) {
        factor = Math.min(FACTOR_MAX, 1 + snapshot.size() / STEP_BYTES);
    }

    /** Whether the next snapshot is due after so many positions. */
    public boolean isOver(long positions) {
        return positions / factor >= configured;
    }
}
