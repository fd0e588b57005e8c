package io.quorate.kv.rocksdb;

import io.quorate.api.Checkpoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDB;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The files of a database as of one flush, which RocksDB does not delete until this is closed.
 *
 * <p>RocksDB's own checkpoints are not used: they flush whatever has been written by then, so their position is unknown
 * beforehand unless all writes are blocked.
 */
final class LiveFiles implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(LiveFiles.class);
    private static final long POLL_NANOS = 1_000_000;

    private final NativeDatabase db;
    private final long position;

    /** The number of background errors before the flush. */
    private final long errors;

    private boolean isKept;

    private LiveFiles(NativeDatabase db, long position, long errors) {
        this.db = db;
        this.position = position;
        this.errors = errors;
    }

    /**
     * Begins to flush all writes. Nothing may be written during this call.
     *
     * @return null if the disk is full: the apply thread must not wait for free space
     */
    static @Nullable LiveFiles flush(RocksDatabase database) throws IOException {
        long errors = database.rocks().backgroundErrors();
        try {
            database.beginFlush();
        } catch (StoreFullException e) {
            return null;
        }
        return new LiveFiles(database.rocks(), database.position(), errors);
    }

    static boolean isTable(String name) {
        return name.endsWith(".sst");
    }

    /**
     * Waits for the flush, and lists the files.
     *
     * @return empty if a later flush has completed too, so that the files contain writes newer than this flush
     */
    Optional<List<Checkpoint.Part>> await(BooleanSupplier isCancelled) throws IOException {
        if (!isKept) {
            db.keepFiles();
            isKept = true;
        }
        while (DatabaseMetadata.flushedPosition(db) < position) {
            if (isCancelled.getAsBoolean() || db.backgroundErrors() > errors) {
                throw new IOException("the flush of the database " + db.directory() + " has not finished");
            }
            LockSupport.parkNanos(POLL_NANOS);
        }
        List<Checkpoint.Part> files = list();
        return DatabaseMetadata.flushedPosition(db) == position ? Optional.of(files) : Optional.empty();
    }

    private List<Checkpoint.Part> list() throws IOException {
        RocksDB.LiveFiles live = db.liveFiles();
        List<Checkpoint.Part> files = new ArrayList<>();
        for (String name : live.files) {
            Path path = Path.of(db.directory() + name);
            if (name.startsWith("/MANIFEST-")) {
                files.add(new Checkpoint.Part(path, live.manifestFileSize, false));
            } else if (isTable(name) || name.equals("/CURRENT")) {
                files.add(new Checkpoint.Part(path, Files.size(path), isTable(name)));
            }
        }
        // List CURRENT first: it is the only file that may change while the others are copied.
        files.sort(Comparator.comparing(file -> !file.path().endsWith("CURRENT")));
        return files;
    }

    @Override
    public void close() {
        try {
            if (isKept) {
                db.releaseFiles();
            }
        } catch (IOException e) {
            LOG.warn("replaced files stay until a restart: {}", e.getMessage());
        }
    }
}
