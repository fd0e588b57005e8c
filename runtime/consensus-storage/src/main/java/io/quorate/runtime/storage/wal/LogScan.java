package io.quorate.runtime.storage.wal;

import io.quorate.runtime.Invariant;
import io.quorate.runtime.storage.wal.SyncedMark.Mark;
import io.quorate.runtime.storage.wal.WalBatchReader.Found;
import io.quorate.runtime.storage.wal.WalBatchReader.Item;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads a log from its first segment, finds its end, and distinguishes a torn tail from damage. It modifies nothing.
 *
 * <p>A batch is written only after the previous batch is synced. Consider the first offset at which no complete batch
 * continues the log. Synced data is damaged if the {@link SyncedMark} covers that offset, or if a valid batch header
 * follows anywhere after it. Otherwise at most one batch was being written, no listener was notified of it, and the log
 * ends at that offset.
 */
public final class LogScan {

    private final List<Segment> segments;
    private final Mark mark;
    private final RecordSink sink;
    private int segment;
    private long at = WalFormat.FIRST_BATCH;

    /** The expected number of the next batch; 0 if it is not known yet. */
    private long expected;

    private @Nullable Segment lastBatchIn;
    private long lastBatchAt;
    private long lastBatchEnd;

    /** Receives the records of complete batches, in order. */
    interface RecordSink {
        /** May throw if the record's LSN does not continue its group's log. */
        void onRecord(Segment segment, Item item);
    }

    /**
     * The end of a log.
     *
     * @param segment the list index of the last segment in use, which may have no batch
     * @param at the offset of the next batch
     * @param nextBatch the number of the next batch
     * @param tails what follows the end of the log, in the last segment in use and each later one
     * @param lastBatchIn the segment with the last complete batch; null if there is none
     * @param lastBatchAt the offset at which that batch starts
     * @param lastBatchEnd the offset at which that batch ends
     */
    public record End(
            int segment,
            long at,
            long nextBatch,
            List<SegmentTail> tails,
            @Nullable Segment lastBatchIn,
            long lastBatchAt,
            long lastBatchEnd) {}

    /**
     * Creates a scan without reading anything.
     *
     * @param segments all segments of the log, at least one
     * @param mark how far the log is known to be synced
     */
    LogScan(List<Segment> segments, Mark mark, RecordSink sink) {
        this.segments = segments;
        this.mark = mark;
        this.sink = sink;
        this.expected = segments.get(0).number() == 1 ? 1 : 0;
    }

    /**
     * Reads the entire log.
     *
     * @throws io.quorate.api.ConsensusException with {@link io.quorate.api.ConsensusError.Corrupt} if synced data is
     *     damaged
     */
    End run() throws IOException {
        Found found = find();
        while (continues(found)) {
            found = find();
        }
        return end(found);
    }

    private Segment current() {
        return segments.get(segment);
    }

    private Found find() throws IOException {
        if (at == current().size()) {
            return new Found(0, at, List.of(), "the log goes on in no other segment", at);
        }
        return WalBatchReader.read(current(), at);
    }

    private boolean continues(Found found) throws IOException {
        if (!found.isHeader()) {
            return continuesInNextSegment();
        }
        if (expected > 0 && found.number() != expected) {
            throw current()
                    .corrupt(at, "batch " + expected + " is missing, batch " + found.number() + " is in its place");
        }
        if (!found.isComplete()) {
            return false;
        }
        for (Item item : found.items()) {
            sink.onRecord(current(), item);
        }
        Invariant.check(found.end() > at, "a batch at byte %d ends at byte %d", at, found.end());
        lastBatchIn = current();
        lastBatchAt = at;
        expected = found.number() + 1;
        lastBatchEnd = found.end();
        at = found.end();
        return true;
    }

    /**
     * Moves to the next segment if the expected batch starts there. A segment ends early when the next batch does not
     * fit into it.
     */
    private boolean continuesInNextSegment() throws IOException {
        if (lastBatchIn == null || segment + 1 == segments.size() || current().isTruncated()) {
            return false;
        }
        Segment later = segments.get(segment + 1);
        Invariant.check(
                later.number() == current().number() + 1,
                "segment %d is read after segment %d",
                later.number(),
                current().number());
        Found next = WalBatchReader.read(later, WalFormat.FIRST_BATCH);
        if (next.number() != expected) {
            return false;
        }
        segment++;
        at = WalFormat.FIRST_BATCH;
        return true;
    }

    private End end(Found found) throws IOException {
        Segment last = current();
        if (mark.covers(last.number(), at)) {
            throw last.corrupt(
                    found.damageOffset(),
                    found.problem()
                            + ", though the log was synced up to batch "
                            + mark.batch()
                            + ", which ends at "
                            + mark.end()
                            + " of segment "
                            + mark.segment());
        }
        SegmentTail[] tails = new SegmentTail[segments.size() - segment];
        for (int i = 0; i < tails.length; i++) {
            Segment later = segments.get(segment + i);
            long from = i == 0 ? at : WalFormat.FIRST_BATCH;
            // If the incomplete batch at the end of the log has a valid header, its size is known,
            // so search for later headers only after its payload.
            long headersFrom = i == 0 ? Math.max(at, found.end()) : from;
            tails[i] = SegmentTail.of(later, from, headersFrom);
            if (tails[i].header() >= 0) {
                throw last.corrupt(
                        found.damageOffset(),
                        found.problem()
                                + ", though a later batch is at "
                                + tails[i].header()
                                + " of segment "
                                + later.number());
            }
        }
        long next = Math.max(expected, mark.batch() + 1);
        return new End(segment, at, next, List.of(tails), lastBatchIn, lastBatchAt, lastBatchEnd);
    }
}
