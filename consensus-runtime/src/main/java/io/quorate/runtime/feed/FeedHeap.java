package io.quorate.runtime.feed;

import java.util.HashSet;
import java.util.Set;

/**
 * The heap that several feeds share. If they ask for more, each gets the same fraction of what it
 * has asked for, so a group that sleeps cannot keep the room of one that comes later. Thread-safe.
 */
final class FeedHeap {
    static final FeedHeap OF_PROCESS = new FeedHeap(Runtime.getRuntime().maxMemory() / 4);

    private final long bytesMax;
    private final Set<FeedRing> rings = new HashSet<>();

    FeedHeap(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    synchronized void add(FeedRing ring) {
        rings.add(ring);
        divide();
    }

    synchronized void remove(FeedRing ring) {
        if (rings.remove(ring)) {
            divide();
        }
    }

    private void divide() {
        double asked = rings.stream().mapToLong(this::askedBy).sum();
        double fraction = Math.min(1, bytesMax / asked);
        rings.forEach(ring -> ring.resize((long) (fraction * askedBy(ring))));
    }

    private long askedBy(FeedRing ring) {
        return Math.min(ring.askedBytes(), bytesMax);
    }
}
