package io.quorate.kv.rocksdb;

import java.io.IOException;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksIterator;

/**
 * What a query reads: a database, overlaid with the {@link WriteBacklog} of writes that wait for
 * disk space, if there is one.
 */
record Contents(NativeDatabase db, @Nullable WriteBacklog backlog) {

    byte @Nullable [] get(ColumnFamilyHandle family, byte[] key) throws IOException {
        if (backlog == null) {
            return db.get(family, key);
        }
        try (ReadOptions reading = new ReadOptions()) {
            return backlog.get(family, reading, key);
        }
    }

    byte @Nullable [] get(ColumnFamilyHandle family, ReadOptions reading, byte[] key)
            throws IOException {
        return backlog == null ? db.get(family, reading, key) : backlog.get(family, reading, key);
    }

    RocksIterator iterator(ColumnFamilyHandle family, ReadOptions reading) {
        return backlog == null ? db.iterator(family, reading) : backlog.iterator(family, reading);
    }

    /**
     * @param reading read options with a RocksDB snapshot; they must stay open as long as the
     *     cursor
     */
    RocksCursor cursor(ColumnFamilyHandle family, ReadOptions reading) {
        return new RocksCursor(db, () -> iterator(family, reading));
    }
}
