package io.quorate.kv;

import io.quorate.api.Bytes;
import java.util.List;
import java.util.Optional;

/**
 * A request for a range of a column family, in key order.
 *
 * @param columnFamily the column family
 * @param begin the smallest key of the range; empty to begin at the first key
 * @param end the smallest key after the range; absent for no end
 * @param offset how many entries to skip, from 0 up
 * @param limit the most entries to return, from 1 up
 * @param reverse whether to return the keys in descending order
 * @param keysOnly whether to omit the values; all are then empty
 */
public record RangeQuery(
        String columnFamily,
        Bytes begin,
        Optional<Bytes> end,
        int offset,
        int limit,
        boolean reverse,
        boolean keysOnly) {

    public RangeQuery {
        if (limit < 1) {
            throw new KvException(new KvError.Invalid("range limit " + limit + " is not positive"));
        }
        if (offset < 0) {
            throw new KvException(new KvError.Invalid("range offset " + offset + " is negative"));
        }
        if (end.isPresent() && begin.compareTo(end.get()) > 0) {
            throw new KvException(new KvError.Invalid("the range ends before it begins"));
        }
    }

    /** A query without an offset. */
    public RangeQuery(
            String columnFamily, Bytes begin, Optional<Bytes> end, int limit, boolean reverse, boolean keysOnly) {
        this(columnFamily, begin, end, 0, limit, reverse, keysOnly);
    }

    /**
     * A copy of this query in which each bound is inclusive or exclusive, as specified.
     *
     * @param beginOrEqual whether a key equal to {@code begin} is in the range
     * @param endOrEqual whether a key equal to {@code end} is in the range
     */
    public RangeQuery selecting(boolean beginOrEqual, boolean endOrEqual) {
        Bytes first = beginOrEqual ? begin : KeyRange.after(begin);
        Optional<Bytes> behind = endOrEqual ? end.map(KeyRange::after) : end;
        // If both bounds are the same key and exclusive, the range is empty.
        Bytes from = behind.isPresent() && first.compareTo(behind.get()) > 0 ? begin : first;
        return new RangeQuery(columnFamily, from, behind, offset, limit, reverse, keysOnly);
    }

    /** The complete range, regardless of offset and limit. */
    public KeyRange range() {
        return new KeyRange(columnFamily, begin, end);
    }

    /** The keys that the result depends on: a write to any other key would not have changed it. */
    public KeyRange seenBy(RangeResult result) {
        List<KvEntry> entries = result.entries();
        if (!result.hasMore() || entries.isEmpty()) {
            return range();
        }
        Bytes last = entries.get(entries.size() - 1).key();
        return reverse
                ? new KeyRange(columnFamily, last, end)
                : new KeyRange(columnFamily, begin, Optional.of(KeyRange.after(last)));
    }

    /** A query for the keys that start with {@code prefix}, without their values. */
    public static RangeQuery prefix(String columnFamily, Bytes prefix, int limit) {
        return new RangeQuery(columnFamily, prefix, afterPrefix(prefix), limit, false, true);
    }

    /** The smallest key above all that start with {@code prefix}; absent if there is none. */
    public static Optional<Bytes> afterPrefix(Bytes prefix) {
        int last = prefix.size() - 1;
        while (last >= 0 && prefix.get(last) == (byte) 0xFF) {
            last--;
        }
        if (last < 0) {
            return Optional.empty();
        }
        byte[] next = prefix.slice(0, last + 1).toByteArray();
        next[last]++;
        return Optional.of(Bytes.wrap(next));
    }
}
