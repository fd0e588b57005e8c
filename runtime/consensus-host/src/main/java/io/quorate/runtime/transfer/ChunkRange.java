package io.quorate.runtime.transfer;

import static io.quorate.runtime.Invariant.check;

/**
 * The bytes that a request asks for. Both numbers travel in the offset field of a message, the size in its high bits,
 * and the answer repeats that field. A receiver of 0.6.0 falls back to plain ranges when its first requests are lost.
 *
 * @param bytes 0 in a plain range, whose size the sender chooses
 */
public record ChunkRange(long offset, int bytes) {

    private static final int OFFSET_BITS = 44;

    /** The largest offset of a sized range. */
    static final long OFFSET_MAX = (1L << OFFSET_BITS) - 1;

    /** The largest size of a range. */
    public static final int BYTES_MAX = 256 << 10;

    /** A negative field gives a plain range before the start of the snapshot. */
    public static ChunkRange decode(long field) {
        return field < 0 ? new ChunkRange(field, 0) : new ChunkRange(field & OFFSET_MAX, (int) (field >> OFFSET_BITS));
    }

    long encode() {
        check(offset <= OFFSET_MAX, "byte %d of a snapshot cannot be requested", offset);
        return offset | (long) bytes << OFFSET_BITS;
    }

    public boolean isSized() {
        return bytes > 0;
    }
}
