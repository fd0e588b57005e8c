package io.quorate.runtime.storage.damage;

import io.quorate.api.Bytes;
import io.quorate.runtime.storage.wal.LogLocation;
import io.quorate.runtime.storage.wal.WalBatchReader;
import io.quorate.runtime.storage.wal.WalFormat;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.UUID;

/**
 * The format of an outline file, little-endian: one entry for each synced batch of the segment, in any order, possibly
 * with garbage between entries.
 *
 * <pre>
 * entry                              record
 *   0  magic               int         0  group               int
 *   4  checksum            int         4  length in the log   int
 *   8  size of the entry   int         8  LSN                 long
 *  12  offset of the batch int        16  size of the outline int
 *  16  end of the batch    int        20  outline
 *  20  number of the batch long
 *  28  records
 * </pre>
 *
 * <p>The checksum is a CRC32C of the batch's {@link LogLocation}, followed by the entry from byte 8 on.
 */
public final class OutlineFormat {

    private static final int MAGIC = 0x314c_4f51;
    private static final int CHECKSUM_AT = 4;
    private static final int SIZE_AT = 8;
    private static final int OFFSET_AT = 12;
    private static final int END_AT = 16;
    private static final int NUMBER_AT = 20;
    private static final int ENTRY_HEADER = 28;
    private static final int RECORD_LENGTH_AT = 4;
    private static final int RECORD_OUTLINE_SIZE_AT = 16;
    private static final int RECORD_HEADER = 20;

    private OutlineFormat() {}

    /**
     * A record's location in its segment, and its outline (the record without its commands), which is empty if the
     * record has none.
     */
    public record Outlined(WalBatchReader.Item item, Bytes outline) {}

    /** The entry of an outline file that describes one synced batch of log records. */
    public record Batch(long number, long at, long end, Bytes body) {

        /** Whether the outlines fill the body, and their records fit into the batch. */
        private boolean isWellFormed() {
            ByteBuffer in = body.asByteBuffer().order(ByteOrder.LITTLE_ENDIAN);
            long recordBytes = 0;
            while (in.remaining() >= RECORD_HEADER) {
                int length = in.getInt(in.position() + RECORD_LENGTH_AT);
                int outline = in.getInt(in.position() + RECORD_OUTLINE_SIZE_AT);
                if (length < 1
                        || length > WalFormat.RECORD_BYTES_MAX
                        || outline < 0
                        || outline > in.remaining() - RECORD_HEADER) {
                    return false;
                }
                recordBytes += WalFormat.recordSize(length);
                in.position(in.position() + RECORD_HEADER + outline);
            }
            return !in.hasRemaining()
                    && at >= WalFormat.FIRST_BATCH
                    && at % WalFormat.SECTOR == 0
                    && end == at + WalFormat.batchSize(recordBytes);
        }

        public List<Outlined> records() {
            ByteBuffer in = body.asByteBuffer().order(ByteOrder.LITTLE_ENDIAN);
            List<Outlined> records = new ArrayList<>();
            long offset = at + WalFormat.BATCH_HEADER;
            while (in.hasRemaining()) {
                int group = in.getInt();
                int length = in.getInt();
                long lsn = in.getLong();
                byte[] outline = new byte[in.getInt()];
                in.get(outline);
                records.add(new Outlined(new WalBatchReader.Item(group, lsn, offset, length), Bytes.wrap(outline)));
                offset += WalFormat.recordSize(length);
            }
            return records;
        }
    }

    /** The intact entries of an outline file, keyed by their batch's offset in the log segment. */
    public static NavigableMap<Long, Batch> read(byte[] file, UUID incarnation, long segment) {
        ByteBuffer in = ByteBuffer.wrap(file).order(ByteOrder.LITTLE_ENDIAN);
        NavigableMap<Long, Batch> batches = new TreeMap<>();
        int at = 0;
        while (at + ENTRY_HEADER <= file.length) {
            int size = in.getInt(at + SIZE_AT);
            long offset = in.getInt(at + OFFSET_AT);
            boolean isEntry = in.getInt(at) == MAGIC
                    && size >= ENTRY_HEADER
                    && size <= file.length - at
                    && in.getInt(at + CHECKSUM_AT)
                            == checksum(in, at, size, new LogLocation(incarnation, segment, offset));
            if (isEntry) {
                Bytes body = Bytes.wrap(file, at + ENTRY_HEADER, size - ENTRY_HEADER);
                Batch batch = new Batch(in.getLong(at + NUMBER_AT), offset, in.getInt(at + END_AT), body);
                if (batch.isWellFormed()) {
                    batches.put(offset, batch);
                }
            }
            at += isEntry ? size : 1;
        }
        return batches;
    }

    private static int checksum(ByteBuffer bytes, int at, int size, LogLocation location) {
        return location.checksum(bytes, at + SIZE_AT, at + size);
    }

    /** Encodes the entries of an outline file one at a time, reusing its buffer. Not thread-safe. */
    public static final class Writer {

        private ByteBuffer buffer = WalFormat.allocate(WalFormat.SECTOR).position(ENTRY_HEADER);

        public void add(int group, long lsn, int length, Bytes outline) {
            int size = RECORD_HEADER + outline.size();
            if (buffer.remaining() < size) {
                buffer = WalFormat.allocate(2 * buffer.capacity() + size).put(buffer.flip());
            }
            outline.copyTo(buffer.putInt(group).putInt(length).putLong(lsn).putInt(outline.size()));
        }

        /**
         * Returns the outline file's entry for the records added since the last call. The buffer is valid until the
         * next {@link #add}.
         */
        public ByteBuffer finish(LogLocation location, long number, long end) {
            int size = buffer.position();
            buffer.putInt(0, MAGIC).putInt(SIZE_AT, size).putInt(OFFSET_AT, (int) location.offset());
            buffer.putInt(END_AT, (int) end).putLong(NUMBER_AT, number);
            buffer.putInt(CHECKSUM_AT, checksum(buffer, 0, size, location));
            return buffer.position(ENTRY_HEADER).slice(0, size);
        }
    }
}
