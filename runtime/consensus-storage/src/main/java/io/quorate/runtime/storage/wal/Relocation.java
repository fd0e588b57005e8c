package io.quorate.runtime.storage.wal;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Frees the oldest segment of a shared log by copying the records that are still needed to the log's end. The copies
 * keep their LSNs, so the groups do not notice the move, and their logs need not even be open. Runs on the
 * {@link WalLanes#files} executor.
 *
 * <p>The oldest segment is emptied if few of its records are still needed, or if less than half of the whole log is
 * still needed. So on average, relocation copies no more bytes than it discards, and thus no more than the groups
 * themselves write.
 */
final class Relocation {
    private static final Logger LOG = LoggerFactory.getLogger(Relocation.class);

    /** A segment is cheap to empty if the records that are still needed fill at most 1/CHEAP_DIVISOR of it. */
    private static final int CHEAP_DIVISOR = 8;

    /**
     * A {@link #step} stops once it has copied this many bytes of records. New appends of the groups queue behind these
     * copies.
     */
    private static final long STEP_BYTES = 1 << 20;

    private final SegmentFiles files;
    private final CommitLane lane;

    /**
     * The group's log to which the record that the current {@link #step} copied last belongs; null if no step is
     * running.
     */
    private volatile @Nullable GroupLog awaited;

    private long damagedSegment;

    Relocation(SegmentFiles files, CommitLane lane) {
        this.files = files;
        this.lane = lane;
    }

    /**
     * Whether the records that the last {@link #step} copied have become durable, so that the next step is due. May be
     * called on any thread.
     */
    boolean hasFinishedStep() {
        GroupLog last = awaited;
        return last != null && !last.hasPendingCopies();
    }

    /**
     * Copies the next records of the oldest segment to the log's end, if that is due.
     *
     * @return whether the copies are durable already. The caller must then schedule the next step itself, because no
     *     later commit of the log will signal that it is due
     */
    boolean step(List<GroupLog> logs) {
        if (awaited != null && !hasFinishedStep()) {
            return false;
        }
        awaited = null;
        SegmentFiles.Range range = files.range();
        if (range.first() == range.active()
                || range.first() == damagedSegment
                || files.lacksSpace()
                || !isWorthEmptying(range, logs)) {
            return false;
        }
        try {
            copyFrom(range.first(), logs);
        } catch (ConsensusException e) {
            damagedSegment = range.first();
            LOG.warn("segment {} of the log stays until a restart repairs it: {}", damagedSegment, e.getMessage());
        }
        return hasFinishedStep();
    }

    private boolean isWorthEmptying(SegmentFiles.Range range, List<GroupLog> logs) {
        long needed = 0;
        long neededInOldest = 0;
        for (GroupLog log : logs) {
            needed += log.bytes();
            for (RecordIndex.Extent extent : log.extentsIn(range.first())) {
                neededInOldest += extent.bytes();
            }
        }
        return neededInOldest <= files.segmentBytes() / CHEAP_DIVISOR
                || files.bytes(range.first() + 1, range.active() - 1) > 2 * needed;
    }

    private void copyFrom(long segment, List<GroupLog> logs) {
        long bytes = 0;
        for (GroupLog log : logs) {
            for (RecordIndex.Extent extent : log.extentsIn(segment)) {
                for (long lsn = extent.firstLsn(); lsn < extent.endLsn() && bytes < STEP_BYTES; lsn++) {
                    bytes += copy(log, lsn);
                }
            }
        }
    }

    private int copy(GroupLog log, long lsn) {
        Bytes record;
        try {
            record = log.read(lsn);
        } catch (IllegalArgumentException releasedMeanwhile) {
            return 0;
        }
        lane.copy(log, lsn, record);
        awaited = log;
        return WalFormat.recordSize(record.size());
    }
}
