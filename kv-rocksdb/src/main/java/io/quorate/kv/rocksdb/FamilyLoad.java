package io.quorate.kv.rocksdb;

import java.io.IOException;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/** What a family takes in RocksDB, including its deleted and overwritten keys. */
record FamilyLoad(long memtableEntries, long memtableBytes, long tableBytes) {

    static FamilyLoad of(NativeDatabase db, ColumnFamilyHandle family) throws IOException {
        RocksDB rocks = db.rocksDb();
        try {
            return new FamilyLoad(
                    rocks.getLongProperty(family, "rocksdb.num-entries-active-mem-table")
                            + rocks.getLongProperty(family, "rocksdb.num-entries-imm-mem-tables"),
                    rocks.getLongProperty(family, "rocksdb.cur-size-all-mem-tables"),
                    rocks.getLongProperty(family, "rocksdb.live-sst-files-size"));
        } catch (RocksDBException e) {
            throw db.failure("cannot estimate its size", e);
        }
    }

    long bytes() {
        return memtableBytes + tableBytes;
    }
}
