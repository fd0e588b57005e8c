package io.quorate.kv.rocksdb;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/** Describes the column families that RocksDB must be given to open a database. */
final class FamilyDescriptors {
    private FamilyDescriptors() {}

    /** The descriptors of all column families, beginning with the system family. A new database has only that one. */
    static List<ColumnFamilyDescriptor> of(Path directory, boolean isNew, NativeOptions options)
            throws RocksDBException {
        List<ColumnFamilyDescriptor> families = new ArrayList<>();
        families.add(descriptor(RocksDB.DEFAULT_COLUMN_FAMILY, options));
        for (byte[] name : isNew ? List.<byte[]>of() : others(directory)) {
            families.add(descriptor(name, options));
        }
        return families;
    }

    private static List<byte[]> others(Path directory) throws RocksDBException {
        String system = new String(RocksDB.DEFAULT_COLUMN_FAMILY, StandardCharsets.UTF_8);
        List<byte[]> names = new ArrayList<>();
        try (Options listing = new Options()) {
            for (byte[] name : RocksDB.listColumnFamilies(listing, directory.toString())) {
                if (!new String(name, StandardCharsets.UTF_8).equals(system)) {
                    names.add(name);
                }
            }
        }
        return names;
    }

    private static ColumnFamilyDescriptor descriptor(byte[] name, NativeOptions options) {
        return new ColumnFamilyDescriptor(name, options.family());
    }
}
