package io.quorate.kv.rocksdb;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.rocksdb.ColumnFamilyHandle;

/** Opens an existing database, and checks its families against its {@link DatabaseMetadata}. */
final class DatabaseOpening {

    private final NativeDatabase db;
    private final RocksTuning tuning;

    /**
     * The RocksDB column families that the store's {@link DatabaseMetadata} does not list, keyed by their names in
     * RocksDB.
     */
    private final Map<String, ColumnFamilyHandle> unclaimed;

    private DatabaseOpening(NativeDatabase db, RocksTuning tuning) {
        this.db = db;
        this.tuning = tuning;
        this.unclaimed = new TreeMap<>(db.found());
    }

    /** Opens a database as the last process left it. */
    static RocksDatabase writable(Path directory, RocksTuning tuning) throws IOException {
        ManifestMark.check(directory);
        NativeDatabase db = NativeDatabase.open(directory, tuning);
        if (tuning.logged()) {
            ManifestMark.write(directory);
        }
        return new DatabaseOpening(db, tuning).open(true);
    }

    /** Opens a database without changing its files. */
    static RocksDatabase readOnly(Path directory, RocksTuning tuning) throws IOException {
        ManifestMark.check(directory);
        return new DatabaseOpening(NativeDatabase.openReadOnly(directory, tuning), tuning).open(false);
    }

    private RocksDatabase open(boolean writes) throws IOException {
        try {
            DatabaseMetadata catalog = DatabaseMetadata.read(db);
            TreeMap<String, Family> families = claim(catalog);
            requireOwnFamilies();
            RocksDatabase database = RocksDatabase.of(db, tuning, families, catalog.position());
            if (!writes || !db.hasSpaceForFamilies()) {
                adoptEmptyFamilies(database.pool());
            }
            if (writes) {
                // Drop the column families that the catalog does not list, unless they were kept as
                // spares above. They were created in advance and never used, or a crash interrupted
                // their creation or removal.
                db.dropFamilies(List.copyOf(unclaimed.values()));
            }
            return database;
        } catch (IOException | RuntimeException e) {
            db.close();
            throw e;
        }
    }

    private TreeMap<String, Family> claim(DatabaseMetadata catalog) throws IOException {
        TreeMap<String, Family> families = new TreeMap<>();
        for (Map.Entry<String, Long> entry : catalog.ids().entrySet()) {
            ColumnFamilyHandle handle = unclaimed.remove(Family.nativeName(entry.getValue()));
            if (handle == null) {
                throw new DamagedDatabaseException(
                        db.directory(), "is damaged: column family '" + entry.getKey() + "' is missing", null);
            }
            families.put(entry.getKey(), new Family(entry.getKey(), entry.getValue(), handle));
        }
        return families;
    }

    private void requireOwnFamilies() throws IOException {
        for (String name : unclaimed.keySet()) {
            if (!Family.isNativeName(name)) {
                throw new ForeignDatabaseException(
                        db.directory(), "holds a column family '" + name + "' that this store did not create");
            }
        }
    }

    /**
     * Keeps the empty column families that the {@link DatabaseMetadata} does not list as spares, for reuse when a
     * column family is created. A crash has undone their creation, which the node will replay from its log. The replay
     * can then use the spares, even if the disk is too full for new families.
     */
    private void adoptEmptyFamilies(FamilyPool spares) throws IOException {
        for (Map.Entry<String, ColumnFamilyHandle> family : db.found().entrySet()) {
            if (unclaimed.containsKey(family.getKey()) && db.isEmpty(family.getValue())) {
                spares.adopt(Family.idOf(family.getKey()), family.getValue());
                unclaimed.remove(family.getKey());
            }
        }
    }
}
