package io.quorate.kv.state;

import io.quorate.api.Bytes;
import io.quorate.kv.KeyRange;
import io.quorate.kv.KvEntry;
import io.quorate.kv.RangePage;
import io.quorate.kv.RangeQuery;
import io.quorate.kv.RangeResult;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Reads a client column family at a version. The value of a key comes from its newest deferred write up to that
 * version. If there is none, it is the old value (before-image) saved by the key's first later write. Failing that, it
 * is the stored value.
 *
 * @param incarnation the version that created the column family
 */
record FamilyReader(StateView state, String family, long incarnation, long version) {

    /** The same column family at another readable version. */
    FamilyReader at(long other) {
        return new FamilyReader(state, family, incarnation, other);
    }

    Optional<Bytes> get(Bytes key) {
        return get(key, () -> state.store().get(family, key));
    }

    private Optional<Bytes> get(Bytes key, Supplier<Optional<Bytes>> stored) {
        if (state.meta().isDeferred(version)) {
            return state.window().valueAt(version, incarnation, key, stored);
        }
        return beforeImage(key).map(Layout::valueOf).orElseGet(stored);
    }

    /**
     * The old value that was saved by the first write after {@link #version} that changed the key's value, whether it
     * is stored in a {@link HistoryPack} or as a separate entry.
     */
    private Optional<Bytes> beforeImage(Bytes key) {
        Write newest = state.window().newest(incarnation, key);
        if (newest == null || newest.version() <= version || !StateRecords.exist(state.store())) {
            return Optional.empty();
        }
        Write packed = state.window().firstPacked(version, state.meta().newestPacked(), incarnation, key);
        KeyRange earlier = new KeyRange(
                Layout.FAMILY,
                Layout.before(incarnation, key, version + 1),
                Optional.of(Layout.before(incarnation, key, packed == null ? Long.MAX_VALUE : packed.version())));
        return state.store()
                .first(earlier)
                .map(KvEntry::value)
                .or(() -> Optional.ofNullable(packed)
                        .map(write -> Bytes.wrap(write.image().toByteArray())));
    }

    RangeResult range(RangeQuery query) {
        RangePage page = new RangePage(query);
        forEach(query.range(), query.reverse(), page::add);
        return page.result();
    }

    void forEach(KeyRange range, boolean reverse, Changes.Visitor visitor) {
        if (!range.isEmpty()) {
            WindowMerge merge = merge(range, reverse, visitor);
            StateRecords.scan(state.store(), range, reverse, merge);
            merge.finish();
        }
    }

    /**
     * Returns a visitor that receives the stored entries of a range, merges them with the history, and passes the
     * entries as of {@link #version} on to {@code visitor}.
     */
    WindowMerge merge(KeyRange range, boolean reverse, Changes.Visitor visitor) {
        long above = Math.min(version, state.meta().storedThrough());
        return new WindowMerge(
                state.window().keys(above, incarnation, range, reverse),
                (key, stored) -> get(key, () -> stored),
                visitor);
    }
}
