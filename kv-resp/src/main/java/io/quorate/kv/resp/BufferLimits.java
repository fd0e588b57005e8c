package io.quorate.kv.resp;

import io.quorate.kv.protocol.FrontEndLimits;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Limits the memory that the connections of a front end hold in requests, transactions and replies.
 *
 * @param unreadBytesMax the bytes of replies that one client may leave unread before its requests
 *     are held back. This is generous, because many clients send an entire pipeline before they
 *     read
 * @param totalBytesMax the limit for all connections together; above it, a connection that grows
 *     beyond {@link #SMALL_BYTES} is closed
 * @param total the bytes that all connections currently hold
 */
record BufferLimits(long unreadBytesMax, long totalBytesMax, AtomicLong total) {

    static final int SMALL_BYTES = 64 << 10;

    BufferLimits(FrontEndLimits limits) {
        this(limits.unreadBytesMax(), limits.bufferedBytesMax(), new AtomicLong());
    }

    /**
     * Records a change in the bytes that one connection holds, and returns whether the connection
     * may stay open.
     */
    boolean resize(long before, long after) {
        return total.addAndGet(after - before) <= totalBytesMax
                || after <= Math.max(before, SMALL_BYTES);
    }
}
