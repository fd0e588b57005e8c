package io.quorate.kv.resp;

import io.netty.buffer.ByteBuf;
import io.quorate.api.Bytes;
import io.quorate.kv.resp.subscriber.SharedBytes;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The queue of pub/sub messages and large replies that a client has not been sent yet, and of the replies that follow
 * them. They are copied into the connection's buffers in small pieces, so that all subscribers share one copy of a
 * queued message.
 */
final class Backlog {

    private static final int REFERENCE_BYTES = 8;

    private final Deque<SharedBytes> frames = new ArrayDeque<>(1);

    /** The number of bytes left to send. Only the event loop writes it; any thread may read it. */
    private final AtomicLong bytes = new AtomicLong();

    /** The frames that belong to large replies, the oldest first, and their size. Any thread may read that. */
    private final Deque<SharedBytes> ofLargeReplies = new ArrayDeque<>(0);

    private final AtomicLong largeReplyBytes = new AtomicLong();

    /** The number of bytes of the first frame that have been sent. */
    private int offset;

    boolean isEmpty() {
        return frames.isEmpty();
    }

    /** The bytes that are left to send. Safe to call from any thread. */
    long bytes() {
        return bytes.get();
    }

    /** The memory of the queue itself. The frames account for their own memory. */
    long heldBytes() {
        return (long) REFERENCE_BYTES * frames.size();
    }

    void add(SharedBytes frame) {
        frame.retain();
        frames.add(frame);
        bytes.lazySet(bytes.get() + frame.bytes().size());
    }

    void addOfLargeReply(SharedBytes frame) {
        largeReplyBytes.addAndGet(frame.bytes().size());
        ofLargeReplies.add(frame);
        add(frame);
    }

    /** The part of {@link #bytes} that belongs to large replies, or slightly more. */
    long largeReplyBytes() {
        return largeReplyBytes.get();
    }

    /** Moves the first {@code count} bytes into a buffer. */
    void moveTo(ByteBuf out, int count) {
        int left = count;
        while (left > 0) {
            Bytes first = frames.getFirst().bytes();
            int piece = Math.min(left, first.size() - offset);
            out.writeBytes(first.slice(offset, offset + piece).asByteBuffer());
            left -= piece;
            offset += piece;
            if (offset == first.size()) {
                if (frames.getFirst().equals(ofLargeReplies.peek())) {
                    largeReplyBytes.addAndGet(-ofLargeReplies.remove().bytes().size());
                }
                frames.removeFirst().release();
                offset = 0;
            }
        }
        bytes.lazySet(bytes.get() - count);
    }

    void clear() {
        frames.forEach(SharedBytes::release);
        frames.clear();
        offset = 0;
        bytes.set(0);
        ofLargeReplies.clear();
        largeReplyBytes.set(0);
    }
}
