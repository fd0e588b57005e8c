package io.quorate.runtime.storage.wal;

import io.quorate.runtime.support.Checksums;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.UUID;

/**
 * The on-disk format of the log, version 1. Numbers are little-endian, checksums are CRC32C.
 *
 * <p>A segment is a file of fixed size. Initially it contains zeros, or the stale content of a reused segment. Its
 * first sector is its header. Batches follow, each starting at a sector boundary: a header, the records, and zeros up
 * to the next boundary. If there is no valid header where the next batch would start, nothing has been written there
 * yet.
 *
 * <pre>
 * segment header (one sector)          batch header          record
 *   0  magic            long             0  magic     int      0  checksum  int
 *   8  version          int              4  checksum  int      4  length    int
 *  12  zero             int              8  number    long     8  group     int
 *  16  incarnation      2 longs         16  body size int     12  zero      int
 *  32  segment number   long            20  records   int     16  LSN       long
 *  40  segment size     long                                  24  payload, zeros up to 8
 * 508  checksum         int
 * </pre>
 *
 * <p>The checksums of batch headers and records are seeded with their {@link LogLocation}, so that data is valid only
 * where it was written.
 *
 * <p>No other class knows these offsets: to change the format, change this class.
 */
public final class WalFormat {

    /**
     * The maximum size of a record: a command of 32 MiB, and what is added to it. It depends on no setting, so every
     * node can store what any other node has stored.
     */
    public static final int RECORD_BYTES_MAX = 33 << 20;

    public static final int VERSION = 1;

    /** The unit that a disk writes atomically. Synced and unsynced bytes never share a sector. */
    public static final int SECTOR = 512;

    /** The offset of the first batch in a segment. */
    public static final int FIRST_BATCH = SECTOR;

    public static final int BATCH_HEADER = 24;
    public static final int RECORD_HEADER = 24;

    private static final long SEGMENT_MAGIC = 0x004c_4157_524f_5551L;
    private static final int SEGMENT_VERSION_AT = 8;
    private static final int SEGMENT_INCARNATION_AT = 16;
    private static final int SEGMENT_NUMBER_AT = 32;
    private static final int SEGMENT_SIZE_AT = 40;
    private static final int SEAL_AT = SECTOR - Integer.BYTES;

    private static final int BATCH_MAGIC = 0x4842_5751;
    private static final int BATCH_CHECKSUM_AT = 4;
    private static final int BATCH_NUMBER_AT = 8;
    private static final int BATCH_BODY_AT = 16;
    private static final int BATCH_RECORDS_AT = 20;

    private static final int RECORD_CHECKSUM_AT = 0;
    private static final int RECORD_LENGTH_AT = 4;
    private static final int RECORD_GROUP_AT = 8;
    private static final int RECORD_ZERO_AT = 12;
    private static final int RECORD_LSN_AT = 16;

    private static final String SEGMENT_SUFFIX = ".wal";

    private static final byte[] ZERO_SECTOR = new byte[SECTOR];

    private WalFormat() {}

    // ---- files and sizes ----

    public static String segmentName(long number) {
        return hex(number) + SEGMENT_SUFFIX;
    }

    /** Formats a number as 16 hex digits, so that file names sort in numeric order. */
    public static String hex(long number) {
        String digits = Long.toHexString(number);
        return "0".repeat(2 * Long.BYTES - digits.length()) + digits;
    }

    public static boolean isSegmentName(String name) {
        return name.endsWith(SEGMENT_SUFFIX);
    }

    /** The size of the smallest segment that holds a batch whose records total {@code body} bytes. */
    public static long segmentSizeFor(long body) {
        return FIRST_BATCH + batchSize(body);
    }

    /** The space that a record with this payload size occupies in a batch. */
    public static int recordSize(int payload) {
        return RECORD_HEADER + ((payload + 7) & ~7);
    }

    /** The space that a batch occupies in a segment, if its records total {@code body} bytes. */
    public static long batchSize(long body) {
        return toSector(BATCH_HEADER + body);
    }

    public static long toSector(long bytes) {
        return (bytes + SECTOR - 1) / SECTOR * SECTOR;
    }

    public static ByteBuffer allocate(int bytes) {
        return ByteBuffer.allocate(bytes).order(ByteOrder.LITTLE_ENDIAN);
    }

    // ---- segment headers ----

    /** The first sector of a segment. */
    static ByteBuffer segmentHeader(UUID incarnation, long number, long size) {
        ByteBuffer sector = allocate(SECTOR);
        sector.putLong(0, SEGMENT_MAGIC).putInt(SEGMENT_VERSION_AT, VERSION);
        sector.putLong(SEGMENT_INCARNATION_AT, incarnation.getMostSignificantBits());
        sector.putLong(SEGMENT_INCARNATION_AT + Long.BYTES, incarnation.getLeastSignificantBits());
        sector.putLong(SEGMENT_NUMBER_AT, number).putLong(SEGMENT_SIZE_AT, size);
        seal(sector);
        return sector;
    }

    /**
     * The segment size that the header in {@code sector} states; 0 unless it is an intact header of the segment with
     * this {@code incarnation} and {@code number}.
     */
    static long segmentSize(ByteBuffer sector, UUID incarnation, long number) {
        long size = sector.getLong(SEGMENT_SIZE_AT);
        boolean isPossible = size > FIRST_BATCH && size <= Integer.MAX_VALUE && size % SECTOR == 0;
        return isPossible && sector.equals(segmentHeader(incarnation, number, size)) ? size : 0;
    }

    /** Stores the checksum of a sector's other bytes in its last four bytes. */
    public static void seal(ByteBuffer sector) {
        sector.putInt(SEAL_AT, Checksums.ofPrefix(sector, SEAL_AT));
    }

    public static boolean isSealed(ByteBuffer sector) {
        return sector.getInt(SEAL_AT) == Checksums.ofPrefix(sector, SEAL_AT);
    }

    // ---- batch headers, each at {@code at} of a buffer ----

    static void putBatchHeader(ByteBuffer buffer, int at, LogLocation location, long number, int body, int records) {
        buffer.putInt(at, BATCH_MAGIC);
        buffer.putLong(at + BATCH_NUMBER_AT, number);
        buffer.putInt(at + BATCH_BODY_AT, body);
        buffer.putInt(at + BATCH_RECORDS_AT, records);
        buffer.putInt(at + BATCH_CHECKSUM_AT, batchChecksum(buffer, at, location));
    }

    static boolean isBatchHeader(ByteBuffer buffer, int at, LogLocation location) {
        return buffer.getInt(at) == BATCH_MAGIC
                && buffer.getInt(at + BATCH_CHECKSUM_AT) == batchChecksum(buffer, at, location);
    }

    /** The checksum of a batch header: covers its location, and its fields from the batch number on. */
    private static int batchChecksum(ByteBuffer buffer, int at, LogLocation location) {
        return location.checksum(buffer, at + BATCH_NUMBER_AT, at + BATCH_HEADER);
    }

    static long batchNumber(ByteBuffer buffer, int at) {
        return buffer.getLong(at + BATCH_NUMBER_AT);
    }

    /** The total size of the batch's records. */
    static int batchBody(ByteBuffer buffer, int at) {
        return buffer.getInt(at + BATCH_BODY_AT);
    }

    static int batchRecords(ByteBuffer buffer, int at) {
        return buffer.getInt(at + BATCH_RECORDS_AT);
    }

    // ---- records, each with its header at {@code at} of a buffer, followed by its payload ----

    /** Writes the header in front of a payload that is already in place. */
    static void putRecordHeader(ByteBuffer buffer, int at, LogLocation location, int length, int group, long lsn) {
        buffer.putInt(at + RECORD_LENGTH_AT, length);
        buffer.putInt(at + RECORD_GROUP_AT, group);
        buffer.putInt(at + RECORD_ZERO_AT, 0);
        buffer.putLong(at + RECORD_LSN_AT, lsn);
        buffer.putInt(at + RECORD_CHECKSUM_AT, recordChecksum(buffer, at, location, length));
    }

    /** Whether the checksum is right for a payload of {@code length} bytes. */
    static boolean isRecord(ByteBuffer buffer, int at, LogLocation location, int length) {
        return buffer.getInt(at + RECORD_CHECKSUM_AT) == recordChecksum(buffer, at, location, length);
    }

    /** The checksum of a record: covers its location, and all its bytes except the checksum field. */
    private static int recordChecksum(ByteBuffer buffer, int at, LogLocation location, int length) {
        return location.checksum(buffer, at + RECORD_LENGTH_AT, at + RECORD_HEADER + length);
    }

    /** The size of the payload. */
    static int recordLength(ByteBuffer buffer, int at) {
        return buffer.getInt(at + RECORD_LENGTH_AT);
    }

    static int recordGroup(ByteBuffer buffer, int at) {
        return buffer.getInt(at + RECORD_GROUP_AT);
    }

    static long recordLsn(ByteBuffer buffer, int at) {
        return buffer.getLong(at + RECORD_LSN_AT);
    }

    /** Whether a buffer of {@link #allocate} has only zeros from {@code from} (inclusive) to {@code to} (exclusive). */
    static boolean isZero(ByteBuffer buffer, int from, int to) {
        for (int at = from; at < to; at += SECTOR) {
            int length = Math.min(SECTOR, to - at);
            int start = buffer.arrayOffset() + at;
            if (!Arrays.equals(buffer.array(), start, start + length, ZERO_SECTOR, 0, length)) {
                return false;
            }
        }
        return true;
    }
}
