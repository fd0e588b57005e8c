package io.quorate.kv.rocksdb;

import io.quorate.kv.KvError;
import io.quorate.kv.KvException;
import java.util.Map;
import org.rocksdb.ColumnFamilyHandle;

/**
 * A column family.
 *
 * @param name its name in this store
 * @param id unique within its database while that is open; part of the family's name in RocksDB
 * @param handle the family in RocksDB
 * @param number the id that RocksDB has assigned to the family
 */
record Family(String name, long id, ColumnFamilyHandle handle, int number) {

    private static final String PREFIX = "family-";

    Family(String name, long id, ColumnFamilyHandle handle) {
        this(name, id, handle, handle.getID());
    }

    /** The name in RocksDB of the family {@code id}. It contains nothing that a user chose. */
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

    /** Parses the id from a family's name in RocksDB. The name must satisfy {@link #isNativeName}. */
    static long idOf(String nativeName) {
        return Long.parseLong(nativeName.substring(PREFIX.length()));
    }
}
