package io.quorate.kv.rocksdb;

import io.quorate.api.Bytes;
import org.jspecify.annotations.Nullable;

/**
 * A key with its value.
 *
 * @param family the number of its column family in RocksDB, which a database never reuses
 * @param value null if the key is deleted, or does not exist
 */
record Row(int family, Bytes key, @Nullable Bytes value) {

    /** The size of the key and the value. */
    long bytes() {
        return (long) key.size() + (value == null ? 0 : value.size());
    }
}
