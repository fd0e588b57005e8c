package io.quorate.kv.rocksdb;

import io.quorate.kv.KvError;
import io.quorate.kv.KvException;
import java.util.Map;
import org.rocksdb.ColumnFamilyHandle;

/**
 * A column family.
 *
 * @param name its name in this store
 * @param id unique in its database as long as it is open; part of the name in RocksDB
 * @param handle the family in RocksDB
 * @param number its number there
 */
record Family(String name, long id, ColumnFamilyHandle handle, int number) {

    private static final String PREFIX = "family-";

    Family(String name, long id, ColumnFamilyHandle handle) {
        this(name, id, handle, handle.getID());
    }

    /** The name in RocksDB of the family {@code id}: nothing that a user chose is part of it. */
    static String nativeName(long id) {
        return PREFIX + id;
    }

    /** Looks up a column family, or throws {@link KvError.UnknownColumnFamily}. */
    static Family find(Map<String, Family> families, String name) {
        Family family = families.get(name);
        if (family == null) {
            throw new KvException(new KvError.UnknownColumnFamily(name));
        }
        return family;
    }

    static boolean isNativeName(String name) {
        return name.matches(PREFIX + "\\d{1,18}");
    }
}
