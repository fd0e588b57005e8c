package io.quorate.runtime.feed;

import io.quorate.runtime.support.Checksums;
import java.nio.ByteBuffer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * One file of a feed: a header with these fields, and then {@link Block}s without a gap. It stands for the events after
 * the index {@code from}, up to and including {@code to}. Its blocks may reach further on both sides; those events do
 * not count.
 *
 * @param number names the file
 * @param owner a hash of the storage and the history that the events belong to
 * @param bytes the size of the header and the blocks. A header has 0 while the file grows: its blocks then tell the
 *     rest
 */
record Segment(long number, long owner, long from, long to, long bytes, long firstMillis, long lastMillis) {
    static final int HEADER_BYTES = 2 * Integer.BYTES + 6 * Long.BYTES;

    /** The letters QFE, and the version. */
    private static final int MAGIC = 0x51464501;

    private static final String SUFFIX = ".events";
    private static final Pattern NAME = Pattern.compile("[1-9][0-9]{0,17}\\.events");

    static String nameOf(long number) {
        return number + SUFFIX;
    }

    /** The number in a file's name; 0 if that is no segment's. */
    static long numberOf(String name) {
        return NAME.matcher(name).matches() ? Long.parseLong(name.substring(0, name.length() - SUFFIX.length())) : 0;
    }

    String name() {
        return nameOf(number);
    }

    Segment endingAt(long index, long size, long millis) {
        return new Segment(number, owner, from, index, size, firstMillis, millis);
    }

    /** The part within a range, which it must overlap. */
    Segment within(Gap range) {
        return new Segment(
                number, owner, Math.max(from, range.from()), Math.min(to, range.to()), bytes, firstMillis, lastMillis);
    }

    ByteBuffer header() {
        ByteBuffer out = ByteBuffer.allocate(HEADER_BYTES).putInt(MAGIC).putLong(owner);
        out.putLong(from).putLong(to).putLong(bytes).putLong(firstMillis).putLong(lastMillis);
        return out.putInt(Checksums.ofPrefix(out, HEADER_BYTES - Integer.BYTES)).flip();
    }

    /** Null unless the buffer is an intact header. */
    static @Nullable Segment ofHeader(long number, ByteBuffer in) {
        int checked = HEADER_BYTES - Integer.BYTES;
        if (in.remaining() != HEADER_BYTES
                || in.getInt() != MAGIC
                || in.getInt(checked) != Checksums.ofPrefix(in, checked)) {
            return null;
        }
        Segment read =
                new Segment(number, in.getLong(), in.getLong(), in.getLong(), in.getLong(), in.getLong(), in.getLong());
        return read.from >= 0 && read.to >= read.from && (read.bytes == 0 || read.bytes > HEADER_BYTES) ? read : null;
    }
}
