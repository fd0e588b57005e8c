package io.quorate.kv.rocksdb;

import io.quorate.api.Bytes;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;

/**
 * Entries to be written atomically, encoded in the format of RocksDB's {@code WriteBatch}. They are encoded in Java,
 * since that costs less than a native call for each entry.
 */
final class EncodedBatch {

    private static final int COUNT_AT = 8;
    private static final int HEADER_BYTES = 12;

    private static final byte DELETE = 0;
    private static final byte PUT = 1;

    /** Added to an entry's type tag if the entry includes the number of its column family. */
    private static final byte IN_FAMILY = 4;

    private final List<Row> entries = new ArrayList<>();
    private int size = HEADER_BYTES;

    /**
     * Sets a key.
     *
     * @param family the number of the column family in RocksDB
     */
    void put(int family, Bytes key, Bytes value) {
        add(new Row(family, key, value));
    }

    void delete(int family, Bytes key) {
        add(new Row(family, key, null));
    }

    void add(Row entry) {
        size = Math.toIntExact(size + sizeOf(entry));
        entries.add(entry);
    }

    /**
     * Adds rows in the order of their keys, since RocksDB inserts a row faster if it is near the previous one. Of
     * several rows for one key, only the last is kept.
     */
    void addSorted(List<Row> rows) {
        RowSort.forEachLast(rows, this::add);
    }

    /** The size of the encoded batch. */
    int size() {
        return size;
    }

    /** The encoded batch, as RocksDB reads it. */
    byte[] encode() {
        ByteBuffer out = ByteBuffer.allocate(size).order(ByteOrder.LITTLE_ENDIAN);
        out.position(COUNT_AT).putInt(entries.size());
        for (Row entry : entries) {
            write(entry, out);
        }
        return out.array();
    }

    private static long sizeOf(Row entry) {
        Bytes value = entry.value();
        return 1L
                + (entry.family() == 0 ? 0 : sizeOfNumber(entry.family()))
                + sizeOfPart(entry.key())
                + (value == null ? 0 : sizeOfPart(value));
    }

    private static long sizeOfPart(Bytes part) {
        return (long) sizeOfNumber(part.size()) + part.size();
    }

    private static int sizeOfNumber(int number) {
        return (Integer.SIZE - Integer.numberOfLeadingZeros(number | 1) + 6) / 7;
    }

    private static void write(Row entry, ByteBuffer out) {
        Bytes value = entry.value();
        byte tag = value == null ? DELETE : PUT;
        if (entry.family() == 0) {
            out.put(tag);
        } else {
            writeNumber(entry.family(), out.put((byte) (tag + IN_FAMILY)));
        }
        writePart(entry.key(), out);
        if (value != null) {
            writePart(value, out);
        }
    }

    private static void writePart(Bytes part, ByteBuffer out) {
        writeNumber(part.size(), out);
        part.copyTo(out);
    }

    /** Writes a varint: seven bits in each byte, the lowest first. */
    private static void writeNumber(int number, ByteBuffer out) {
        int rest = number;
        while (rest >= 0x80) {
            out.put((byte) (rest | 0x80));
            rest >>>= 7;
        }
        out.put((byte) rest);
    }

    /** The entries, in their order. */
    List<Row> entries() {
        return entries;
    }
}
