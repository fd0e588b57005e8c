package io.quorate.kv.etcd.store;

import io.quorate.kv.protocol.BufferLimit;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * Decides whether the items of a reply that is being built stay on the heap or go to the {@link ReplySpool}, and counts
 * those on the heap against the node's memory for clients. Used by one thread at a time.
 */
final class ReplyMemory {
    /** A reply of this size stays on the heap even if memory is short. */
    private static final long SMALL_BYTES = 32 << 10;

    /** What gRPC can carry, less room for the fields around the items. */
    private static final long ITEM_BYTES_MAX = (2L << 30) - (8 << 20);

    private final BufferLimit buffers;
    private final SpooledReply spooled;
    private final long heapBytesMax;

    /** Its eviction callback does nothing, since a reply is built without waiting for the client. */
    private final BufferLimit.Share share;

    private long heapBytes;
    private long itemBytes;

    /** @param heapBytesMax how much may stay on the heap although the spool has room */
    ReplyMemory(BufferLimit buffers, SpooledReply spooled, long heapBytesMax) {
        this.buffers = buffers;
        this.spooled = spooled;
        this.heapBytesMax = heapBytesMax;
        this.share = buffers.open(() -> {});
    }

    /** The usual part of the memory for clients that one reply may take. */
    static long usualBytes(BufferLimit buffers) {
        return buffers.bytesMax() / 8;
    }

    /** Builds a reply. Its memory is counted until the result completes. */
    static <R> CompletableFuture<R> build(
            BufferLimit buffers, SpooledReply spooled, Function<ReplyMemory, CompletableFuture<R>> builder) {
        ReplyMemory memory = new ReplyMemory(buffers, spooled, usualBytes(buffers));
        return CompletableFuture.completedFuture(memory).thenCompose(builder).whenComplete((reply, failure) -> {
            memory.close();
            if (failure != null) {
                spooled.discard();
            }
        });
    }

    SpooledReply spooled() {
        return spooled;
    }

    /** Counts more bytes on the heap if that needs no look at the disk. */
    boolean tryHoldAtOnce(long bytes) {
        boolean isHeld = prefersHeap(bytes) && share.tryAdd(bytes);
        if (isHeld) {
            heapBytes += bytes;
        }
        return isHeld;
    }

    private boolean prefersHeap(long bytes) {
        return bytes <= 0
                || heapBytes + bytes <= SMALL_BYTES
                || (heapBytes + bytes <= heapBytesMax && buffers.heldBytes() + bytes <= buffers.bytesMax() / 2);
    }

    /**
     * Counts more bytes on the heap, or returns false if they should go to the spool. Throws an {@link EtcdException}
     * if neither has room. Only on the spool's thread.
     */
    boolean tryHold(long bytes) {

        // A list cannot come back from the spool, so the heap goes first if it may have more room.
        if (!prefersHeap(bytes) && spooled.hasRoom(buffers.bytesMax())) {
            return false;
        }
        if (!share.tryAdd(bytes)) {
            if (spooled.hasRoom(heapBytes + bytes)) {
                return false;
            }
            throw Errors.noRoomForReply();
        }
        heapBytes += bytes;
        return true;
    }

    void release(long bytes) {
        heapBytes -= bytes;
        share.add(-bytes);
    }

    /** Counts the encoded size of more items, and throws if no message can have that many. */
    void countItems(long bytes) {
        itemBytes += bytes;
        if (itemBytes > ITEM_BYTES_MAX) {
            throw Errors.replyTooLarge();
        }
    }

    void close() {
        share.close();
    }
}
