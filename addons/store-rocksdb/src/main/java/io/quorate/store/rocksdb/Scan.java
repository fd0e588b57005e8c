package io.quorate.store.rocksdb;

import io.quorate.api.Bytes;
import io.quorate.kv.KeyRange;
import io.quorate.kv.KvEntry;
import java.util.Iterator;
import java.util.NavigableMap;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads a range of committed rows, with the uncommitted changes above them. It looks the changes up anew at each step,
 * so the result does not depend on which rows are committed already.
 */
final class Scan {

    private final Iterator<KvEntry> committed;
    private final NavigableMap<Bytes, Optional<Bytes>> changes;
    private final boolean isReverse;
    private KeyRange rest;

    /** The first committed row in {@link #rest}, once it has been read. */
    private @Nullable KvEntry ahead;

    Scan(CommittedRows rows, NavigableMap<Bytes, Optional<Bytes>> changes, KeyRange range, boolean isReverse) {
        this.committed = rows.scan(range, isReverse);
        this.changes = changes;
        this.isReverse = isReverse;
        this.rest = range;
    }

    static boolean contains(KeyRange range, Bytes key) {
        return key.compareTo(range.begin()) >= 0
                && range.end().map(end -> key.compareTo(end) < 0).orElse(true);
    }

    /** What is left of a range after one of its keys. */
    static KeyRange beyond(KeyRange range, Bytes key, boolean isReverse) {
        return isReverse
                ? new KeyRange(range.columnFamily(), range.begin(), Optional.of(key))
                : new KeyRange(range.columnFamily(), KeyRange.after(key), range.end());
    }

    /** Empty at the end. */
    Optional<KvEntry> next() {
        for (Bytes key = nextKey(); key != null; key = nextKey()) {
            Optional<Bytes> stored = Optional.empty();
            if (ahead != null && ahead.key().equals(key)) {
                stored = Optional.of(ahead.value());
                ahead = null;
            }
            rest = beyond(rest, key, isReverse);
            Optional<Bytes> value = changes.getOrDefault(key, stored);
            if (value.isPresent()) {
                return Optional.of(new KvEntry(key, value.get()));
            }
        }
        return Optional.empty();
    }

    private @Nullable Bytes nextKey() {
        if (ahead == null && committed.hasNext()) {
            ahead = committed.next();
        }
        Bytes changed = nextChangedKey();
        if (ahead == null || changed == null) {
            return ahead == null ? changed : ahead.key();
        }
        return (changed.compareTo(ahead.key()) < 0) != isReverse ? changed : ahead.key();
    }

    private @Nullable Bytes nextChangedKey() {
        // Every range has an end, since no name in UTF-8 consists of bytes 0xFF.
        Bytes key = isReverse ? changes.lowerKey(rest.end().orElseThrow()) : changes.ceilingKey(rest.begin());
        return key != null && contains(rest, key) ? key : null;
    }
}
