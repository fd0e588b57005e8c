package io.quorate.kv.state;

import io.quorate.api.Bytes;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;

/**
 * The history records and images of consecutive versions, encoded as one entry of the store. It is stored under the
 * history key of its last version. An image is an encoded old or new value of a key; see {@link Version}.
 *
 * <p>Format: the byte FF, with which no single history record begins. Then for each version its number, its history
 * record, the number of its keys, and an image for each key. Records and images are length-prefixed.
 */
final class HistoryPack {

    private static final byte MARK = (byte) 0xFF;

    /**
     * One version in a pack.
     *
     * @param record its encoded {@link VersionRecord}
     * @param images one for each key of the record: the new value of a deferred write, or else the before-image, which
     *     is empty if the write did not change the value
     */
    record Version(long number, Bytes record, List<Bytes> images) {

        int size() {
            int size = Long.BYTES + 2 * Integer.BYTES + record.size();
            for (Bytes image : images) {
                size += Integer.BYTES + image.size();
            }
            return size;
        }

        /**
         * Visits each before-image (the value that a key had before this version), with the store key that it would
         * have if it were stored as a separate entry.
         */
        void forEachImage(BiConsumer<Bytes, Bytes> visitor) {
            VersionRecord.decode(record).forEachImage(number, images, visitor);
        }
    }

    private HistoryPack() {}

    /** Whether the value under a history key is a pack. */
    static boolean isPack(Bytes stored) {
        return stored.get(0) == MARK;
    }

    static Bytes encode(List<Version> versions) {
        int size = 1;
        for (Version version : versions) {
            size += version.size();
        }
        byte[] bytes = new byte[size];
        ByteBuffer out = ByteBuffer.wrap(bytes).put(MARK);
        for (Version version : versions) {
            VersionRecord.write(out.putLong(version.number()), version.record());
            out.putInt(version.images().size());
            for (Bytes image : version.images()) {
                VersionRecord.write(out, image);
            }
        }
        return Bytes.wrap(bytes);
    }

    /** The versions of a pack that are above {@code after}. They share the pack's memory. */
    static List<Version> decode(Bytes pack, long after) {
        try {
            return read(pack, after);
        } catch (BufferUnderflowException e) {
            throw VersionRecord.damaged(e);
        }
    }

    private static List<Version> read(Bytes pack, long after) {
        List<Version> versions = new ArrayList<>();
        ByteBuffer in = pack.asByteBuffer().position(1);
        while (in.hasRemaining()) {
            long number = in.getLong();
            Bytes record = slice(pack, in);
            List<Bytes> images = new ArrayList<>(1);
            for (int i = in.getInt(); i > 0; i--) {
                images.add(slice(pack, in));
            }
            if (number > after) {
                versions.add(new Version(number, record, images));
            }
        }
        return versions;
    }

    private static Bytes slice(Bytes pack, ByteBuffer in) {
        int size = VersionRecord.readLength(in);
        int begin = in.position();
        in.position(begin + size);
        return pack.slice(begin, begin + size);
    }
}
