package io.quorate.kv;

import java.util.List;

/**
 * The result of a {@link RangeQuery}.
 *
 * @param entries in the order of the query
 * @param hasMore whether the range has more entries than the limit and {@link RangePage#BYTES_MAX} allow; the rest
 *     begins after the last entry
 */
public record RangeResult(List<KvEntry> entries, boolean hasMore) {
    public RangeResult {
        entries = List.copyOf(entries);
    }
}
