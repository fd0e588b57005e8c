package io.quorate.kv.etcd.store;

import io.quorate.kv.protocol.BufferLimit;
import java.util.concurrent.atomic.AtomicInteger;

/** Limits the memory of a node's watches. Used only on the watch loop, except that any thread may count streams. */
final class WatchMemory {

    private static final long STREAM_BYTES_MAX = 2 << 20;

    private final BufferLimit buffers;

    /**
     * The watches' share of the node's memory budget for clients. Its eviction callback does nothing, since the
     * responses queued for slow streams are limited to a quarter of the budget anyway.
     */
    private final BufferLimit.Share share;

    /** The number of open streams. Each holds {@link BufferLimit#CALL_BYTES} while it is open. */
    private final AtomicInteger streams = new AtomicInteger();

    private long queuedBytes;
    private long watcherBytes;

    WatchMemory(BufferLimit buffers) {
        this.buffers = buffers;
        this.share = buffers.open(() -> {});
    }

    /** The most memory that the events of one revision may take in a {@link Round}. */
    long revisionBytesMax() {
        return buffers.bytesMax() / 2;
    }

    /**
     * Counts a new stream, or returns false if the open streams already hold half of the node's memory budget for
     * clients.
     */
    boolean tryAddStream() {
        boolean fits = (long) streams.getAndIncrement() * BufferLimit.CALL_BYTES < buffers.bytesMax() / 2;
        if (!fits) {
            removeStreams(1);
            share.countRefusal();
        }
        return fits;
    }

    void removeStreams(int count) {
        streams.addAndGet(-count);
    }

    int streams() {
        return streams.get();
    }

    /**
     * Whether the node's memory budget for clients has room to send a response now. The fixed memory of open streams is
     * not counted, since waiting would not free it.
     */
    boolean canSend() {
        long fixedBytes = (long) streams() * BufferLimit.CALL_BYTES;
        long restBytes = buffers.bytesMax() - fixedBytes;
        return buffers.heldBytes() - fixedBytes < restBytes - restBytes / 4;
    }

    boolean canQueue(long streamBytes, long bytes) {
        return streamBytes + bytes <= STREAM_BYTES_MAX && queuedBytes + bytes <= buffers.bytesMax() / 4;
    }

    void addQueued(long bytes) {
        queuedBytes += bytes;
        share.add(bytes);
    }

    /**
     * Counts a new watcher, or returns false if it does not fit. Watchers are long-lived, so their memory is counted
     * separately from buffered bytes.
     */
    boolean tryAdd(Watcher watcher) {
        boolean fits = watcherBytes + watcher.heapBytes() <= buffers.bytesMax() / 2;
        watcherBytes += fits ? watcher.heapBytes() : 0;
        return fits;
    }

    void remove(Watcher watcher) {
        watcherBytes -= watcher.heapBytes();
    }

    void close() {
        share.close();
    }
}
