package io.quorate.runtime.core;

import java.time.Duration;

/**
 * Measures for how long records have waited while no sync has ended. A disk that is merely slow ends one now and then,
 * however much waits. Time is counted in ticks, which a paused process misses. For one thread. Internal.
 *
 * @hidden
 */
public final class DiskProgress {

    /** After this wait a disk has stalled: its node has a concern, and a leader hands over. */
    public static final Duration STALL_TIMEOUT = Duration.ofSeconds(5);

    private long waitedTicks;
    private long lastSyncTicks;

    /** {@link #STALL_TIMEOUT} in ticks of this length. */
    public static long stallTicks(Duration tick) {
        return Math.max(1, STALL_TIMEOUT.dividedBy(tick));
    }

    /** @param isWaiting whether any record is not durable yet */
    public void onTicks(long count, boolean isWaiting) {
        waitedTicks = isWaiting ? waitedTicks + count : 0;
    }

    /** Called when further records have become durable. */
    public void onSynced() {
        lastSyncTicks = waitedTicks;
        waitedTicks = 0;
    }

    public long waitedTicks() {
        return waitedTicks;
    }

    /** How long the last sync took. */
    public long lastSyncTicks() {
        return lastSyncTicks;
    }
}
