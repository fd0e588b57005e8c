package io.quorate.kv.program;

import io.quorate.api.Bytes;
import io.quorate.kv.RangeQuery;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * A set of keys, as ranges. Internal.
 *
 * @param bounds ascending; the first key of a range and the first key after it take turns, and the last range may have
 *     no end
 * @hidden
 */
public record KeyRanges(List<Bytes> bounds) {

    public static final KeyRanges NONE = new KeyRanges(List.of());
    public static final KeyRanges ALL = new KeyRanges(List.of(Bytes.EMPTY));

    /**
     * Checks the order.
     *
     * @throws IllegalArgumentException if the bounds do not ascend
     */
    public KeyRanges {
        bounds = List.copyOf(bounds);
        for (int i = 1; i < bounds.size(); i++) {
            if (bounds.get(i - 1).compareTo(bounds.get(i)) >= 0) {
                throw new IllegalArgumentException("the bounds of key ranges must ascend");
            }
        }
    }

    /** The keys from {@code begin} up to {@code end}, which must be above it. */
    public static KeyRanges of(Bytes begin, Optional<Bytes> end) {
        return new KeyRanges(end.map(last -> List.of(begin, last)).orElse(List.of(begin)));
    }

    /** Unites by halves, since each union takes time for all ranges so far. */
    public static KeyRanges unionOf(List<KeyRanges> parts) {
        int half = parts.size() / 2;
        if (half == 0) {
            return parts.isEmpty() ? NONE : parts.get(0);
        }
        return unionOf(parts.subList(0, half)).union(unionOf(parts.subList(half, parts.size())));
    }

    public KeyRanges union(KeyRanges other) {
        List<Bytes> candidates = new ArrayList<>(bounds);
        candidates.addAll(other.bounds);
        Collections.sort(candidates);
        List<Bytes> merged = new ArrayList<>();
        for (Bytes bound : candidates) {
            if ((contains(bound) || other.contains(bound)) != isInside(merged.size())) {
                merged.add(bound);
            }
        }
        return new KeyRanges(merged);
    }

    public boolean contains(Bytes key) {
        return isInside(boundsThrough(key));
    }

    /** Whether it has {@code begin}, and all keys from there up to {@code end}. */
    public boolean covers(Bytes begin, Optional<Bytes> end) {
        int passed = boundsThrough(begin);
        return isInside(passed)
                && (passed == bounds.size() || (end.isPresent() && end.get().compareTo(bounds.get(passed)) <= 0));
    }

    public boolean coversPrefix(Bytes prefix) {
        return covers(prefix, RangeQuery.afterPrefix(prefix));
    }

    public boolean isAll() {
        return bounds.size() == 1 && bounds.get(0).isEmpty();
    }

    public boolean isEmpty() {
        return bounds.isEmpty();
    }

    private int boundsThrough(Bytes key) {
        int found = Collections.binarySearch(bounds, key);
        return found >= 0 ? found + 1 : -found - 1;
    }

    private static boolean isInside(int boundsPassed) {
        return boundsPassed % 2 == 1;
    }
}
