package io.quorate.kv.state;

import io.quorate.api.Bytes;
import io.quorate.kv.KeyRange;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Tracks which version last wrote each key range, for conflict checks within the window.
 *
 * <p>Invariant: the boundaries of a column family divide its keys into intervals. Each boundary starts an interval, and
 * maps to the newest version that wrote it. No range covers the keys before the first boundary.
 */
final class WrittenRanges {

    private static final long NEVER = 0;

    private record Written(long version, KeyRange range) {}

    /**
     * For each column family, the keys at which its intervals start, each with the newest version that wrote into that
     * interval.
     */
    private final Map<String, TreeMap<Bytes, Long>> boundaries = new HashMap<>();

    private final ArrayDeque<Written> byAge = new ArrayDeque<>();

    /** Adds a range, at a version that is not below those added before. */
    void add(KeyRange range, long version) {
        if (range.isEmpty()) {
            return;
        }
        StateInvariant.check(
                version > NEVER && (byAge.isEmpty() || byAge.getLast().version() <= version),
                "a range of version %d is added out of order",
                version);
        TreeMap<Bytes, Long> family = boundaries.computeIfAbsent(range.columnFamily(), name -> new TreeMap<>());
        long behind = range.end().map(end -> versionAt(family, end)).orElse(NEVER);
        within(family, range).clear();
        family.put(range.begin(), version);
        range.end().ifPresent(end -> family.put(end, behind));
        byAge.add(new Written(version, range));
    }

    /** The newest version that wrote into {@code range}, or 0 if none did. The range must not be empty. */
    long newestIn(KeyRange range) {
        TreeMap<Bytes, Long> family = boundaries.get(range.columnFamily());
        if (family == null) {
            return NEVER;
        }
        long newest = versionAt(family, range.begin());
        for (long version : within(family, range).values()) {
            newest = Math.max(newest, version);
        }
        return newest;
    }

    /** Forgets the versions that no transaction can conflict with any more. */
    void forgetThrough(long oldest) {
        while (!byAge.isEmpty() && byAge.getFirst().version() <= oldest) {
            KeyRange range = byAge.removeFirst().range();
            TreeMap<Bytes, Long> family = boundaries.get(range.columnFamily());
            if (family != null) {
                forgetBoundary(family, range.begin(), oldest);
                range.end().ifPresent(end -> forgetBoundary(family, end, oldest));
                if (family.isEmpty()) {
                    boundaries.remove(range.columnFamily());
                }
            }
        }
    }

    /** Removes the boundary between two key intervals if the last writes to both are too old to cause conflicts. */
    private static void forgetBoundary(TreeMap<Bytes, Long> family, Bytes at, long oldest) {
        Long above = family.get(at);
        Map.Entry<Bytes, Long> below = family.lowerEntry(at);
        if (above != null && above <= oldest && (below == null || below.getValue() <= oldest)) {
            family.remove(at);
        }
    }

    private static long versionAt(TreeMap<Bytes, Long> family, Bytes key) {
        Map.Entry<Bytes, Long> boundary = family.floorEntry(key);
        return boundary == null ? NEVER : boundary.getValue();
    }

    private static NavigableMap<Bytes, Long> within(TreeMap<Bytes, Long> family, KeyRange range) {
        return range.end().isPresent()
                ? family.subMap(range.begin(), true, range.end().get(), false)
                : family.tailMap(range.begin(), true);
    }

    /** The number of ranges. */
    int size() {
        return byAge.size();
    }

    void clear() {
        boundaries.clear();
        byAge.clear();
    }
}
