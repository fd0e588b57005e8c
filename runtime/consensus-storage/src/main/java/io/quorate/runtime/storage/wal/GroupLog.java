package io.quorate.runtime.storage.wal;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.runtime.Invariant;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * The in-memory state of one group's log: its LSN range, its index and its unsynced records. It exists as long as the
 * storage is open. Thread-safe.
 *
 * <p>Invariant: {@code firstLsn <= durableLsn + 1 <= lastLsn + 1}. The index ends with the newest durable record, and
 * later records are held in memory.
 */
public final class GroupLog {

    private final int group;
    private final RecordIndex index = new RecordIndex();

    /** Records that are not durable, the oldest at LSN {@code durableLsn + 1}. */
    private final List<Bytes> pending = new ArrayList<>();

    private long firstLsn;
    private long lastLsn;
    private long durableLsn;

    /** The newest record that was added to a batch. Used only by the thread that writes batches. */
    private long batchedLsn;

    /** The number of the newest segment that holds any record of this log, including relocated and released records. */
    private long newestSegment;

    /** The number of records that {@link Relocation} has queued for copying, and whose copies are not durable yet. */
    private int pendingCopies;

    /**
     * Creates an empty log.
     *
     * @param firstLsn the lowest LSN that is still needed; records below it are released
     */
    GroupLog(int group, long firstLsn) {
        Invariant.check(firstLsn >= 1, "the log of group %d begins with LSN %d", group, firstLsn);
        this.group = group;
        this.firstLsn = firstLsn;
        this.lastLsn = firstLsn - 1;
        this.durableLsn = firstLsn - 1;
        this.batchedLsn = firstLsn - 1;
    }

    public int group() {
        return group;
    }

    public synchronized long firstLsn() {
        return firstLsn;
    }

    public synchronized long lastLsn() {
        return lastLsn;
    }

    public synchronized long durableLsn() {
        return durableLsn;
    }

    /** Indexes a record that recovery found on disk. */
    synchronized void recovered(Segment segment, WalBatchReader.Item item) {
        long lsn = item.lsn();
        boolean continues = index.isEmpty() ? lsn >= 1 && lsn <= firstLsn : lsn == index.lastLsn() + 1;
        if (!continues) {
            throw segment.corrupt(
                    item.offset(),
                    "LSN "
                            + lsn
                            + " of group "
                            + group
                            + " is where "
                            + (index.isEmpty() ? firstLsn : index.lastLsn() + 1)
                            + " should be");
        }
        index.add(lsn, segment, item.offset(), item.length());
        if (lsn > lastLsn) {
            lastLsn = lsn;
            durableLsn = lsn;
            batchedLsn = lsn;
        }
    }

    /**
     * As {@link #recovered}, for a shared log, in which LSNs may be out of order because {@link Relocation} copies old
     * records to the end of the log.
     */
    synchronized void recoveredInAnyOrder(Segment segment, WalBatchReader.Item item) {
        newestSegment = segment.number();
        if (item.lsn() >= firstLsn) {
            index.place(item.lsn(), segment, item.offset(), item.length());
            lastLsn = Math.max(lastLsn, item.lsn());
            durableLsn = lastLsn;
            batchedLsn = lastLsn;
        }
    }

    /**
     * The first LSN of a gap among the records that {@link #recoveredInAnyOrder} has received; 0 if there is no gap.
     */
    synchronized long gapAt() {
        long missing = index.firstMissing(firstLsn);
        return missing <= lastLsn ? missing : 0;
    }

    /** The last LSN found on disk, if later records are known to be missing; otherwise 0. */
    synchronized long endsEarlyAt() {
        return !index.isEmpty() && index.lastLsn() < lastLsn ? index.lastLsn() : 0;
    }

    /** Ends recovery: drops the released records from the index, although they are still on disk. */
    synchronized void recoveryDone() {
        index.dropBelow(firstLsn);
        check();
    }

    /**
     * Checks, after each change, that the LSN counters agree with the index and the pending records. If they did not,
     * the log could acknowledge records that are not durable.
     */
    private void check() {
        Invariant.check(
                lastLsn - durableLsn == pending.size(),
                "%d records wait, after record %d and up to record %d",
                pending.size(),
                durableLsn,
                lastLsn);
        Invariant.check(
                index.isEmpty() ? firstLsn == durableLsn + 1 : index.lastLsn() == durableLsn,
                "group %d is durable up to record %d, and its index does not end there",
                group,
                durableLsn);
        Invariant.check(
                index.isEmpty() || index.firstLsn() <= firstLsn,
                "group %d begins with record %d, and its index begins later",
                group,
                firstLsn);
    }

    /**
     * Appends records in memory.
     *
     * @return the LSN of the first record
     */
    synchronized long append(List<Bytes> records) {
        long first = lastLsn + 1;
        pending.addAll(records);
        lastLsn += records.size();
        check();
        return first;
    }

    /**
     * Checks that records enter write batches in LSN order without gaps. Recovery would treat a gap as damage.
     *
     * @param lsn the record that is being added to a batch
     */
    void batched(long lsn) {
        Invariant.check(
                lsn == batchedLsn + 1, "record %d of group %d is written after record %d", lsn, group, batchedLsn);
        batchedLsn = lsn;
    }

    /**
     * Marks {@code count} consecutive records as durable, and indexes them.
     *
     * @param lsn the first of these records, which must be the oldest unsynced one
     * @param offset the offset of that record in the segment
     * @return the offset after the last record
     */
    synchronized long durable(long lsn, int count, Segment segment, long offset) {
        Invariant.check(lsn == durableLsn + 1, "record %d is synced, after record %d", lsn, durableLsn);
        long at = offset;
        for (int i = 0; i < count; i++) {
            int length = pending.get(i).size();
            index.add(lsn + i, segment, at, length);
            at += WalFormat.recordSize(length);
        }
        pending.subList(0, count).clear();
        durableLsn += count;
        newestSegment = segment.number();
        check();
        return at;
    }

    /** Called when {@link Relocation} has queued a copy of a record, to be written at the end of the log. */
    synchronized void copyQueued() {
        pendingCopies++;
    }

    /**
     * Called when a record's relocated copy is durable: points the record's index entry to the copy, unless the record
     * was released meanwhile.
     */
    synchronized void copied(long lsn, Segment segment, long offset, int length) {
        pendingCopies--;
        newestSegment = segment.number();
        if (lsn >= firstLsn) {
            index.place(lsn, segment, offset, length);
        }
        check();
    }

    synchronized boolean hasPendingCopies() {
        return pendingCopies > 0;
    }

    /** Whether all records of this log, including queued ones, are in segments before {@code first}. */
    synchronized boolean endsBefore(long first) {
        return newestSegment < first && pendingCopies == 0 && pending.isEmpty();
    }

    /** The space taken by the durable records that are not released. */
    public synchronized long bytes() {
        return index.bytes();
    }

    synchronized List<RecordIndex.Extent> extentsIn(long segment) {
        return index.extentsIn(segment);
    }

    /** The location of a durable record. */
    public synchronized RecordIndex.Entry location(long lsn) {
        checkPresent(lsn);
        return index.get(lsn);
    }

    public Bytes read(long lsn) {
        RecordIndex.Entry entry;
        synchronized (this) {
            checkPresent(lsn);
            if (lsn > durableLsn) {
                return pending.get((int) (lsn - durableLsn - 1));
            }
            entry = index.get(lsn);
        }
        try {
            return WalBatchReader.payload(entry, group, lsn);
        } catch (IOException e) {
            synchronized (this) {
                // During the read, the record's segment may have been deleted, because the record
                // was released or moved to a newer segment.
                checkPresent(lsn);
                if (!index.get(lsn).equals(entry)) {
                    return read(lsn);
                }
            }
            throw new ConsensusException(
                    new ConsensusError.StorageFailed("record " + lsn + " of group " + group + " cannot be read: " + e),
                    e);
        }
    }

    private void checkPresent(long lsn) {
        if (lsn < firstLsn || lsn > lastLsn) {
            throw new IllegalArgumentException("no record " + lsn + " between " + firstLsn + " and " + lastLsn);
        }
    }

    /**
     * Releases all records below {@code lsn}.
     *
     * @return whether this group now needs fewer segments
     */
    public synchronized boolean release(long lsn) {
        if (lsn > durableLsn + 1) {
            throw new IllegalArgumentException("cannot release up to " + lsn + ": durable is " + durableLsn);
        }
        if (lsn <= firstLsn) {
            return false;
        }
        firstLsn = lsn;
        boolean dropped = index.dropBelow(lsn);
        check();
        return dropped;
    }

    /** The number of the oldest segment that this group needs. */
    synchronized long oldestSegment() {
        return index.oldestSegment();
    }
}
