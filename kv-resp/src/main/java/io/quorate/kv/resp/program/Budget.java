package io.quorate.kv.resp.program;

import io.quorate.kv.KvError;
import io.quorate.kv.KvException;
import io.quorate.kv.program.ProgramContext;

/**
 * Bounds the time and memory of one program call. Work is counted in steps, each about the cost of
 * handling one byte, so that all replicas stop at the same point.
 */
final class Budget {

    /** The cost of looking up a stored key. */
    static final int KEY_STEPS = 128;

    private static final long STEPS_MAX = 1L << 29;
    private static final long BATCH_STEPS = 1L << 24;
    private static final long BATCH_REPLY_BYTES = 1L << 20;

    private long steps;
    private long replyBytes;

    boolean allowsAnotherUnit() {
        return steps < BATCH_STEPS && replyBytes < BATCH_REPLY_BYTES;
    }

    void spend(long more) {
        steps += more;
        if (steps > STEPS_MAX) {
            throw new KvException(
                    new KvError.Invalid(
                            "the command needs too much work at once; split it, or use SCAN instead"
                                    + " of KEYS"));
        }
    }

    void changed(long valueBytes) {

        spend(KEY_STEPS + valueBytes);
    }

    /** Charges for opening an iterator, which costs more than advancing it. */
    void beginScan() {
        spend(32L * KEY_STEPS);
    }

    void replied(long bytes) {
        checkReplySize(bytes);
        replyBytes += bytes;
    }

    /** Throws if a reply that is still being built has become too large. */
    void checkReplySize(long bytes) {
        if (replyBytes + bytes > ProgramContext.REPLY_BYTES_MAX) {
            throw new KvException(
                    new KvError.Invalid(
                            "the reply exceeds "
                                    + ProgramContext.REPLY_BYTES_MAX
                                    + " bytes; ask for less at once"));
        }
    }
}
