package io.quorate.kv;

import io.quorate.api.Bytes;
import java.util.List;
import java.util.Optional;

/** A point-in-time view of a store. Only one thread may use it, and only while {@link KvStore#read} runs. */
public interface KvView {

    /** A position up to which all operations are visible. The view may also contain later ones. */
    long position();

    /** The names of the column families, in alphabetical order. */
    List<String> columnFamilies();

    /**
     * The value of a key.
     *
     * @throws KvException with {@link KvError.UnknownColumnFamily}
     */
    Optional<Bytes> get(String columnFamily, Bytes key);

    /**
     * A cursor that is not positioned yet.
     *
     * @throws KvException with {@link KvError.UnknownColumnFamily}
     */
    KvCursor cursor(String columnFamily);

    /**
     * A cursor for the keys in {@code range} that is not positioned yet. It need not find keys outside the range, so a
     * store can avoid scanning deleted keys there.
     *
     * @throws KvException with {@link KvError.UnknownColumnFamily}
     */
    default KvCursor cursor(KeyRange range) {
        return cursor(range.columnFamily());
    }

    /**
     * The first entry in a range.
     *
     * @throws KvException with {@link KvError.UnknownColumnFamily}
     */
    default Optional<KvEntry> first(KeyRange range) {
        KvCursor cursor = cursor(range);
        boolean inside = cursor.seek(range.begin())
                && (range.end().isEmpty() || cursor.key().compareTo(range.end().get()) < 0);
        return inside ? Optional.of(new KvEntry(cursor.key(), cursor.value())) : Optional.empty();
    }
}
