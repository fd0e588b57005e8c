package io.quorate.runtime.storage.damage;

import io.quorate.api.Bytes;
import io.quorate.runtime.platform.Disk;
import io.quorate.runtime.storage.wal.Manifest;
import io.quorate.runtime.storage.wal.Segment;
import io.quorate.runtime.storage.wal.SyncedMark;
import io.quorate.runtime.storage.wal.WalBatchWriter;
import io.quorate.runtime.storage.wal.WalFormat;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Writes a repaired log into new segments, to replace a damaged log.
 *
 * <p>Invariant: the old segments are not modified, and remain the log until the manifest lists the new ones. So a crash
 * leaves either the old or the new log.
 */
public final class LogRewrite implements AutoCloseable {

    private static final int BATCH_BYTES = 1 << 20;

    private final Disk disk;
    private final Manifest old;
    private final RedundantFiles redundancy;
    private final long segmentBytes;
    private final WalBatchWriter batch = new WalBatchWriter();
    private final TreeMap<Integer, Long> firstLsns = new TreeMap<>();
    private @Nullable Segment segment;
    private long at;
    private long lastBatch;
    private boolean isBegun;
    private boolean mayBeListed;

    public LogRewrite(Disk disk, Manifest old, RedundantFiles redundancy, long segmentBytes, long lastBatch)
            throws IOException {
        this.disk = disk;
        this.old = old;
        this.redundancy = redundancy;
        this.segmentBytes = segmentBytes;
        this.lastBatch = lastBatch;
        // Remove the outline files (per-segment summaries for repair) that an earlier attempt at
        // this rewrite has left: they may describe different batches.
        redundancy.remove(name -> OutlineFiles.isUnlisted(name, old));
    }

    /** Sets the first LSN of a log. The new manifest stores it even if the log has no records. */
    public void begin(int log, long firstLsn) {
        firstLsns.put(log, firstLsn);
    }

    public void add(int log, long lsn, Bytes record) throws IOException {
        int size = WalFormat.recordSize(record.size());
        if (isBegun && (batch.size() > BATCH_BYTES || !fits((long) batch.size() + size))) {
            writeBatch();
        }
        if (!isBegun) {
            beginBatch(size);
        }
        batch.add(log, lsn, record);
        redundancy.added(log, lsn, record);
    }

    private boolean fits(long bytes) {
        return segment != null && at + WalFormat.toSector(bytes) <= segment.size();
    }

    private void beginBatch(int body) throws IOException {
        if (!fits(WalFormat.batchSize(body))) {
            long number = 1 + (segment == null ? old.lastSegment() : segment.number());
            endSegment();
            segment = Segment.create(
                    disk, old.identity().incarnation(), number, Math.max(segmentBytes, WalFormat.segmentSizeFor(body)));
            at = WalFormat.FIRST_BATCH;
        }
        batch.begin(Objects.requireNonNull(segment), at, ++lastBatch);
        isBegun = true;
    }

    private void writeBatch() throws IOException {
        Segment in = Objects.requireNonNull(segment);
        ByteBuffer bytes = batch.finish();
        long end = at + bytes.remaining();
        in.write(at, bytes);
        redundancy.synced(in, lastBatch, at, end);
        at = end;
        isBegun = false;
    }

    private void endSegment() throws IOException {
        if (segment != null) {
            segment.sync();
            segment.close();
        }
    }

    /** Switches the manifest to the new segments. The old ones are removed at the next startup. */
    public void commit() throws IOException {
        if (!isBegun) {
            beginBatch(0);
        }
        writeBatch();
        long last = Objects.requireNonNull(segment).number();
        endSegment();
        redundancy.outlines().sync();
        mayBeListed = true;
        new Manifest(old.identity(), old.lastSegment() + 1, last, firstLsns).writeTo(disk, redundancy);
        SyncedMark.replace(disk, old.identity().incarnation(), new SyncedMark.Mark(last, at, lastBatch));
    }

    @Override
    public void close() throws IOException {
        if (segment != null) {
            segment.close();
            // Remove the segments of a failed rewrite, which may have filled the disk.
            for (long number = segment.number(); !mayBeListed && number > old.lastSegment(); number--) {
                disk.remove(WalFormat.segmentName(number));
            }
        }
    }
}
