package io.quorate.kv.state;

import io.quorate.api.Bytes;
import io.quorate.kv.ColumnFamilies;
import io.quorate.kv.KeyRange;
import io.quorate.kv.KvCursor;
import io.quorate.kv.KvStore;
import io.quorate.kv.KvView;
import io.quorate.kv.RangeQuery;
import java.util.Optional;
import java.util.TreeMap;

/** Reads the records of the hidden column family, whose keys {@link Layout} defines. */
final class StateRecords {

    private StateRecords() {}

    /** Receives the records under a prefix. */
    interface Visitor {
        /**
         * Receives one record.
         *
         * @param key without the prefix
         */
        void record(Bytes key, Bytes value);
    }

    /** Whether the state's records exist, which they do once any command was applied. */
    static boolean exist(KvView view) {
        return view.columnFamilies().contains(Layout.FAMILY);
    }

    static Meta meta(KvView view) {
        return packedMeta(view).common();
    }

    static PackedMeta packedMeta(KvView view) {
        return record(view, Layout.PACKED_META)
                .map(PackedMeta::decode)
                .orElseGet(() -> PackedMeta.withoutPacks(plainMeta(view)));
    }

    private static Meta plainMeta(KvView view) {
        return record(view, Layout.META).map(Meta::decode).orElse(Meta.NEW);
    }

    static TimeOffset timeOffset(KvView view) {
        return record(view, Layout.TIME_OFFSET)
                .map(bytes -> TimeOffset.decode(bytes).orElseThrow(() -> Meta.unknownFormat(bytes)))
                .orElse(TimeOffset.NONE);
    }

    private static Optional<Bytes> record(KvView view, Bytes key) {
        return exist(view) ? view.get(Layout.FAMILY, key) : Optional.empty();
    }

    /** The version that created a column family, if it exists. */
    static Optional<Long> incarnation(KvView view, String name) {
        if (name.equals(KvStore.DEFAULT_COLUMN_FAMILY)) {
            return Optional.of(0L);
        }
        return record(view, Layout.family(name)).map(created -> Layout.number(created, 0));
    }

    /** The column families that clients see, with the versions that created them. */
    static TreeMap<String, Long> families(KvView view) {
        TreeMap<String, Long> families = new TreeMap<>();
        families.put(KvStore.DEFAULT_COLUMN_FAMILY, 0L);
        if (exist(view)) {
            forEach(view, Layout.FAMILIES, (name, created) -> families.put(name.toUtf8(), Layout.number(created, 0)));
        }
        return families;
    }

    static void forEach(KvView view, Bytes prefix, Visitor visitor) {
        scan(view, new KeyRange(Layout.FAMILY, prefix, RangeQuery.afterPrefix(prefix)), false, (key, value) -> {
            visitor.record(key.slice(prefix.size(), key.size()), value);
            return true;
        });
    }

    /** Visits the entries of a range, until the visitor returns false. */
    static void scan(KvView view, KeyRange range, boolean reverse, Changes.Visitor visitor) {
        KvCursor cursor = view.cursor(range);
        boolean isValid = reverse ? cursor.seekBelow(range.end()) : cursor.seek(range.begin());
        while (isValid) {
            Bytes key = cursor.key();
            boolean isInside = reverse
                    ? key.compareTo(range.begin()) >= 0
                    : range.end().isEmpty() || key.compareTo(range.end().get()) < 0;
            if (!isInside || !visitor.entry(key, cursor.value())) {
                return;
            }
            if (reverse) {
                cursor.previous();
            } else {
                cursor.next();
            }
            isValid = cursor.isValid();
        }
    }

    /**
     * Checks that a store is empty, or was written through a {@link VersionedStore}.
     *
     * @throws IllegalStateException if it was not
     */
    static void requireVersioned(KvView view, TreeMap<String, Long> families) {
        TreeMap<String, Long> others = new TreeMap<>();
        for (String name : view.columnFamilies()) {
            if (!ColumnFamilies.isHidden(name)) {
                others.put(name, 0L);
            }
        }
        KvCursor entries = view.cursor(KvStore.DEFAULT_COLUMN_FAMILY);
        boolean written = !exist(view) && entries.seek(Bytes.EMPTY);
        if (written || !others.keySet().equals(families.keySet())) {
            throw new IllegalStateException(
                    "the store holds column families " + others.keySet() + " that were not written with versions");
        }
    }
}
