package io.quorate.kv.state;

import io.quorate.api.Bytes;
import io.quorate.kv.KeyRange;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/**
 * The newest versions that wrote into one column family.
 *
 * <p>Invariant: {@link #ranges} divides the keys into segments. A segment begins at the key of an
 * entry, and the newest range that covers it was written at the version of the entry. No range
 * covers the keys before the first entry.
 */
final class WrittenFamily {

    private static final long NEVER = KeyVersions.NEVER;

    /** After this number of writes without a query for a range, {@link #ordered} is dropped. */
    private static final int UNASKED_MAX = 100_000;

    /** The single keys. */
    private final KeyVersions keys = new KeyVersions(ThreadLocalRandom.current().nextLong());

    /**
     * The same versions in the order of the keys. Kept only while ranges are queried, since
     * ordering is slow.
     */
    private @Nullable TreeMap<Bytes, Long> ordered;

    private int unasked;

    private final TreeMap<Bytes, Long> ranges = new TreeMap<>();

    void addKey(Bytes key, long version) {
        keys.put(key, version);
        if (ordered != null) {
            if (++unasked > UNASKED_MAX) {
                ordered = null;
            } else {
                ordered.put(key, version);
            }
        }
    }

    void forgetKey(Bytes key, long version) {
        if (keys.remove(key, version) && ordered != null) {
            ordered.remove(key);
        }
    }

    void addRange(KeyRange range, long version) {
        Optional<Bytes> end = range.end();
        long behind = end.map(this::rangeAt).orElse(NEVER);
        part(ranges, range).clear();
        ranges.put(range.begin(), version);
        end.ifPresent(key -> ranges.put(key, behind));
    }

    void forgetRange(KeyRange range, long oldest) {
        forgetBorder(range.begin(), oldest);
        range.end().ifPresent(end -> forgetBorder(end, oldest));
    }

    /** Removes a border between two old segments. */
    private void forgetBorder(Bytes at, long oldest) {
        Long above = ranges.get(at);
        if (above == null || above > oldest) {
            return;
        }
        Map.Entry<Bytes, Long> below = ranges.lowerEntry(at);
        if (below == null || below.getValue() <= oldest) {
            ranges.remove(at);
        }
    }

    /** The newest version that wrote into a range that is not empty. */
    long newestIn(KeyRange range) {
        long newest = rangeAt(range.begin());
        for (long version : part(ranges, range).values()) {
            newest = Math.max(newest, version);
        }
        if (isPoint(range)) {
            return Math.max(newest, keys.get(range.begin()));
        }
        for (long version : part(ordered(), range).values()) {
            newest = Math.max(newest, version);
        }
        return newest;
    }

    private static boolean isPoint(KeyRange range) {
        int last = range.begin().size();
        return range.end().isPresent()
                && range.end().get().size() == last + 1
                && range.end().get().get(last) == 0
                && range.end().get().startsWith(range.begin());
    }

    private TreeMap<Bytes, Long> ordered() {
        TreeMap<Bytes, Long> known = ordered;
        if (known == null) {
            known = new TreeMap<>();
            keys.forEach(known::put);
            ordered = known;
        }
        unasked = 0;
        return known;
    }

    private long rangeAt(Bytes key) {
        Map.Entry<Bytes, Long> segment = ranges.floorEntry(key);
        return segment == null ? NEVER : segment.getValue();
    }

    private static NavigableMap<Bytes, Long> part(TreeMap<Bytes, Long> all, KeyRange range) {
        return range.end().isPresent()
                ? all.subMap(range.begin(), true, range.end().get(), false)
                : all.tailMap(range.begin(), true);
    }

    /** The number of single keys and borders of ranges. */
    int size() {
        return keys.size() + ranges.size();
    }
}
