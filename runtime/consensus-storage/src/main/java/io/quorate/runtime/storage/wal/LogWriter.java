package io.quorate.runtime.storage.wal;

import io.quorate.api.Bytes;
import io.quorate.runtime.Invariant;
import io.quorate.runtime.storage.wal.SyncedMark.Mark;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** Writes batches at the end of the log. Used by one thread at a time. */
public final class LogWriter {

    private final SegmentFiles files;
    private final SyncedMark mark;
    private final Redundancy redundancy;
    private final WalBatchWriter batch = new WalBatchWriter();
    private @Nullable Segment active;
    private long at;
    private long number;

    /**
     * Creates a writer that appends to an existing log.
     *
     * @param active the segment to write to; null to start a new one
     * @param at the offset of the next batch
     * @param number the number of the next batch
     */
    public LogWriter(SegmentFiles files, SyncedMark mark, @Nullable Segment active, long at, long number) {
        this.files = files;
        this.mark = mark;
        this.redundancy = files.redundancy();
        this.active = active;
        this.at = at;
        this.number = number;
    }

    /**
     * Starts a batch whose first record has this payload size, in the next segment if the record does not fit into the
     * current one.
     *
     * @return false if the disk is too full for the next segment; then nothing has changed
     */
    boolean begin(int firstPayload) throws IOException {
        int body = WalFormat.recordSize(firstPayload);
        if (!fits(body)) {
            long bytesMin = WalFormat.segmentSizeFor(body);
            // Recovery takes an empty segment for the end of the log, so none may be skipped.
            Segment next = active != null && at == WalFormat.FIRST_BATCH
                    ? files.enlargeActive(bytesMin)
                    : nextSegment(bytesMin);
            if (next == null) {
                return false;
            }
            active = next;
            at = WalFormat.FIRST_BATCH;
            Invariant.check(
                    fits(body), "a record of %d bytes does not fit into segment %d", firstPayload, active.number());
        }
        batch.begin(segment(), at, number);
        return true;
    }

    private @Nullable Segment nextSegment(long bytesMin) throws IOException {
        // Sync the SyncedMark before switching segments: older segments may be removed afterwards,
        // and neither of the mark's two copies may lag behind the contents of a removed segment.
        mark.sync(redundancy.upperBound(active == null ? 1 : active.number() + 1, false));
        mark.sync();
        return files.next(bytesMin);
    }

    /** Whether a batch whose records total {@code body} bytes fits into the current segment. */
    boolean fits(long body) {
        return active != null && at + WalFormat.batchSize(body) <= active.size();
    }

    /** Adds a record to the batch. The caller has checked that it {@link #fits}. */
    void add(GroupLog log, long lsn, Bytes payload) {
        batch.add(log.group(), lsn, payload);
        redundancy.added(log.group(), lsn, payload);
    }

    /** The segment of the batch that was started last. */
    Segment segment() {
        if (active == null) {
            throw new IllegalStateException("no batch was begun");
        }
        return active;
    }

    /** The number of the last batch that was committed. */
    long lastBatch() {
        return number - 1;
    }

    long batchOffset() {
        return at;
    }

    /**
     * Writes and syncs the batch, and then advances the {@link SyncedMark}.
     *
     * @return the offset after the batch's last record
     */
    long commit() throws IOException {
        Mark synced = mark.mark();
        Invariant.check(number == synced.batch() + 1, "batch %d follows batch %d", number, synced.batch());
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
        files.activeHasLeft(segment().size() - at);
        mark.advance(new Mark(segment().number(), at, number));
        number++;
        return end;
    }

    /** Records a clean shutdown in both copies of the {@link SyncedMark}, durably. */
    void close() throws IOException {
        mark.sync(redundancy.upperBound(active == null ? 1 : active.number(), true));
        mark.syncBothCopies();
    }
}
