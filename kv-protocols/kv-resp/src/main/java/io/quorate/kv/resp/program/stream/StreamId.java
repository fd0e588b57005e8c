package io.quorate.kv.resp.program.stream;

import io.quorate.api.Bytes;
import java.nio.ByteBuffer;

/** The id of a stream's entry. Both parts are unsigned. */
public record StreamId(long millis, long sequence) implements Comparable<StreamId> {

    static final int BYTES = 2 * Long.BYTES;
    static final StreamId MIN = new StreamId(0, 0);
    static final StreamId MAX = new StreamId(-1, -1);

    /** Reads the stored form, which sorts like the ids. */
    static StreamId decode(Bytes stored, int offset) {
        return new StreamId(stored.getLong(offset), stored.getLong(offset + Long.BYTES));
    }

    /** Reads the id at the end of a key. */
    static StreamId atEndOf(Bytes key) {
        return decode(key, key.size() - BYTES);
    }

    Bytes encode() {
        return Bytes.wrap(putInto(ByteBuffer.allocate(BYTES)).array());
    }

    ByteBuffer putInto(ByteBuffer out) {
        return out.putLong(millis).putLong(sequence);
    }

    boolean isAfter(StreamId other) {
        return compareTo(other) > 0;
    }

    /** The next higher id. Do not call it on {@link #MAX}. */
    StreamId next() {
        return new StreamId(sequence == -1 ? millis + 1 : millis, sequence + 1);
    }

    /** The next lower id. Do not call it on {@link #MIN}. */
    StreamId previous() {
        return new StreamId(sequence == 0 ? millis - 1 : millis, sequence - 1);
    }

    @Override
    public int compareTo(StreamId other) {
        return millis == other.millis
                ? Long.compareUnsigned(sequence, other.sequence)
                : Long.compareUnsigned(millis, other.millis);
    }

    /** The form that clients see. */
    @Override
    public String toString() {
        return Long.toUnsignedString(millis) + "-" + Long.toUnsignedString(sequence);
    }
}
