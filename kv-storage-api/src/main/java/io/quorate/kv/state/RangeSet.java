package io.quorate.kv.state;

import io.quorate.api.Bytes;
import io.quorate.kv.KeyRange;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A union of key ranges.
 *
 * <p>Invariant: the stored ranges neither overlap nor touch.
 */
final class RangeSet {

    /**
     * The first or last part of a range. The part lies either entirely inside the set or entirely outside.
     *
     * @param rest the remainder of the range, which may be empty
     */
    record Piece(KeyRange range, boolean isInside, KeyRange rest) {}

    /** For each column family, a map from the beginning of each range to its end. */
    private final Map<String, TreeMap<Bytes, Optional<Bytes>>> families = new HashMap<>();

    /** Splits off the first {@link Piece} of {@code range}. The range must not be empty. */
    Piece firstPiece(KeyRange range) {
        TreeMap<Bytes, Optional<Bytes>> ends = endsOf(range);
        Map.Entry<Bytes, Optional<Bytes>> below = ends.floorEntry(range.begin());
        return below != null && isBelow(range.begin(), below.getValue())
                ? split(range, true, below.getValue())
                : split(range, false, Optional.ofNullable(ends.higherKey(range.begin())));
    }

    /** Splits off the last {@link Piece} of {@code range}. The range must not be empty. */
    Piece lastPiece(KeyRange range) {
        TreeMap<Bytes, Optional<Bytes>> ends = endsOf(range);
        Map.Entry<Bytes, Optional<Bytes>> below =
                range.end().isPresent() ? ends.lowerEntry(range.end().get()) : ends.lastEntry();
        if (below == null) {
            return splitLast(range, false, range.begin());
        }
        Optional<Bytes> end = below.getValue();
        return end.isPresent() && isBelow(end.get(), range.end())
                ? splitLast(range, false, end.get())
                : splitLast(range, true, below.getKey());
    }

    private static Piece splitLast(KeyRange range, boolean isInside, Bytes at) {
        String family = range.columnFamily();
        Bytes begin = at.compareTo(range.begin()) > 0 ? at : range.begin();
        return new Piece(
                new KeyRange(family, begin, range.end()),
                isInside,
                new KeyRange(family, range.begin(), Optional.of(begin)));
    }

    private static Piece split(KeyRange range, boolean isInside, Optional<Bytes> at) {
        String family = range.columnFamily();
        return at.isPresent() && isBelow(at.get(), range.end())
                ? new Piece(
                        new KeyRange(family, range.begin(), at), isInside, new KeyRange(family, at.get(), range.end()))
                : new Piece(range, isInside, new KeyRange(family, Bytes.EMPTY, Optional.of(Bytes.EMPTY)));
    }

    void add(KeyRange range) {
        if (range.isEmpty()) {
            return;
        }
        TreeMap<Bytes, Optional<Bytes>> ends = endsOf(range);
        Map.Entry<Bytes, Optional<Bytes>> below = ends.floorEntry(range.begin());
        Bytes begin = below != null && reaches(below.getValue(), range.begin()) ? below.getKey() : range.begin();
        Optional<Bytes> end = range.end();
        for (Map.Entry<Bytes, Optional<Bytes>> next = ends.ceilingEntry(begin);
                next != null && reaches(end, next.getKey());
                next = ends.ceilingEntry(begin)) {
            ends.remove(next.getKey());
            Optional<Bytes> joined = next.getValue();
            if (end.isPresent() && isBelow(end.get(), joined)) {
                end = joined;
            }
        }
        ends.put(begin, end);
    }

    /** Whether a key is below the end of a range. */
    static boolean isBelow(Bytes key, Optional<Bytes> end) {
        return end.isEmpty() || key.compareTo(end.get()) < 0;
    }

    private static boolean reaches(Optional<Bytes> end, Bytes key) {
        return end.isEmpty() || key.compareTo(end.get()) <= 0;
    }

    private TreeMap<Bytes, Optional<Bytes>> endsOf(KeyRange range) {
        return families.computeIfAbsent(range.columnFamily(), name -> new TreeMap<>());
    }
}
