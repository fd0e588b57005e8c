package io.quorate.kv.resp;

import io.quorate.kv.program.CallLimits;
import io.quorate.kv.protocol.BufferLimit;
import io.quorate.kv.protocol.namespace.NamespaceRouter;
import java.util.function.LongSupplier;

/**
 * The memory of a front end's connections. Large replies and long pipelines have limits of their own, so that they
 * cannot crowd out the ordinary requests of other clients.
 *
 * @param buffers ordinary requests and replies, shared with the node's other front ends
 * @param largeReplies the large replies that the namespace's clients have not read yet
 * @param allLargeReplies those of all namespaces
 * @param pipelines the requests that wait until their client reads its replies
 */
record Memory(BufferLimit buffers, BufferLimit largeReplies, BufferLimit allLargeReplies, BufferLimit pipelines) {

    /** The memory of {@code default}. */
    static Memory of(BufferLimit buffers, CallLimits limits, LongSupplier nanoTime) {
        BufferLimit replies = new BufferLimit(limits.bytesMax(), nanoTime);
        return new Memory(
                buffers,
                replies.ofNamespace(NamespaceRouter.DEFAULT),
                replies,
                new BufferLimit(limits.bytesMax(), nanoTime));
    }

    /** The memory of a further namespace of the same node. */
    Memory ofNamespace(String name, BufferLimit own) {
        return new Memory(own, allLargeReplies.ofNamespace(name), allLargeReplies, pipelines.ofNamespace(name));
    }

    /** A namespace without unread replies may go beyond the limit, so that another cannot hold it up. */
    boolean hasRoomForLargeReply() {
        return allLargeReplies.heldBytes() < allLargeReplies.bytesMax() * (largeReplies.heldBytes() == 0 ? 2 : 1);
    }
}
