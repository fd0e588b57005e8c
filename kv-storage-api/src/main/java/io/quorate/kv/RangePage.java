package io.quorate.kv;

import io.quorate.api.Bytes;
import java.util.ArrayList;
import java.util.List;

/**
 * Fills a {@link RangeResult} up to the limit of its query, and up to {@link #BYTES_MAX}, so that a response takes
 * bounded memory however large the values are. The first entry always fits.
 */
public final class RangePage {

    /** The largest size of the keys and values of one response. The first entry may exceed it. */
    public static final int BYTES_MAX = 4 << 20;

    private static final int ENTRY_OVERHEAD_BYTES = 16;

    private final RangeQuery query;
    private final List<KvEntry> entries = new ArrayList<>();
    private int passed;
    private long bytes;
    private boolean full;

    public RangePage(RangeQuery query) {
        this.query = query;
    }

    /**
     * Adds the next entry of the range, in the order of the query, or skips it because of the offset.
     *
     * @param value ignored if the query wants keys only
     * @return false if the entry does not fit; the page then ends before this entry
     */
    public boolean add(Bytes key, Bytes value) {
        if (passed < query.offset()) {
            passed++;
            return true;
        }
        Bytes shown = query.keysOnly() ? Bytes.EMPTY : value;
        long size = (long) ENTRY_OVERHEAD_BYTES + key.size() + shown.size();
        full |= entries.size() == query.limit() || (!entries.isEmpty() && bytes + size > BYTES_MAX);
        if (full) {
            return false;
        }
        entries.add(new KvEntry(key, shown));
        bytes += size;
        return true;
    }

    /** The entries that were added, and whether there are more. */
    public RangeResult result() {
        return new RangeResult(entries, full);
    }
}
