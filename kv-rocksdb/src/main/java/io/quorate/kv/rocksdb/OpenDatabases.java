package io.quorate.kv.rocksdb;

import io.quorate.api.internal.Shortage;
import io.quorate.kv.KvSnapshotFormat;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The open databases of a store: the current one, and those that a restore has replaced while snapshots still read
 * them.
 */
final class OpenDatabases {

    /** An open database with its number in the store's directory. */
    record Numbered(RocksDatabase database, long number) {}

    /** Fills a new database. */
    private interface Source {
        void loadInto(DatabaseLoader loader) throws IOException;
    }

    private final StoreDirectory directory;
    private final RocksTuning tuning;
    private final Set<RocksDatabase> retired = ConcurrentHashMap.newKeySet();

    /** The database in use. It is replaced only while all {@link StoreLocks} are held. */
    private volatile Numbered current;

    private OpenDatabases(StoreDirectory directory, RocksTuning tuning, Numbered current) {
        this.directory = directory;
        this.tuning = tuning;
        this.current = current;
    }

    /** Locks a directory and opens its database. Creates an empty one if there is none. */
    static OpenDatabases open(Path path, RocksTuning tuning) throws IOException {
        NativeLibrary.load();
        StoreDirectory directory = StoreDirectory.open(path);
        try {
            OptionalLong existing = directory.recover();
            if (existing.isEmpty()) {
                return new OpenDatabases(
                        directory, tuning, build(directory, tuning, 0, DatabaseLoader::createDefaultFamily));
            }
            long number = existing.getAsLong();
            RocksDatabase database = openExisting(directory.database(number), tuning);
            directory.deleteReplaced();
            return new OpenDatabases(directory, tuning, new Numbered(database, number));
        } catch (IOException | RuntimeException e) {
            directory.close();
            throw e;
        }
    }

    /**
     * Opens an existing database. On a full disk, it is opened read-only, because opening it for writes creates files.
     */
    private static RocksDatabase openExisting(Path path, RocksTuning tuning) throws IOException {
        try {
            return DatabaseOpening.writable(path, tuning);
        } catch (StoreFullException e) {
            if (Shortage.FILES.caused(e)) {
                throw e;
            }
            RocksDatabase database = DatabaseOpening.readOnly(path, tuning);
            database.markReadOnly(e);
            return database;
        }
    }

    /** Opens the database of a directory without locking or changing it; empty if there is none. */
    static Optional<OpenDatabases> openReadOnly(Path path, RocksTuning tuning) throws IOException {
        StoreDirectory directory = StoreDirectory.unlocked(path);
        OptionalLong existing = directory.current();
        if (existing.isEmpty()) {
            return Optional.empty();
        }
        NativeLibrary.load();
        long number = existing.getAsLong();
        RocksDatabase database = DatabaseOpening.readOnly(directory.database(number), tuning);
        return Optional.of(new OpenDatabases(directory, tuning, new Numbered(database, number)));
    }

    RocksDatabase current() {
        return current.database();
    }

    StoreDirectory directory() {
        return directory;
    }

    /**
     * Builds the next database from a snapshot. Once this returns, a restart opens the new database. If it throws, a
     * restart opens the old one, unless {@link StoreDirectory#isAmbiguous}.
     */
    Numbered buildNext(long position, InputStream snapshot) throws IOException {
        return build(directory, tuning, position, loader -> KvSnapshotFormat.read(position, snapshot, loader));
    }

    private static Numbered build(StoreDirectory directory, RocksTuning tuning, long position, Source source)
            throws IOException {
        long number = directory.begin();
        @Nullable RocksDatabase database = null;
        try (DatabaseLoader loader = new DatabaseLoader(directory.database(number), tuning)) {
            source.loadInto(loader);
            database = loader.finish(position);
            directory.commit(number);
            return new Numbered(database, number);
        } catch (IOException | RuntimeException e) {
            if (database != null) {
                database.close();
            }
            try {
                directory.discard(number);
            } catch (IOException notDiscarded) {
                e.addSuppressed(notDiscarded);
            }
            throw e;
        }
    }

    /** Makes a database the current one. The old one is deleted when its last view closes. */
    void switchTo(Numbered next) {
        Numbered replaced = current;
        current = next;
        retired.add(replaced.database());
        // Abort the long-lived views that scans hold open. Otherwise a slow scan would keep the
        // replaced database on the disk.
        replaced.database().abortHeldViews();
        replaced.database().retire(() -> {
            retired.remove(replaced.database());
            directory.deleteReplaced(replaced.number());
        });
    }

    /** Closes all databases without a flush, and unlocks the directory. */
    void close() {
        current().close();
        List.copyOf(retired).forEach(RocksDatabase::close);
        directory.close();
    }
}
