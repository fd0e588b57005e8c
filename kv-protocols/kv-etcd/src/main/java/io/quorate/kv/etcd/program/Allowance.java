package io.quorate.kv.etcd.program;

import io.quorate.api.Bytes;

/**
 * The limit on the work of one run of the program; the remaining work is left to a later run. The limit is checked
 * before each row, so a run can exceed it by one row, and always makes progress.
 */
final class Allowance {

    /** The approximate cost of changing a row, in addition to the size of its key and value. */
    private static final int ROW_BYTES = 64;

    private static final int FAR_BYTES = 1 << 20;

    private final int scale;
    private final int rowsMax;
    private long rows;
    private long replyBytes;
    private final long replyBytesMax;
    private long changedBytesLeft;

    private Allowance(int scale, int rowsMax, int replyBytesMax, int changedBytes) {
        this.scale = scale;
        this.rowsMax = rowsMax;
        this.replyBytesMax = replyBytesMax;
        this.changedBytesLeft = changedBytes;
    }

    /**
     * The allowance of a call that goes through the replicated log. It is small, since all other commands wait for the
     * call, and since the reply is stored in the client's session.
     */
    static Allowance ofCall(int scale) {
        return new Allowance(scale, 4 * scale, 256 * scale, 1_024 * scale);
    }

    static Allowance ofQuery(int scale) {
        return new Allowance(scale, 16 * scale, 2_048 * scale, 1);
    }

    /**
     * The most rows that a read scans only to count them. Any keys beyond these are counted with separate queries by
     * the front end, which caches the counts.
     */
    int countedRowsMax() {
        return scale / 8;
    }

    /** The number of rows in one segment: a part of a key range whose key count the front end caches. */
    int segmentRows() {
        return Math.max(2, scale / 2);
    }

    /**
     * How many rows a deletion collects in one scan before it deletes them. It cannot delete them as it goes, since
     * rows must not change while they are being scanned.
     */
    int groupRows() {
        return scale;
    }

    void chargeRow() {
        rows++;
    }

    void chargeReply(int bytes) {
        replyBytes += bytes;
    }

    void chargeChange(Bytes key, int valueBytes) {
        changedBytesLeft -= ROW_BYTES + (long) key.size() + valueBytes;
    }

    /** The approximate size of the reply so far. */
    int replyBytes() {
        return (int) replyBytes;
    }

    boolean canRead() {
        return rows < rowsMax && replyBytes < replyBytesMax;
    }

    boolean canChange() {
        return changedBytesLeft > 0;
    }

    /** Whether the changes exceed the allowance by those of thousands of keys. */
    boolean isFarExceeded() {
        return changedBytesLeft < -FAR_BYTES;
    }

    /** Whether a read has used half of the allowance, and should stop at the next convenient point. */
    boolean isHalfUsed() {
        return rows >= rowsMax / 2 || replyBytes >= replyBytesMax / 2;
    }
}
