package io.quorate.runtime.storage;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Frees the oldest segment of a shared log by copying the records that are still needed to the
 * log's end. The copies keep their LSNs, so the groups do not notice the move, and their logs need
 * not even be open. Runs on the {@link WalLanes#files} executor.
 *
 * <p>The oldest segment is emptied if few of its records are still needed, or if less than half of
 * the whole log is still needed. So on average, relocation copies no more bytes than it discards,
 * and thus no more than the groups themselves write.
 */
final class Relocation {
    private static final Logger LOG = LoggerFactory.getLogger(Relocation.class);

    /**
     * A segment is cheap to empty if the records that are still needed fill at most 1/CHEAP_DIVISOR
     * of it.
     */
    private static final int CHEAP_DIVISOR = 8;

    /**
     * A {@link #step} stops once it has copied this many bytes of records. New appends of the
     * groups queue behind these copies.
     */
    private static final long STEP_BYTES = 1 << 20;

    private final SegmentFiles files;
    private final CommitLane lane;

    /**
     * The group's log to which the record that the current {@link #step} copied last belongs; null
     * if no step is running.
     */
    private volatile @Nullable GroupLog awaited;

    private long damagedSegment;

    /**
     * A record that was written before the configured segment size was reduced, and is too large
     * for a new segment.
     */
    private record Oversized(GroupLog log, long lsn) {
        boolean isNeeded() {
            return lsn >= log.firstLsn();
        }
    }

    /**
     * A record of the oldest segment that is too large to be copied; null if there is none. While
     * it is needed, that segment cannot be freed, so nothing is copied.
     */
    private @Nullable Oversized oversized;

    Relocation(SegmentFiles files, CommitLane lane) {
        this.files = files;
        this.lane = lane;
    }

    /**
     * Whether the records that the last {@link #step} copied have become durable, so that the next
     * step is due. May be called on any thread.
     */
    boolean hasFinishedStep() {
        GroupLog last = awaited;
        return last != null && !last.hasPendingCopies();
    }

    /**
     * Copies the next records of the oldest segment to the log's end, if that is due.
     *
     * @return whether the copies are durable already. The caller must then schedule the next step
     *     itself, because no later commit of the log will signal that it is due
     */
    boolean step(List<GroupLog> logs) {
        if (awaited != null && !hasFinishedStep()) {
            return false;
        }
        awaited = null;
        if (oversized != null && oversized.isNeeded()) {
            return false;
        }
        oversized = null;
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
            LOG.warn(
                    "segment {} of the log stays until a restart repairs it: {}",
                    damagedSegment,
                    e.getMessage());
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
        long segmentBytes = files.segmentBytes();
        return neededInOldest <= segmentBytes / CHEAP_DIVISOR
                || (range.active() - range.first() - 1) * segmentBytes > 2 * needed;
    }

    private void copyFrom(long segment, List<GroupLog> logs) {
        long bytes = 0;
        for (GroupLog log : logs) {
            for (RecordIndex.Extent extent : log.extentsIn(segment)) {
                for (long lsn = extent.firstLsn();
                        lsn < extent.endLsn() && bytes < STEP_BYTES && oversized == null;
                        lsn++) {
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
        if (record.size() > WalFormat.recordBytesMax(files.segmentBytes())) {
            oversized = new Oversized(log, lsn);
            LOG.warn(
                    "the log cannot free old segments, since a record of {} bytes does not fit into a new one, and may grow until the disk is full; a snapshot does not release the record while it is among the kept entries; restart the node with the earlier value of storage.wal.{}",
                    record.size(),
                    WalStorageProvider.SEGMENT_BYTES);
            return 0;
        }
        lane.copy(log, lsn, record);
        awaited = log;
        return WalFormat.recordSize(record.size());
    }
}
