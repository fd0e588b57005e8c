package com.example.inventory;

import io.quorate.api.Bytes;
import io.quorate.api.support.DurableFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import org.rocksdb.Checkpoint;
import org.rocksdb.Options;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.WriteBatchWithIndex;
import org.rocksdb.WriteOptions;

/**
 * A RocksDB database with one open batch. It has no write-ahead log: after a crash it is back at an
 * earlier commit, and the replica applies the later commands again.
 */
final class Database implements AutoCloseable {

    static {
        RocksDB.loadLibrary();
    }

    private interface Call<T> {
        T run() throws RocksDBException;
    }

    private final Path live;

    /** Holds checkpoints and replaced databases; emptied at the start. */
    private final Path temporary;

    private final Options options = new Options().setCreateIfMissing(true);
    private final ReadOptions reads = new ReadOptions();
    private final WriteOptions writes = new WriteOptions().setDisableWAL(true);
    private final WriteBatchWithIndex batch = new WriteBatchWithIndex(true);
    private RocksDB db;

    Database(Path folder) throws IOException {
        live = folder.resolve("live");
        temporary = folder.resolve("temporary");
        deleteTree(temporary);
        DurableFiles.createDirectories(temporary);
        db = open();
    }

    private RocksDB open() {
        return call(() -> RocksDB.open(options, live.toString()));
    }

    /** A committed value. */
    synchronized Optional<Bytes> get(Bytes key) {
        return Optional.ofNullable(call(() -> db.get(key.toByteArray()))).map(Bytes::wrap);
    }

    /** A value, including the uncommitted changes of the open batch. */
    Optional<Bytes> getStaged(Bytes key) {
        return Optional.ofNullable(
                        call(() -> batch.getFromBatchAndDB(db, reads, key.toByteArray())))
                .map(Bytes::wrap);
    }

    /** Adds a put to the batch, or a delete if the value is empty. */
    void stage(Bytes key, Optional<Bytes> value) {
        try {
            if (value.isPresent()) {
                batch.put(key.toByteArray(), value.get().toByteArray());
            } else {
                batch.delete(key.toByteArray());
            }
        } catch (RocksDBException e) {
            throw failed(e);
        }
    }

    void commit() {
        try {
            db.write(writes, batch);
            batch.clear();
        } catch (RocksDBException e) {
            throw failed(e);
        }
    }

    /** The committed rows whose keys have the prefix. The returned keys omit the prefix. */
    Map<Bytes, Bytes> scan(Bytes prefix) {
        Map<Bytes, Bytes> rows = new TreeMap<>();
        try (RocksIterator each = db.newIterator()) {
            for (each.seek(prefix.toByteArray()); each.isValid(); each.next()) {
                Bytes key = Bytes.wrap(each.key());
                if (!key.startsWith(prefix)) {
                    break;
                }
                rows.put(key.slice(prefix.size(), key.size()), Bytes.wrap(each.value()));
            }
            each.status();
            return rows;
        } catch (RocksDBException e) {
            throw failed(e);
        }
    }

    /** The path for a directory that does not exist yet, on the database's file system. */
    Path newDirectory() {
        return temporary.resolve(UUID.randomUUID().toString());
    }

    /** Flushes the database, and links its files into a new directory. */
    Path checkpoint() {
        Path directory = newDirectory();
        try (Checkpoint checkpoint = Checkpoint.create(db)) {
            checkpoint.createCheckpoint(directory.toString());
            return directory;
        } catch (RocksDBException e) {
            throw failed(e);
        }
    }

    /**
     * Replaces the database with the one in {@code directory}. A crash between the two renames
     * leaves no database, and the replica then restores it again.
     */
    void replaceWith(Path directory) throws IOException {
        Path old = newDirectory();
        synchronized (this) {
            db.close();
            try {
                DurableFiles.move(live, old);
                DurableFiles.move(directory, live);
            } finally {
                db = open();
            }
        }
        deleteTree(old);
    }

    private static void deleteTree(Path directory) throws IOException {
        if (Files.exists(directory)) {
            try (Stream<Path> files = Files.walk(directory)) {
                for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            }
        }
    }

    private static <T> T call(Call<T> call) {
        try {
            return call.run();
        } catch (RocksDBException e) {
            throw failed(e);
        }
    }

    private static UncheckedIOException failed(RocksDBException cause) {
        return new UncheckedIOException(new IOException(cause));
    }

    @Override
    public synchronized void close() {
        db.close();
        batch.close();
        writes.close();
        reads.close();
        options.close();
    }
}
