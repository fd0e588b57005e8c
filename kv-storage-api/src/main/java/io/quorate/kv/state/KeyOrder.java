package io.quorate.kv.state;

import io.quorate.api.Bytes;
import java.util.ArrayList;
import java.util.List;

/**
 * A sorted index of the keys in one {@link WindowSegment} of the history. Range reads update it lazily, so it adds no
 * cost to writes.
 */
final class KeyOrder {

    private final WindowSegment segment;
    private int[] sorted = {};

    /** How many of the segment's writes have been indexed in {@link #sorted}. */
    private int covered;

    KeyOrder(WindowSegment segment) {
        this.segment = segment;
    }

    /**
     * Brings the index up to date, and returns it: for each key, in key order, the index of its first write in the
     * segment. The caller must not change the array.
     */
    synchronized int[] current() {
        int size = segment.size();
        List<Integer> added = new ArrayList<>();
        for (int index = covered; index < size; index++) {
            if (segment.previous(index) == WindowSegment.NONE) {
                added.add(index);
            }
        }
        if (!added.isEmpty()) {
            added.sort((one, other) -> segment.compare(one, segment.incarnation(other), segment.key(other)));
            sorted = merged(added);
        }
        covered = size;
        return sorted;
    }

    private int[] merged(List<Integer> added) {
        int[] merged = new int[sorted.length + added.size()];
        int from = 0;
        for (int i = 0; i < added.size(); i++) {
            int index = added.get(i);
            int to = search(segment, sorted, segment.incarnation(index), segment.key(index));
            System.arraycopy(sorted, from, merged, from + i, to - from);
            merged[to + i] = index;
            from = to;
        }
        System.arraycopy(sorted, from, merged, from + added.size(), sorted.length - from);
        return merged;
    }

    /** The number of keys in {@code sorted} that come before {@code key}, found by binary search. */
    static int search(WindowSegment segment, int[] sorted, long incarnation, Bytes key) {
        int low = 0;
        int high = sorted.length;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (segment.compare(sorted[middle], incarnation, key) < 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }
}
