package io.quorate.kv.resp;

import io.quorate.kv.program.CallLimits;
import io.quorate.kv.protocol.BufferLimit;
import java.util.function.LongSupplier;

/**
 * The memory of a front end's connections. Large replies and long pipelines have limits of their
 * own, so that they cannot crowd out the ordinary requests of other clients.
 *
 * @param buffers ordinary requests and replies, shared with the node's other front ends
 * @param largeReplies the large replies that clients have not read yet
 * @param pipelines the requests that wait until their client reads its replies
 */
record Memory(BufferLimit buffers, BufferLimit largeReplies, BufferLimit pipelines) {

    Memory(BufferLimit buffers, CallLimits limits, LongSupplier nanoTime) {
        this(
                buffers,
                new BufferLimit(limits.bytesMax(), nanoTime),
                new BufferLimit(limits.bytesMax(), nanoTime));
    }

    /**
     * The memory of a further namespace. The limits for large requests and replies are the node's.
     */
    Memory with(BufferLimit own) {
        return new Memory(own, largeReplies, pipelines);
    }

    boolean hasRoomForLargeReply() {
        return largeReplies.heldBytes() < largeReplies.bytesMax();
    }
}
