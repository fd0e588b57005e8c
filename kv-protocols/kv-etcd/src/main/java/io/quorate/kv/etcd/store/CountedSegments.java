package io.quorate.kv.etcd.store;

import io.quorate.api.Bytes;
import io.quorate.kv.etcd.program.KeySpan;
import io.quorate.kv.etcd.program.Result;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * A cache of key counts at one revision. It holds disjoint key ranges, called segments, each with its number of keys.
 */
final class CountedSegments {

    /**
     * Limits the number of short segments (the last segment of each counted range), since caching them saves little
     * work. There may be at most this many more short segments than long ones.
     */
    private static final int SPARE_SEGMENTS = 64;

    /** A run of adjacent segments, with {@code count} keys in total, that ends at {@code end}. */
    record Stretch(Bytes end, long count) {}

    private static final class Segment {
        final Bytes first;
        final Bytes end;
        long count;

        /** The number of keys in all earlier segments. */
        long before;

        /** The index of the last segment before the next gap. */
        int lastAdjacent;

        Segment(Bytes first, Bytes end, long count) {
            this.first = first;
            this.end = end;
            this.count = count;
        }
    }

    private final List<Segment> segments = new ArrayList<>();
    private int spare = SPARE_SEGMENTS;
    private long keys;

    /** The number of keys in all segments. */
    long keys() {
        return keys;
    }

    /** Whether deletions have left so few keys per segment that the cache should be dropped and counted again. */
    boolean isSparse() {
        return segments.size() > SPARE_SEGMENTS + keys / 32;
    }

    /**
     * The longest prefix of the span whose count is cached. Empty unless a segment starts at the span's first key and
     * lies within the span.
     */
    Optional<Stretch> startOf(KeySpan span) {
        int index = floor(span.key());
        if (index < 0 || !segments.get(index).first.equals(span.key())) {
            return Optional.empty();
        }
        Segment first = segments.get(index);
        int last = span.end().equals(KeySpan.NO_END) ? segments.size() - 1 : floor(span.end());
        if (KeySpan.compareEnds(segments.get(last).end, span.end()) > 0) {
            last--;
        }
        if (last < index) {
            return Optional.empty();
        }
        Segment end = segments.get(Math.min(last, first.lastAdjacent));
        return Optional.of(new Stretch(end.end, end.before + end.count - first.before));
    }

    /**
     * The first part of {@code span}, up to the next boundary of a cached segment. Its keys must be counted in the
     * store.
     */
    KeySpan gapIn(KeySpan span) {
        int index = floor(span.key());
        Bytes bound = index + 1 < segments.size() ? segments.get(index + 1).first : KeySpan.NO_END;
        if (contains(index, span.key())) {
            bound = segments.get(index).end;
        }
        return new KeySpan(span.key(), KeySpan.compareEnds(bound, span.end()) < 0 ? bound : span.end());
    }

    /** Caches the counts of consecutive segments that start at {@code first}, unless that would save too little. */
    void add(Bytes first, List<Result.Segment> counted) {
        int index = floor(first);
        boolean isInside = contains(index, first);
        // Replace a cached segment only once it has grown enough to split into three or more.
        if (isInside ? counted.size() < 3 : spare + counted.size() < 2) {
            return;
        }
        if (isInside) {
            segments.remove(index--);
        }
        spare += counted.size() - 2;
        List<Segment> added = new ArrayList<>();
        Bytes start = Bytes.wrap(first.toByteArray());
        for (Result.Segment each : counted) {
            Bytes end = Bytes.wrap(each.end().toByteArray());
            added.add(new Segment(start, end, each.count()));
            start = end;
        }
        segments.addAll(index + 1, added);
        sum();
    }

    /** Returns the same segments for another revision, with their counts adjusted by the added and removed keys. */
    CountedSegments with(List<Bytes> added, List<Bytes> removed) {
        CountedSegments other = new CountedSegments();
        other.spare = spare;
        segments.forEach(each -> other.segments.add(new Segment(each.first, each.end, each.count)));
        added.forEach(key -> other.change(key, 1));
        removed.forEach(key -> other.change(key, -1));
        other.sum();
        return other;
    }

    private void change(Bytes key, int difference) {
        int index = floor(key);
        if (contains(index, key)) {
            segments.get(index).count += difference;
        }
    }

    private void sum() {
        keys = 0;
        for (Segment each : segments) {
            each.before = keys;
            keys += each.count;
        }
        for (int i = segments.size() - 1; i >= 0; i--) {
            boolean adjoins = i + 1 < segments.size() && segments.get(i).end.equals(segments.get(i + 1).first);
            segments.get(i).lastAdjacent = adjoins ? segments.get(i + 1).lastAdjacent : i;
        }
    }

    private boolean contains(int floor, Bytes key) {
        return floor >= 0 && KeySpan.isBefore(key, segments.get(floor).end);
    }

    /** The index of the last segment that begins at or before a key; -1 for none. */
    private int floor(Bytes key) {
        int found =
                Collections.binarySearch(segments, new Segment(key, key, 0), Comparator.comparing(each -> each.first));
        return found >= 0 ? found : -found - 2;
    }
}
