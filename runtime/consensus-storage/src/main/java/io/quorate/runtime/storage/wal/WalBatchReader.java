package io.quorate.runtime.storage.wal;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusException;
import io.quorate.runtime.Invariant;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads batches and records of the log, and describes the damage of broken ones. */
public final class WalBatchReader {

    private WalBatchReader() {}

    /** A record of a batch: the offset of its header in the segment, and the size of its payload. */
    public record Item(int group, long lsn, long offset, int length) {}

    /**
     * A batch, or the damage in its place.
     *
     * @param number the batch's number, 0 if its header is not valid
     * @param end the offset of the next batch; if the header is not valid, of the next sector
     * @param items its records; none if it is damaged
     * @param damage the damage, null if the batch is complete
     * @param damageOffset the offset of the damage
     */
    public record Found(
            long number,
            long end,
            List<Item> items,
            @Nullable String damage,
            long damageOffset) {

        public boolean isHeader() {
            return number > 0;
        }

        public boolean isComplete() {
            return damage == null;
        }

        public String problem() {
            return damage == null ? "nothing is wrong" : damage;
        }

        private static Found damaged(long number, long end, long offset, String damage) {
            return new Found(number, end, List.of(), damage, offset);
        }
    }

    /** Reads the batch at offset {@code at}, which must be sector-aligned. */
    public static Found read(Segment segment, long at) throws IOException {
        Invariant.check(
                at % WalFormat.SECTOR == 0,
                "a batch is looked up at byte %d of segment %d, inside a sector",
                at,
                segment.number());
        ByteBuffer sector = WalFormat.allocate(WalFormat.SECTOR);
        segment.read(at, sector);
        if (!WalFormat.isBatchHeader(sector, 0, segment.location(at))) {
            boolean empty = WalFormat.isZero(sector, 0, WalFormat.SECTOR);
            String damage = empty ? "a batch is missing" : "the header of a batch is damaged";
            return Found.damaged(0, at + WalFormat.SECTOR, at, damage);
        }
        long number = WalFormat.batchNumber(sector, 0);
        int body = WalFormat.batchBody(sector, 0);
        long end = at + WalFormat.batchSize(body);
        if (number < 1 || body < 0 || end > segment.size()) {
            return Found.damaged(0, at + WalFormat.SECTOR, at, "a batch header is malformed");
        }
        ByteBuffer batch = WalFormat.allocate((int) (end - at));
        segment.read(at, batch);
        return records(segment, at, batch, number, body, WalFormat.batchRecords(sector, 0));
    }

    private static Found records(Segment segment, long at, ByteBuffer batch, long number, int body, int count) {
        long end = at + batch.limit();
        int bodyEnd = WalFormat.BATCH_HEADER + body;
        List<Item> items = new ArrayList<>();
        int offset = WalFormat.BATCH_HEADER;
        while (offset < bodyEnd) {
            String damage = damage(segment, at, batch, offset, bodyEnd);
            if (damage != null) {
                return Found.damaged(number, end, at + offset, "batch " + number + ": " + damage);
            }
            int length = WalFormat.recordLength(batch, offset);
            items.add(new Item(
                    WalFormat.recordGroup(batch, offset), WalFormat.recordLsn(batch, offset), at + offset, length));
            offset += WalFormat.recordSize(length);
        }
        if (items.size() != count || !WalFormat.isZero(batch, bodyEnd, batch.limit())) {
            return Found.damaged(
                    number, end, at + offset, "batch " + number + ": the bytes after its last record are damaged");
        }
        return new Found(number, end, items, null, 0);
    }

    private static @Nullable String damage(Segment segment, long at, ByteBuffer batch, int offset, int bodyEnd) {
        if (bodyEnd - offset < WalFormat.RECORD_HEADER) {
            return "a record is truncated";
        }
        int length = WalFormat.recordLength(batch, offset);

        if (length < 1 || length > bodyEnd - offset - WalFormat.RECORD_HEADER) {
            return name(batch, offset) + ": its length of " + length + " bytes is damaged";
        }
        LogLocation location = segment.location(at + offset);
        if (!WalFormat.isRecord(batch, offset, location, length)) {
            return name(batch, offset) + ": its checksum is wrong";
        }
        int payloadEnd = offset + WalFormat.RECORD_HEADER + length;
        int end = offset + WalFormat.recordSize(length);
        if (end > bodyEnd || !WalFormat.isZero(batch, payloadEnd, end)) {
            return name(batch, offset) + ": the bytes after it are damaged";
        }
        return null;
    }

    /** Describes a record for an error message, using its header, which may be damaged. */
    private static String name(ByteBuffer buffer, int offset) {
        return "the record of group "
                + WalFormat.recordGroup(buffer, offset)
                + " with LSN "
                + WalFormat.recordLsn(buffer, offset);
    }

    /**
     * Reads and verifies the payload of an indexed record.
     *
     * @throws io.quorate.api.ConsensusException with {@link io.quorate.api.ConsensusError.Corrupt} if the record is
     *     damaged
     */
    static Bytes payload(RecordIndex.Entry entry, int group, long lsn) throws IOException {
        int length = entry.length();
        byte[] bytes = new byte[WalFormat.RECORD_HEADER + length];
        ByteBuffer buffer = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
        Segment segment = entry.segment();
        segment.read(entry.offset(), buffer);
        LogLocation location = segment.location(entry.offset());
        boolean valid = WalFormat.recordLength(buffer, 0) == length
                && WalFormat.recordGroup(buffer, 0) == group
                && WalFormat.recordLsn(buffer, 0) == lsn
                && WalFormat.isRecord(buffer, 0, location, length);
        if (!valid) {
            throw segment.corrupt(entry.offset(), "the record of group " + group + " with LSN " + lsn + " is damaged");
        }
        return Bytes.wrap(bytes, WalFormat.RECORD_HEADER, length);
    }

    /** Reads and verifies the payload of a record; throws if it is damaged. */
    public static Bytes payload(Segment segment, Item item) throws IOException {
        return payload(new RecordIndex.Entry(segment, item.offset(), item.length()), item.group(), item.lsn());
    }

    /** Reads the payload of a record at a known location; empty if the record is damaged. */
    public static Optional<Bytes> intactPayload(Segment segment, Item item) throws IOException {
        try {
            return Optional.of(payload(segment, item));
        } catch (ConsensusException damaged) {
            return Optional.empty();
        }
    }
}
