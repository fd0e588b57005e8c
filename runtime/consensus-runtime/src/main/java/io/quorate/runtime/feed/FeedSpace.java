package io.quorate.runtime.feed;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/** What the feeds of one node share: its disk, and the heap for events on their way to it. Thread-safe. */
public final class FeedSpace {
    private static final int DOWNLOADS_MAX = 2;

    private final long queuedBytesMax = Math.min(64 << 20, Runtime.getRuntime().maxMemory() / 16);
    private final AtomicLong queuedBytes = new AtomicLong();
    private final AtomicLong storedBytes = new AtomicLong();
    private final AtomicInteger feeds = new AtomicInteger();
    private final AtomicInteger downloads = new AtomicInteger();

    void addFeeds(int count) {
        feeds.addAndGet(count);
    }

    /** One feed's part of an amount that all share. */
    long shareOf(long bytes) {
        return bytes / Math.max(1, feeds.get());
    }

    void addStored(long bytes) {
        storedBytes.addAndGet(bytes);
    }

    /**
     * Whether a feed of this size must give up events. The feeds leave as much spare space as they take, for the log
     * and the snapshots, and the larger ones give way first.
     */
    boolean mustShrink(long feedBytes, long spareBytes) {
        long total = storedBytes.get();
        return total > spareBytes && feedBytes >= shareOf(total);
    }

    void addQueued(long bytes) {
        queuedBytes.addAndGet(bytes);
    }

    boolean isQueueFull() {
        return queuedBytes.get() >= queuedBytesMax;
    }

    /** A download holds a segment in the heap. */
    boolean tryBeginDownload() {
        return downloads.getAndUpdate(count -> Math.min(DOWNLOADS_MAX, count + 1)) < DOWNLOADS_MAX;
    }

    void endDownload() {
        downloads.decrementAndGet();
    }
}
