package io.quorate.kv.state;

import io.quorate.api.Bytes;
import io.quorate.kv.KeyRange;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The newest versions that wrote whole ranges, as far back as conflicts depend on them.
 *
 * <p>Invariant: the borders of a column family divide its keys into parts. A part begins at its
 * border, and the newest range that covers it was written at the border's version. No range covers
 * the keys before the first border.
 */
final class WrittenRanges {

    private static final long NEVER = 0;

    private record Written(long version, KeyRange range) {}

    /** By column family. */
    private final Map<String, TreeMap<Bytes, Long>> borders = new HashMap<>();

    private final ArrayDeque<Written> byAge = new ArrayDeque<>();

    /** Adds a range, at a version that is not below those added before. */
    void add(KeyRange range, long version) {
        if (range.isEmpty()) {
            return;
        }
        Invariant.check(
                version > NEVER && (byAge.isEmpty() || byAge.getLast().version() <= version),
                "a range of version %d is added out of order",
                version);
        TreeMap<Bytes, Long> family =
                borders.computeIfAbsent(range.columnFamily(), name -> new TreeMap<>());
        long behind = range.end().map(end -> versionAt(family, end)).orElse(NEVER);
        within(family, range).clear();
        family.put(range.begin(), version);
        range.end().ifPresent(end -> family.put(end, behind));
        byAge.add(new Written(version, range));
    }

    /** The newest version that wrote into a range that is not empty; 0 if none did. */
    long newestIn(KeyRange range) {
        TreeMap<Bytes, Long> family = borders.get(range.columnFamily());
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
            TreeMap<Bytes, Long> family = borders.get(range.columnFamily());
            if (family != null) {
                forgetBorder(family, range.begin(), oldest);
                range.end().ifPresent(end -> forgetBorder(family, end, oldest));
                if (family.isEmpty()) {
                    borders.remove(range.columnFamily());
                }
            }
        }
    }

    /** Removes a border between two old parts. */
    private static void forgetBorder(TreeMap<Bytes, Long> family, Bytes at, long oldest) {
        Long above = family.get(at);
        Map.Entry<Bytes, Long> below = family.lowerEntry(at);
        if (above != null && above <= oldest && (below == null || below.getValue() <= oldest)) {
            family.remove(at);
        }
    }

    private static long versionAt(TreeMap<Bytes, Long> family, Bytes key) {
        Map.Entry<Bytes, Long> border = family.floorEntry(key);
        return border == null ? NEVER : border.getValue();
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
        borders.clear();
        byAge.clear();
    }
}
