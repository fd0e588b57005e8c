package io.quorate.kv.rocksdb;

import io.quorate.api.Bytes;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.DirectSlice;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.WBWIRocksIterator;
import org.rocksdb.WriteBatchWithIndex;

/**
 * Writes that wait in native memory while RocksDB cannot write its files. Queries see them on top of the database, so a
 * node with a full disk still applies committed commands, and serves reads. The node's log has these writes, so a crash
 * loses nothing.
 *
 * <p>Any number of threads may read, but none while another one calls {@link #add} or {@link #close}.
 */
final class WriteBacklog implements AutoCloseable {

    /** The memory that an entry takes in the batch and its index, besides its key and value. */
    private static final int ENTRY_BYTES = 80;

    private final NativeDatabase db;
    private final WriteBatchWithIndex writes = new WriteBatchWithIndex(true);

    /** The families that have entries, by their numbers. */
    private final Map<Integer, ColumnFamilyHandle> families = new HashMap<>();

    private long bytes;

    WriteBacklog(NativeDatabase db) {
        this.db = db;
    }

    /** The memory that the writes take. */
    long bytes() {
        return bytes;
    }

    /** The memory that a write would take. */
    static long bytesOf(PendingWrite change) {
        return (long) ENTRY_BYTES * change.rows().size() + change.rowBytes();
    }

    void add(EncodedBatch batch) throws IOException {
        try {
            for (Row entry : batch.entries()) {
                add(entry);
            }
        } catch (RocksDBException e) {
            throw db.failure("cannot keep a write in memory", e);
        }
    }

    private void add(Row row) throws RocksDBException {
        db.addTo(writes, row);
        families.computeIfAbsent(row.family(), db.handles()::get);
        bytes += ENTRY_BYTES + row.bytes();
    }

    /** An independent copy, for a view that outlives the next write. */
    WriteBacklog copy() throws IOException {
        WriteBacklog copy = new WriteBacklog(db);
        try {
            for (Map.Entry<Integer, ColumnFamilyHandle> family : families.entrySet()) {
                try (WBWIRocksIterator entries = writes.newIterator(family.getValue())) {
                    for (entries.seekToFirst(); entries.isValid(); entries.next()) {
                        WBWIRocksIterator.WriteEntry entry = entries.entry();
                        boolean isPut = entry.getType() == WBWIRocksIterator.WriteType.PUT;
                        Bytes value = isPut ? bytesOf(entry.getValue()) : null;
                        copy.add(new Row(family.getKey(), bytesOf(entry.getKey()), value));
                    }
                }
            }
            return copy;
        } catch (RocksDBException e) {
            copy.close();
            throw db.failure("cannot copy the writes in memory", e);
        }
    }

    /** @param slice null for an empty value */
    private static Bytes bytesOf(@Nullable DirectSlice slice) {
        byte[] copy = new byte[slice == null ? 0 : slice.size()];
        if (slice != null && copy.length > 0) {
            slice.data().get(copy);
        }
        return Bytes.wrap(copy);
    }

    byte @Nullable [] get(ColumnFamilyHandle family, ReadOptions reading, byte[] key) throws IOException {
        return db.read(() -> writes.getFromBatchAndDB(db.rocksDb(), family, reading, key));
    }

    RocksIterator iterator(ColumnFamilyHandle family, ReadOptions reading) {
        return writes.newIteratorWithBase(family, db.iterator(family, reading), reading);
    }

    /**
     * Writes all entries to the database atomically. Queries may go on, since they see the same contents before and
     * after.
     *
     * @throws StoreFullException if the database still refuses writes
     */
    void write() throws IOException {
        // The returned WriteBatch is owned by the WriteBatchWithIndex, so it is not closed here.
        db.writeUnlogged(writes.getWriteBatch());
    }

    @Override
    public void close() {
        writes.close();
    }
}
