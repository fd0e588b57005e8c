package io.quorate.runtime.host.link;

import java.nio.ByteBuffer;
import java.util.UUID;

/**
 * One run of a node, from one opening of its storage to the next.
 *
 * @param incarnation the ID that the storage received when it was created
 * @param number the number of this boot, see {@link #COUNT_BITS}
 * @param opening the boot ID, see {@link io.quorate.api.Storage#opening}
 * @param lsn the last record that the node has reported as durable
 */
public record Boot(UUID incarnation, long number, UUID opening, long lsn) {

    /**
     * How many low bits of a boot number count the boots. The higher bits hold the log position at which this storage
     * replaced the node's lost one, so the boot numbers of a replacement are higher than those of the storage that it
     * replaced.
     */
    public static final int COUNT_BITS = 20;

    public static final int BYTES = 6 * Long.BYTES;

    public Boot withLsn(long newLsn) {
        return newLsn > lsn ? new Boot(incarnation, number, opening, newLsn) : this;
    }

    boolean isReplacement() {
        return number >> COUNT_BITS > 0;
    }

    public void writeTo(ByteBuffer out) {
        writeId(out, incarnation);
        out.putLong(number);
        writeId(out, opening);
        out.putLong(lsn);
    }

    public static Boot readFrom(ByteBuffer in) {
        UUID incarnation = readId(in);
        long number = in.getLong();
        UUID opening = readId(in);
        return new Boot(incarnation, number, opening, in.getLong());
    }

    public static void writeId(ByteBuffer out, UUID id) {
        out.putLong(id.getMostSignificantBits()).putLong(id.getLeastSignificantBits());
    }

    public static UUID readId(ByteBuffer in) {
        return new UUID(in.getLong(), in.getLong());
    }

    @Override
    public String toString() {
        return "incarnation "
                + incarnation
                + ", opened "
                + number % (1L << COUNT_BITS)
                + " times, last as "
                + opening
                + ", with "
                + lsn
                + " records";
    }
}
