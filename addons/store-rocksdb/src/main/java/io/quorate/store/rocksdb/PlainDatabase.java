package io.quorate.store.rocksdb;

import io.quorate.api.Bytes;
import io.quorate.kv.KvContents;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.ConfigOptions;
import org.rocksdb.DBOptions;
import org.rocksdb.OptionsUtil;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;

/** A RocksDB that an application has written itself, as the contents of a new store. */
record PlainDatabase(Path folder) implements KvContents {

    static boolean existsIn(Path folder) {
        return Files.isRegularFile(folder.resolve("CURRENT"));
    }

    @Override
    public long position() {
        return 0;
    }

    /** Changes no file. RocksDB's native library must be loaded. */
    @Override
    public void forEach(Visitor visitor) throws IOException {
        List<ColumnFamilyDescriptor> families = new ArrayList<>();
        List<ColumnFamilyHandle> handles = new ArrayList<>();
        try (ConfigOptions config = new ConfigOptions().setIgnoreUnknownOptions(true);
                DBOptions options = new DBOptions()) {
            // The stored options name the merge operators, and the order of keys.
            OptionsUtil.loadLatestOptions(config, folder.toString(), options, families);
            StoredOptions.of(folder).correct(options, families);
            try (RocksDB database = RocksDB.openReadOnly(options, folder.toString(), families, handles)) {
                try {
                    copy(database, handles, visitor);
                } finally {
                    handles.forEach(ColumnFamilyHandle::close);
                }
            }
        } catch (RocksDBException e) {
            throw new IOException("the RocksDB in " + folder + " cannot be read: " + e.getMessage(), e);
        } finally {
            families.forEach(family -> family.getOptions().close());
        }
    }

    private void copy(RocksDB database, List<ColumnFamilyHandle> handles, Visitor visitor)
            throws RocksDBException, IOException {
        SortedMap<Bytes, ColumnFamilyHandle> byPrefix = new TreeMap<>();
        for (ColumnFamilyHandle handle : handles) {
            byPrefix.put(Layout.prefixOf(Bytes.wrap(handle.getName())), handle);
        }
        visitor.columnFamily(Layout.FAMILY);
        Bytes last = Bytes.EMPTY;
        for (Map.Entry<Bytes, ColumnFamilyHandle> family : byPrefix.entrySet()) {
            try (ReadOptions all = new ReadOptions().setTotalOrderSeek(true).setFillCache(false);
                    RocksIterator rows = database.newIterator(family.getValue(), all)) {
                for (rows.seekToFirst(); rows.isValid(); rows.next()) {
                    Bytes key = family.getKey().concat(Bytes.wrap(rows.key()));
                    if (key.compareTo(last) <= 0) {
                        throw new IOException(
                                "the RocksDB in "
                                        + folder
                                        + " has a comparator of its own, but a store orders keys by their bytes; copy its data with commands instead");
                    }
                    visitor.entry(key, Bytes.wrap(rows.value()));
                    last = key;
                }
                rows.status();
            }
        }
    }
}
