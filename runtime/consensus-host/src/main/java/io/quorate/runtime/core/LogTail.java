package io.quorate.runtime.core;

import java.util.function.LongUnaryOperator;

/**
 * Decides how many log entries are retained after a snapshot covers them, so that a slightly lagging peer can catch up
 * without a snapshot transfer.
 */
public final class LogTail {

    /**
     * The maximum total size of the log entries that are retained for slightly lagging peers although a snapshot covers
     * them. {@link CatchUpLog} may keep more, for a peer that was sent a snapshot.
     */
    public static final long BYTES_MAX = 32 << 20;

    private LogTail() {}

    /**
     * The highest position whose entry can be dropped.
     *
     * @param snapshot the position of the snapshot
     * @param least the lower bound of the result: entries up to this position are already gone, or exceed the number of
     *     entries to retain
     * @param bytes returns the size of the entry at a position above {@code least}
     */
    public static long lastDropped(long snapshot, long least, LongUnaryOperator bytes) {
        long last = Math.max(snapshot, least);
        long kept = 0;
        while (last > least) {
            kept += bytes.applyAsLong(last);
            if (kept > BYTES_MAX) {
                break;
            }
            last--;
        }
        return last;
    }
}
