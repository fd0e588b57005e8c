package io.quorate.kv.rocksdb;

import io.quorate.api.Bytes;
import io.quorate.kv.KeyRange;
import io.quorate.kv.KvCursor;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksIterator;
import org.rocksdb.Snapshot;

/**
 * What a query reads: a database, overlaid with the {@link WriteBacklog} of writes that wait for disk space, if there
 * is one, and with the rows of its {@link WriteBuffers}.
 */
record Contents(NativeDatabase db, @Nullable WriteBacklog backlog, WriteBuffers.State buffered) {

    /** Contents with a snapshot of RocksDB that fits their buffered rows. */
    record Pinned(Contents contents, Snapshot snapshot) {}

    /** @param reading null to read the newest state */
    byte @Nullable [] get(Family family, @Nullable ReadOptions reading, Bytes key) throws IOException {
        Row row = buffered.get(family.number(), key);
        if (row != null) {
            Bytes value = row.value();
            return value == null ? null : value.toByteArray();
        }
        return reading == null
                ? getStored(family.handle(), key.toByteArray())
                : getStored(family.handle(), reading, key.toByteArray());
    }

    private byte @Nullable [] getStored(ColumnFamilyHandle family, byte[] key) throws IOException {
        if (backlog == null) {
            return db.get(family, key);
        }
        try (ReadOptions reading = new ReadOptions()) {
            return backlog.get(family, reading, key);
        }
    }

    private byte @Nullable [] getStored(ColumnFamilyHandle family, ReadOptions reading, byte[] key) throws IOException {
        return backlog == null ? db.get(family, reading, key) : backlog.get(family, reading, key);
    }

    /**
     * Opens a cursor that need not find keys outside {@code range}.
     *
     * @param reading read options with a RocksDB snapshot; they must stay open as long as the cursor
     */
    Scan scan(Family family, ReadOptions reading, KeyRange range) {
        RocksCursor stored = new RocksCursor(db, () -> iterator(family.handle(), reading));
        KvCursor merged = stored;
        for (RowBuffer.Prefix buffer : buffered.of(family.number())) {
            merged = MergedCursor.of(merged, buffer, family.number(), range);
        }
        return new Scan(merged, stored);
    }

    private RocksIterator iterator(ColumnFamilyHandle family, ReadOptions reading) {
        return backlog == null ? db.iterator(family, reading) : backlog.iterator(family, reading);
    }

    /** A cursor, and the one below it that has to be closed. */
    record Scan(KvCursor cursor, RocksCursor stored) implements AutoCloseable {
        @Override
        public void close() {
            stored.close();
        }
    }
}
