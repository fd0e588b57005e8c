package io.quorate.kv.resp;

import io.quorate.kv.protocol.FrontEndLimits;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The memory that the connections of a front end hold in requests, transactions and replies.
 *
 * @param unreadBytesMax the replies that one client may leave unread before its requests wait. Many
 *     clients send a whole pipeline before they read, so this is generous
 * @param totalBytesMax beyond it, a connection that grows past {@link #SMALL_BYTES} is closed
 */
record Buffers(long unreadBytesMax, long totalBytesMax, AtomicLong total) {

    static final int SMALL_BYTES = 64 << 10;

    Buffers(FrontEndLimits limits) {
        this(limits.unreadBytesMax(), limits.bufferedBytesMax(), new AtomicLong());
    }

    /** Counts a change of what a connection holds, and returns whether it is within the limit. */
    boolean resize(long before, long after) {
        return total.addAndGet(after - before) <= totalBytesMax
                || after <= Math.max(before, SMALL_BYTES);
    }
}
