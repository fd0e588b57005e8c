package io.quorate.store.rocksdb;

import io.quorate.api.Bytes;
import io.quorate.kv.KvEntry;
import io.quorate.kv.RangeQuery;
import java.util.Iterator;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One column family of a {@link RocksStore}, as a command or a query sees it. Keys are ordered as unsigned bytes. A
 * command sees its own changes, also in a stream that it has begun before. This object and its streams end with their
 * command or query.
 */
public interface KeyValues {

    Optional<Bytes> get(Bytes key);

    /**
     * Sets a key.
     *
     * @throws IllegalStateException in a query
     */
    void put(Bytes key, Bytes value);

    /**
     * Removes a key, whether it exists or not.
     *
     * @throws IllegalStateException in a query
     */
    void delete(Bytes key);

    /**
     * Removes the keys of a {@link #range}, and returns how many there were. Each counts as a change of the command,
     * and takes about 200 bytes of the heap until the commit.
     *
     * @throws IllegalStateException in a query, if there are any
     */
    default long deleteRange(Bytes begin, Optional<Bytes> end) {
        long count = 0;
        for (Iterator<KvEntry> entries = range(begin, end).iterator(); entries.hasNext(); count++) {
            delete(entries.next().key());
        }
        return count;
    }

    /**
     * The entries of a range, the smallest key first. They are read as the stream needs them, and it need not be
     * closed.
     *
     * @param begin the smallest key in the range
     * @param end the smallest key after the range; absent for no end
     */
    Stream<KvEntry> range(Bytes begin, Optional<Bytes> end);

    /** As {@link #range}, the largest key first. */
    Stream<KvEntry> reverseRange(Bytes begin, Optional<Bytes> end);

    /** As {@link #range}, for the keys that begin with {@code prefix}. */
    default Stream<KvEntry> withPrefix(Bytes prefix) {
        return range(prefix, RangeQuery.afterPrefix(prefix));
    }

    /**
     * Another column family in the same transaction. It need not be created. The one that commands and queries get is
     * named {@code default}.
     *
     * @param name 1 to 255 bytes in UTF-8
     */
    KeyValues columnFamily(String name);
}
