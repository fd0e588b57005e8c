package io.quorate.kv.rocksdb;

import io.quorate.api.Bytes;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;

/**
 * Entries to be written atomically, encoded in the format of RocksDB's {@code WriteBatch}. They are
 * encoded in Java, since a native call for each entry would cost as much as writing the entry.
 */
final class Batch {

    private static final int COUNT_AT = 8;
    private static final int HEADER_BYTES = 12;
    private static final int FIRST_BYTES = 1 << 10;
    private static final long MAX_BYTES = Integer.MAX_VALUE - 8;

    /** The maximum size of an encoded entry, excluding its key and value. */
    private static final int OVERHEAD_BYTES_MAX = 1 + 3 * 5;

    private static final byte DELETE = 0;
    private static final byte PUT = 1;

    /** Added to an entry's type tag if the entry includes the number of its column family. */
    private static final byte IN_FAMILY = 4;

    private byte[] bytes = new byte[FIRST_BYTES];
    private int size = HEADER_BYTES;
    private int count;

    /**
     * Sets a key.
     *
     * @param family the number of the column family in RocksDB
     */
    void put(int family, Bytes key, Bytes value) {
        begin(PUT, family, key.size() + value.size());
        add(key);
        add(value);
    }

    void delete(int family, Bytes key) {
        begin(DELETE, family, key.size());
        add(key);
    }

    /**
     * Grows the buffer once for the entries that follow.
     *
     * @param entries how many there are
     * @param payload the size of their keys and values
     */
    void expect(int entries, long payload) {
        long needed = size + payload + (long) entries * OVERHEAD_BYTES_MAX;
        if (needed > bytes.length && needed <= MAX_BYTES) {
            bytes = Arrays.copyOf(bytes, (int) needed);
        }
    }

    private void begin(byte tag, int family, int payload) {
        int needed = Math.addExact(size, Math.addExact(payload, OVERHEAD_BYTES_MAX));
        if (needed > bytes.length) {
            bytes = Arrays.copyOf(bytes, (int) Math.max(needed, Math.min(2L * size, MAX_BYTES)));
        }
        count++;
        if (family == 0) {
            bytes[size++] = tag;
        } else {
            bytes[size++] = (byte) (tag + IN_FAMILY);
            addNumber(family);
        }
    }

    private void add(Bytes part) {
        addNumber(part.size());
        part.copyTo(bytes, size);
        size += part.size();
    }

    /** Appends a varint: seven bits in each byte, the lowest first. */
    private void addNumber(int number) {
        int rest = number;
        while (rest >= 0x80) {
            bytes[size++] = (byte) (rest | 0x80);
            rest >>>= 7;
        }
        bytes[size++] = (byte) rest;
    }

    /** The size of the encoded batch. */
    int size() {
        return size;
    }

    /** The encoded batch, as RocksDB reads it. */
    byte[] encode() {
        ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN).putInt(COUNT_AT, count);
        return Arrays.copyOf(bytes, size);
    }

    /** Receives the entries of a batch. */
    interface Visitor {
        /**
         * @param value null for a deletion
         */
        void entry(int family, byte[] key, byte @Nullable [] value) throws RocksDBException;
    }

    /** Decodes the entries, in their order. */
    void forEach(Visitor visitor) throws RocksDBException {
        ByteBuffer in = ByteBuffer.wrap(bytes, HEADER_BYTES, size - HEADER_BYTES);
        while (in.hasRemaining()) {
            byte tag = in.get();
            int family = tag >= IN_FAMILY ? readNumber(in) : 0;
            byte[] key = readPart(in);
            visitor.entry(family, key, tag % IN_FAMILY == PUT ? readPart(in) : null);
        }
    }

    private static byte[] readPart(ByteBuffer in) {
        byte[] part = new byte[readNumber(in)];
        in.get(part);
        return part;
    }

    private static int readNumber(ByteBuffer in) {
        int number = 0;
        for (int shift = 0; ; shift += 7) {
            byte next = in.get();
            number |= (next & 0x7f) << shift;
            if (next >= 0) {
                return number;
            }
        }
    }
}
