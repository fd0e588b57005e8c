package io.quorate.runtime.feed;

import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The heap that several feeds share. Only when it is nearly full do they lose events for each other, the largest feeds
 * first. Thread-safe.
 */
final class FeedHeap {
    static final FeedHeap OF_PROCESS = new FeedHeap(Runtime.getRuntime().maxMemory() / 4);

    private final long bytesMax;

    /** The room that is made at once, so that few batches pay for a visit of all rings. */
    private final long stepBytes;

    /** What has been appended since room was last made. */
    private final AtomicLong appendedBytes = new AtomicLong();

    private final Set<FeedRing> rings = new HashSet<>();

    FeedHeap(long bytesMax) {
        this.bytesMax = bytesMax;
        this.stepBytes = bytesMax / 16;
    }

    synchronized void add(FeedRing ring) {
        rings.add(ring);
        makeRoomFor(ring.bytes());
    }

    synchronized void remove(FeedRing ring) {
        rings.remove(ring);
    }

    /** Call it before a batch is appended, which so is not dropped for its own sake. */
    void makeRoomFor(long batchBytes) {
        if (appendedBytes.addAndGet(batchBytes) > stepBytes) {
            synchronized (this) {
                appendedBytes.set(batchBytes);
                shrinkTo(bytesMax - stepBytes);
            }
        }
    }

    /** The rings share equally what the smaller ones leave. */
    private void shrinkTo(long totalBytes) {
        long[] held = rings.stream().mapToLong(FeedRing::bytes).sorted().toArray();
        long left = totalBytes;
        for (int i = 0; i < held.length; i++) {
            long share = left / (held.length - i);
            if (held[i] > share) {
                rings.forEach(ring -> ring.shrinkTo(share));
                return;
            }
            left -= held[i];
        }
    }
}
