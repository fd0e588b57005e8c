package io.quorate.kv.resp.program.dump;

import io.quorate.api.Bytes;

/** Writes a listpack, as {@link PackedList} reads it. */
final class ListpackWriter {

    private static final int OVERHEAD_BYTES = Integer.BYTES + Short.BYTES + 1;
    private static final int SHORT_STRING = 0x80;
    private static final int SHORT_STRING_BYTES_MAX = 0x3f;

    private final RdbOutput entries = new RdbOutput();
    private int count;

    ListpackWriter integer(long value) {
        int start = entries.size();
        if (value >= 0 && value <= Byte.MAX_VALUE) {
            entries.unsignedByte((int) value);
        } else {
            entries.unsignedByte(PackedList.LISTPACK_INT_64).littleEndian(value, Long.BYTES);
        }
        return endEntry(start);
    }

    ListpackWriter string(Bytes value) {
        int start = entries.size();
        if (value.size() <= SHORT_STRING_BYTES_MAX) {
            entries.unsignedByte(SHORT_STRING | value.size());
        } else {
            entries.unsignedByte(PackedList.LISTPACK_STRING_32).littleEndian(value.size(), Integer.BYTES);
        }
        entries.raw(value);
        return endEntry(start);
    }

    private ListpackWriter endEntry(int start) {
        int size = entries.size() - start;
        entries.bigEndian(backLength(size), backLengthBytes(size));
        count++;
        return this;
    }

    Bytes bytes() {
        return new RdbOutput()
                .littleEndian((long) OVERHEAD_BYTES + entries.size(), Integer.BYTES)
                .littleEndian(Math.min(count, PackedList.MANY), Short.BYTES)
                .raw(entries.bytes())
                .unsignedByte(PackedList.END)
                .bytes();
    }

    /**
     * The size of an entry's back-length field, as Redis 7.0 expects it. That field follows the entry, and repeats the
     * entry's size.
     */
    private static int backLengthBytes(int size) {
        int bytes = size <= 0x7f ? 1 : 2;
        while (bytes > 1 && size >= (1L << (7 * bytes)) - 1) {
            bytes++;
        }
        return bytes;
    }

    /** Encodes the back-length field in groups of seven bits. All groups but the highest have their top bit set. */
    private static long backLength(int size) {
        int bytes = backLengthBytes(size);
        long field = 0;
        for (int group = 0; group < bytes; group++) {
            long bits = ((size >>> (7 * group)) & 0x7fL) | (group < bytes - 1 ? 0x80 : 0);
            field |= bits << (Byte.SIZE * group);
        }
        return field;
    }
}
