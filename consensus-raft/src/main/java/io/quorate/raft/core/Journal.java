package io.quorate.raft.core;

import static io.quorate.runtime.Invariant.check;

import io.quorate.api.Bytes;
import io.quorate.runtime.Effects;
import io.quorate.runtime.core.DiskProgress;

/**
 * Writes this node's records, and tracks which of them are durable and whether the disk makes progress.
 *
 * <p>Invariant: log sequence numbers (LSNs) increase, and only written records become durable.
 */
final class Journal {

    private final DiskProgress progress = new DiskProgress();
    private long newestLsn;
    private long durableLsn;

    /** Writes a record, and returns its LSN. */
    long write(Bytes record, Effects<?> effects) {
        long lsn = effects.append(record);
        check(lsn > newestLsn, "record %d is written after record %d", lsn, newestLsn);
        newestLsn = lsn;
        return lsn;
    }

    void onDurable(long lsn) {
        check(lsn <= newestLsn, "record %d is durable, and %d is the newest", lsn, newestLsn);
        if (lsn > durableLsn) {
            durableLsn = lsn;
            progress.onSynced();
        }
    }

    void onTick() {
        progress.onTicks(1, durableLsn < newestLsn);
    }

    long newestLsn() {
        return newestLsn;
    }

    boolean isDurable(long lsn) {
        return lsn <= durableLsn;
    }

    /** The number of ticks for which written records have been waiting without any sync completing. */
    long stalledTicks() {
        return progress.waitedTicks();
    }

    /** How many ticks the last sync took. */
    long syncTicks() {
        return progress.lastSyncTicks();
    }
}
