package io.quorate.runtime.storage;

import io.quorate.api.Bytes;
import io.quorate.runtime.Invariant;
import io.quorate.runtime.storage.SyncedMark.Mark;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** Writes batches at the end of the log. Used by one thread at a time. */
final class LogWriter {

    private final SegmentFiles files;
    private final SyncedMark mark;
    private final Redundancy redundancy;
    private final WalBatchWriter batch = new WalBatchWriter();
    private @Nullable Segment active;
    private long at;
    private long number;

    /**
     * A writer that continues at the end of a log.
     *
     * @param active the segment to write to, null to begin with a new one
     * @param at the offset of the next batch
     * @param number its number
     */
    LogWriter(SegmentFiles files, SyncedMark mark, @Nullable Segment active, long at, long number) {
        this.files = files;
        this.mark = mark;
        this.redundancy = files.redundancy();
        this.active = active;
        this.at = at;
        this.number = number;
    }

    /**
     * Begins a batch for a first record of this size, in the next segment if it does not fit.
     *
     * @return false if the disk has no room for the next segment; then nothing has changed
     */
    boolean begin(int firstPayload) throws IOException {
        if (active == null || !fits(WalFormat.recordSize(firstPayload))) {
            // No copy of the mark may be older than a segment that is removed.
            mark.settle(redundancy.reach(active == null ? 1 : active.number() + 1, false));
            mark.settle();
            Segment next = files.next();
            if (next == null) {
                return false;
            }
            active = next;
            at = WalFormat.FIRST_BATCH;
            Invariant.check(
                    fits(WalFormat.recordSize(firstPayload)),
                    "a record of %d bytes does not fit into segment %d",
                    firstPayload,
                    active.number());
        }
        batch.begin(segment(), at, number);
        return true;
    }

    /** Whether a batch with records of this size together can be added to the segment. */
    boolean fits(long body) {
        return active != null && at + WalFormat.batchSize(body) <= active.size();
    }

    /** Adds a record to the batch, which fits. */
    void add(GroupLog log, long lsn, Bytes payload) {
        batch.add(log.group(), lsn, payload);
        redundancy.added(log.group(), lsn, payload);
    }

    /** The segment of the present batch, or of the last one until the next is begun. */
    Segment segment() {
        if (active == null) {
            throw new IllegalStateException("no batch was begun");
        }
        return active;
    }

    long batchOffset() {
        return at;
    }

    /**
     * Makes the batch durable, and says so in the mark.
     *
     * @return where its last record ends
     */
    long commit() throws IOException {
        Mark synced = mark.mark();
        Invariant.check(
                number == synced.batch() + 1, "batch %d follows batch %d", number, synced.batch());
        Invariant.check(
                !synced.covers(segment().number(), at),
                "batch %d is to be written at byte %d, over a synced one",
                number,
                at);
        long end = at + batch.size();
        ByteBuffer bytes = batch.finish();
        int size = bytes.remaining();
        Invariant.check(
                at % WalFormat.SECTOR == 0 && size % WalFormat.SECTOR == 0,
                "a batch of %d bytes at byte %d shares a sector with another",
                size,
                at);
        segment().write(at, bytes);
        segment().sync();
        redundancy.synced(segment(), number, at, at + size);
        at += size;
        mark.advance(new Mark(segment().number(), at, number));
        number++;
        return end;
    }

    /** Makes the mark durable, twice. */
    void close() throws IOException {
        mark.settle(redundancy.reach(active == null ? 1 : active.number(), true));
        mark.settleBoth();
    }
}
