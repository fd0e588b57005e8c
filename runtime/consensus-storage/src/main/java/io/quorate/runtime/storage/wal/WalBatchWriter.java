package io.quorate.runtime.storage.wal;

import io.quorate.api.Bytes;
import io.quorate.runtime.Invariant;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.jspecify.annotations.Nullable;

/** Encodes batches one at a time, each with checksums for its location in the log. Not thread-safe. */
public final class WalBatchWriter {

    private static final int FIRST_CAPACITY = 64 << 10;
    private static final byte[] ZEROS = new byte[WalFormat.SECTOR];

    private ByteBuffer buffer = allocate(FIRST_CAPACITY);
    private @Nullable Segment segment;
    private long batchOffset;
    private long number;
    private int records;

    private static ByteBuffer allocate(int bytes) {
        return ByteBuffer.allocateDirect(bytes).order(ByteOrder.LITTLE_ENDIAN);
    }

    /** Starts a batch that will be written at {@code offset} of a segment. */
    public void begin(Segment in, long offset, long batchNumber) {
        Invariant.check(batchNumber >= 1, "a reader takes batch %d for damaged", batchNumber);
        segment = in;
        batchOffset = offset;
        number = batchNumber;
        records = 0;
        buffer.clear().position(WalFormat.BATCH_HEADER);
    }

    public void add(int group, long lsn, Bytes payload) {
        Invariant.check(
                !payload.isEmpty(), "a reader takes record %d of group %d for damaged: it is empty", lsn, group);
        int at = buffer.position();
        int end = at + WalFormat.recordSize(payload.size());
        reserve((int) WalFormat.toSector(end));
        payload.copyTo(buffer.position(at + WalFormat.RECORD_HEADER));
        WalFormat.putRecordHeader(buffer, at, location(at), payload.size(), group, lsn);
        zeroTo(end);
        records++;
    }

    private LogLocation location(int at) {
        if (segment == null) {
            throw new IllegalStateException("no batch was begun");
        }
        return segment.location(batchOffset + at);
    }

    /** The size of header and records so far. */
    public int size() {
        return buffer.position();
    }

    /** Returns the encoded batch, padded to full sectors. The buffer is valid until the next {@link #begin}. */
    public ByteBuffer finish() {
        int body = buffer.position() - WalFormat.BATCH_HEADER;
        zeroTo((int) WalFormat.toSector(buffer.position()));
        WalFormat.putBatchHeader(buffer, 0, location(0), number, body, records);
        return buffer.flip();
    }

    private void zeroTo(int end) {
        buffer.put(ZEROS, 0, end - buffer.position());
    }

    private void reserve(int end) {
        if (end > buffer.capacity()) {
            ByteBuffer larger = allocate(Math.max(end, 2 * buffer.capacity()));
            larger.put(buffer.flip());
            buffer = larger;
        }
    }
}
