package io.quorate.store.rocksdb;

import io.quorate.api.Bytes;
import io.quorate.kv.KeyRange;
import io.quorate.kv.KvStore;
import io.quorate.kv.RangeQuery;
import java.util.Optional;

/**
 * The keys in the underlying store, which has one column family. A session row's key follows a zero byte. An
 * application's key follows the length and the name of its column family.
 */
final class Layout {

    static final String FAMILY = KvStore.DEFAULT_COLUMN_FAMILY;
    static final Bytes SESSIONS = Bytes.wrap(new byte[] {0});
    static final KeyRange DATA = new KeyRange(FAMILY, Bytes.wrap(new byte[] {1}), Optional.empty());

    private static final int NAME_BYTES_MAX = 255;

    private Layout() {}

    /** What all keys of a column family begin with. */
    static Bytes prefixOf(Bytes name) {
        if (name.isEmpty() || name.size() > NAME_BYTES_MAX) {
            throw new IllegalArgumentException(
                    "the name of a column family has 1 to " + NAME_BYTES_MAX + " bytes, not " + name.size());
        }
        return Bytes.wrap(new byte[] {(byte) name.size()}).concat(name);
    }

    static KeyRange range(Bytes prefix, Bytes begin, Optional<Bytes> end) {
        return new KeyRange(
                FAMILY, prefix.concat(begin), end.map(prefix::concat).or(() -> RangeQuery.afterPrefix(prefix)));
    }
}
