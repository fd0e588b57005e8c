package io.quorate.kv.state;

import io.quorate.api.Bytes;
import io.quorate.kv.KeyRange;
import io.quorate.kv.KvException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * The keys and ranges that one version wrote.
 *
 * @param keys the keys that it wrote
 * @param ranges additional ranges that count as written, for conflict checks
 * @param imageBytes the size of the before-images (the replaced values); after the {@link VersionedStore#UPGRADE}, a
 *     put counts the size of its new value instead
 */
record VersionRecord(List<WrittenKey> keys, List<KeyRange> ranges, long imageBytes) {

    /** The approximate heap size of a written key or range, excluding its bytes. */
    private static final int OVERHEAD_BYTES = 128;

    /**
     * A key that a version wrote.
     *
     * @param incarnation the version that created the column family
     */
    record WrittenKey(String columnFamily, long incarnation, Bytes key) {}

    VersionRecord {
        keys = List.copyOf(keys);
        ranges = List.copyOf(ranges);
    }

    /** The bytes that this record counts towards {@link KeptWindow#bytesMax}. */
    long weight() {
        long weight = imageBytes;
        for (WrittenKey written : keys) {
            weight += OVERHEAD_BYTES + written.key().size();
        }
        for (KeyRange range : ranges) {
            weight += OVERHEAD_BYTES
                    + range.begin().size()
                    + range.end().map(Bytes::size).orElse(0);
        }
        return weight;
    }

    /**
     * Visits each before-image (the value that a write replaced), with the key under which the hidden column family
     * stores it.
     *
     * @param images one for each key; empty if the write did not change the value
     */
    void forEachImage(long version, List<Bytes> images, BiConsumer<Bytes, Bytes> visitor) {
        for (int i = 0; i < images.size(); i++) {
            if (!images.get(i).isEmpty()) {
                WrittenKey written = keys.get(i);
                visitor.accept(Layout.before(written.incarnation(), written.key(), version), images.get(i));
            }
        }
    }

    /** Encodes the record. The names of column families are ASCII. */
    Bytes encode() {
        int size = Long.BYTES + 2 * Integer.BYTES;
        for (WrittenKey written : keys) {
            size += bytesOf(written.columnFamily()) + Long.BYTES + bytesOf(written.key());
        }
        for (KeyRange range : ranges) {
            size += bytesOf(range.columnFamily()) + bytesOf(range.begin());
            size += 1 + bytesOf(range.end().orElse(Bytes.EMPTY));
        }
        byte[] bytes = new byte[size];
        ByteBuffer out = ByteBuffer.wrap(bytes).putLong(imageBytes).putInt(keys.size());
        for (WrittenKey written : keys) {
            write(out, written.columnFamily());
            write(out.putLong(written.incarnation()), written.key());
        }
        out.putInt(ranges.size());
        for (KeyRange range : ranges) {
            write(out, range.columnFamily());
            write(out, range.begin());
            write(out.put((byte) (range.end().isPresent() ? 1 : 0)), range.end().orElse(Bytes.EMPTY));
        }
        return Bytes.wrap(bytes);
    }

    private static int bytesOf(String family) {
        return Short.BYTES + family.length();
    }

    private static int bytesOf(Bytes bytes) {
        return Integer.BYTES + bytes.size();
    }

    private static void write(ByteBuffer out, String family) {
        out.putShort((short) family.length()).put(family.getBytes(StandardCharsets.US_ASCII));
    }

    /** Writes length-prefixed bytes. */
    static void write(ByteBuffer out, Bytes bytes) {
        bytes.copyTo(out.putInt(bytes.size()));
    }

    /** Decodes the bytes of {@link #encode}. Throws an {@link UncheckedIOException} if they are damaged. */
    static VersionRecord decode(Bytes record) {
        ByteBuffer in = record.asByteBuffer();
        try {
            long imageBytes = in.getLong();
            List<WrittenKey> keys = new ArrayList<>(1);
            for (int i = in.getInt(); i > 0; i--) {
                keys.add(new WrittenKey(readFamily(in), in.getLong(), read(in)));
            }
            List<KeyRange> ranges = new ArrayList<>();
            for (int i = in.getInt(); i > 0; i--) {
                String family = readFamily(in);
                Bytes begin = read(in);
                boolean ends = in.get() != 0;
                Bytes end = read(in);
                ranges.add(new KeyRange(family, begin, ends ? Optional.of(end) : Optional.empty()));
            }
            return new VersionRecord(keys, ranges, imageBytes);
        } catch (BufferUnderflowException | KvException e) {
            throw damaged(e);
        }
    }

    static UncheckedIOException damaged(RuntimeException cause) {
        return new UncheckedIOException("a record of the history is damaged", new IOException(cause));
    }

    /** Reads a length, and refuses one that exceeds the remaining bytes. */
    static int readLength(ByteBuffer in) {
        int size = in.getInt();
        if (size < 0 || size > in.remaining()) {
            throw new BufferUnderflowException();
        }
        return size;
    }

    private static String readFamily(ByteBuffer in) {
        byte[] name = new byte[Short.toUnsignedInt(in.getShort())];
        in.get(name);
        return new String(name, StandardCharsets.US_ASCII);
    }

    private static Bytes read(ByteBuffer in) {
        byte[] bytes = new byte[readLength(in)];
        in.get(bytes);
        return Bytes.wrap(bytes);
    }
}
