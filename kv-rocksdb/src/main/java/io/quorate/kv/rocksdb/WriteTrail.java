package io.quorate.kv.rocksdb;

import io.quorate.api.Bytes;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksIterator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects that a database with its own write-ahead log has lost acknowledged writes. RocksDB treats a truncated log or
 * manifest as the result of a crash, and opens with what is left. A store without a write-ahead log needs no such
 * check, since the node's log replays whatever it lacks.
 *
 * <p>Lost writes at the end are detected with the file {@value #NAME}, which holds the position of the last write and,
 * as a check, its bitwise complement. The file is written after the write is durable, and never synced, so it may be
 * behind the database, but is never ahead of it.
 *
 * <p>Lost writes in the middle are detected in the system family. Each write deletes the key {@code trail/POSITION} of
 * the previous write and adds its own, so a gap leaves two such keys.
 */
final class WriteTrail implements AutoCloseable {

    static final String NAME = "acknowledged";

    private static final Logger LOG = LoggerFactory.getLogger(WriteTrail.class);
    private static final String PREFIX = "trail/";
    private static final int FILE_BYTES = 2 * Long.BYTES;

    private final Path path;
    private @Nullable RandomAccessFile file;

    /**
     * The key {@code trail/POSITION} that marks the last write; null if the database was written by an older release,
     * which wrote no such keys.
     */
    private @Nullable Bytes last;

    private WriteTrail(Path path, @Nullable Bytes last) {
        this.path = path;
        this.last = last;
    }

    /**
     * Checks a database that was just opened at {@code position}. Changes no file.
     *
     * @throws DamagedDatabaseException if it has lost writes
     */
    static WriteTrail check(NativeDatabase db, long position) throws IOException {
        Path path = db.directory().resolve(NAME);
        long acknowledged = read(path);
        if (position < acknowledged) {
            throw new DamagedDatabaseException(
                    db.directory(),
                    "has lost writes: it ends at position "
                            + position
                            + ", and position "
                            + acknowledged
                            + " was acknowledged (to accept the loss, as in a copy of a running node, delete "
                            + path
                            + ")",
                    null);
        }
        List<Bytes> keys = keys(db);
        if (keys.size() > 1) {
            throw new DamagedDatabaseException(db.directory(), "has lost writes before position " + position, null);
        }
        return new WriteTrail(path, keys.isEmpty() ? null : keys.get(0));
    }

    /** Reads the position of the last write from the file; 0 if the file is missing or damaged. */
    private static long read(Path path) {
        try (RandomAccessFile in = new RandomAccessFile(path.toFile(), "r")) {
            long position = in.readLong();
            return in.readLong() == ~position ? position : 0;
        } catch (IOException unknown) {
            return 0;
        }
    }

    private static List<Bytes> keys(NativeDatabase db) throws IOException {
        List<Bytes> keys = new ArrayList<>();
        try (ReadOptions reading = new ReadOptions();
                RocksIterator entries = db.iterator(db.system(), reading)) {
            entries.seek(Bytes.utf8(PREFIX).toByteArray());
            for (; entries.isValid() && Bytes.wrap(entries.key()).toUtf8().startsWith(PREFIX); entries.next()) {
                keys.add(Bytes.wrap(entries.key()));
            }
            db.requireNoError(entries);
        }
        return keys;
    }

    /**
     * Adds the key {@code trail/POSITION}, which marks the latest write, to the batch of a new database's first write.
     */
    static void begin(EncodedBatch batch, long position) {
        batch.put(NativeDatabase.SYSTEM, key(position), Bytes.EMPTY);
    }

    private static Bytes key(long position) {
        return Bytes.utf8(PREFIX + position);
    }

    /**
     * Adds the key {@code trail/POSITION}, which marks the latest write, to a write's batch, and deletes the key that
     * marked the previous write.
     */
    void extend(EncodedBatch batch, long position) {
        if (last != null) {
            batch.delete(NativeDatabase.SYSTEM, last);
        }
        begin(batch, position);
    }

    /** Records in the file that the write of the last {@link #extend} is durable. */
    void written(long position) {
        last = key(position);
        try {
            if (file == null) {
                file = new RandomAccessFile(path.toFile(), "rw");
            }
            file.seek(0);
            file.write(ByteBuffer.allocate(FILE_BYTES)
                    .putLong(position)
                    .putLong(~position)
                    .array());
        } catch (IOException e) {
            LOG.debug("{} stays behind the database", path, e);
        }
    }

    @Override
    public void close() {
        try {
            if (file != null) {
                file.close();
            }
        } catch (IOException e) {
            LOG.debug("{} cannot be closed", path, e);
        }
    }
}
