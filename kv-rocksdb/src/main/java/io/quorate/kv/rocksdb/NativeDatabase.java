package io.quorate.kv.rocksdb;

import io.quorate.api.Bytes;
import io.quorate.api.internal.Shortage;
import io.quorate.kv.StoreSize;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.FlushOptions;
import org.rocksdb.IngestExternalFileOptions;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Snapshot;
import org.rocksdb.SstFileManager;
import org.rocksdb.Status;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteBatchInterface;

/**
 * A thin wrapper around an open RocksDB database. It turns RocksDB's errors into exceptions that name the directory.
 *
 * <p>Invariant: no native resource is used after {@link #close}. The owner must ensure that, since RocksDB does not
 * check.
 */
final class NativeDatabase {

    /** The delay between two attempts while RocksDB has stopped writes. */
    private static final long STOPPED_NANOS = 1_000_000;

    /** The delay between two attempts to read while no file descriptor is free. */
    private static final long DESCRIPTOR_NANOS = 20_000_000;

    /**
     * The free disk space required to create column families. It exceeds the size of the options file that RocksDB
     * writes each time it creates some.
     */
    private static final long FAMILY_SPACE_BYTES = 8L << 20;

    /**
     * A larger batch goes to RocksDB row by row. As one array it would be copied three times, and G1 would grow the
     * heap for it.
     */
    private static final int ENCODED_BYTES_MAX = 512 << 10;

    /** The number of the {@link #system} family. */
    static final int SYSTEM = 0;

    private final Path directory;
    private final NativeOptions options;
    private final boolean isReadOnly;
    private final RocksDB db;
    private final ColumnFamilyHandle system;

    /** The families that existed at opening, by their names in RocksDB, without the system family. */
    private final Map<String, ColumnFamilyHandle> found;

    /** All open families by their numbers. */
    private final Map<Integer, ColumnFamilyHandle> handles = new ConcurrentHashMap<>();

    private final FamilySizes sizes = new FamilySizes();
    private volatile boolean closing;
    private volatile @Nullable DamagedDatabaseException damage;
    private volatile boolean hasFailedSinceWrite;

    private NativeDatabase(
            Path directory, NativeOptions options, boolean isReadOnly, RocksDB db, List<ColumnFamilyHandle> handles)
            throws RocksDBException {
        this.directory = directory;
        this.options = options;
        this.isReadOnly = isReadOnly;
        this.db = db;
        this.system = handles.get(0);
        this.found = new TreeMap<>();
        register(handles);
        for (ColumnFamilyHandle handle : handles.subList(1, handles.size())) {
            found.put(new String(handle.getName(), StandardCharsets.UTF_8), handle);
        }
    }

    private List<ColumnFamilyHandle> register(List<ColumnFamilyHandle> opened) {
        opened.forEach(handle -> handles.put(handle.getID(), handle));
        return opened;
    }

    /** Creates a new database. */
    static NativeDatabase create(Path directory, RocksTuning tuning) throws IOException {
        return open(directory, tuning, Mode.CREATE);
    }

    /** Opens an existing database, with all its column families. */
    static NativeDatabase open(Path directory, RocksTuning tuning) throws IOException {
        return open(directory, tuning, Mode.WRITE);
    }

    /** Opens an existing database without changing its files. */
    static NativeDatabase openReadOnly(Path directory, RocksTuning tuning) throws IOException {
        return open(directory, tuning, Mode.READ);
    }

    private enum Mode {
        CREATE,
        WRITE,
        READ
    }

    private static NativeDatabase open(Path directory, RocksTuning tuning, Mode mode) throws IOException {
        boolean create = mode == Mode.CREATE;
        NativeOptions options = new NativeOptions(tuning, FileScale.at(directory));
        options.database().setCreateIfMissing(create).setErrorIfExists(create);
        List<ColumnFamilyHandle> handles = new ArrayList<>();
        @Nullable RocksDB db = null;
        try {
            List<ColumnFamilyDescriptor> families = FamilyDescriptors.of(directory, create, options);
            db = mode == Mode.READ
                    ? RocksDB.openReadOnly(options.database(), directory.toString(), families, handles)
                    : RocksDB.open(options.database(), directory.toString(), families, handles);
            return new NativeDatabase(directory, options, mode == Mode.READ, db, handles);
        } catch (RocksDBException e) {
            if (db != null) {
                db.close();
            }
            options.close();
            if (String.valueOf(e.getMessage()).contains("Column families not opened")) {
                // RocksDB found column families that listing them had not returned. So the listing
                // must have failed, which RocksDB does not report as an error.
                throw new IOException("the families of " + directory + " cannot be listed; try again", e);
            }
            throw create
                    ? RocksErrors.of(directory, "cannot be created", e)
                    : RocksErrors.ofStoredFiles(directory, "cannot be opened", e);
        }
    }

    Path directory() {
        return directory;
    }

    /** Whether there is a reason to expect that the next write fails. */
    boolean mayRefuseWrites() {
        return isReadOnly || hasFailedSinceWrite;
    }

    ColumnFamilyHandle system() {
        return system;
    }

    Map<String, ColumnFamilyHandle> found() {
        return found;
    }

    /** The open families, by their numbers in RocksDB. */
    Map<Integer, ColumnFamilyHandle> handles() {
        return handles;
    }

    /** The free space; {@link Long#MAX_VALUE} if the file system does not report it. */
    long freeBytes() {
        return FileScale.freeBytes(directory);
    }

    FileScale openingScale() {
        return options.scale();
    }

    /**
     * Whether there is enough free space to create families. If the disk fills up in the middle of their creation, the
     * families exist but cannot be used.
     */
    boolean hasSpaceForFamilies() {
        return freeBytes() >= FAMILY_SPACE_BYTES;
    }

    /**
     * Creates several families in one call, since each call makes RocksDB write and verify the options of all families.
     */
    List<ColumnFamilyHandle> createFamilies(List<String> names) throws IOException {
        List<byte[]> encoded = new ArrayList<>();
        names.forEach(name -> encoded.add(name.getBytes(StandardCharsets.UTF_8)));
        try {
            return register(db.createColumnFamilies(options.family(), encoded));
        } catch (RocksDBException e) {
            throw failure("cannot create a column family", e);
        }
    }

    /** Drops several families in one call, which is cheaper than one call for each, and frees their handles. */
    void dropFamilies(List<ColumnFamilyHandle> families) throws IOException {
        if (families.isEmpty()) {
            return;
        }
        try {
            db.dropColumnFamilies(families);
            families.forEach(family -> handles.remove(family.getID()));
            families.forEach(sizes::forget);
            families.forEach(db::destroyColumnFamilyHandle);
        } catch (RocksDBException e) {
            throw failure("cannot drop a column family", e);
        }
    }

    private WriteBatch toNative(EncodedBatch batch) throws IOException {
        if (batch.size() <= ENCODED_BYTES_MAX) {
            return new WriteBatch(batch.encode());
        }
        WriteBatch built = new WriteBatch(batch.size());
        try {
            for (Row row : batch.entries()) {
                addTo(built, row);
            }
            return built;
        } catch (RocksDBException e) {
            built.close();
            throw failure("cannot be written", e);
        }
    }

    /** Adds a row to a batch in native memory. */
    void addTo(WriteBatchInterface batch, Row row) throws RocksDBException {
        ColumnFamilyHandle family = Objects.requireNonNull(handles.get(row.family()));
        Bytes value = row.value();
        if (value == null) {
            batch.delete(family, row.key().toByteArray());
        } else {
            batch.put(family, row.key().toByteArray(), value.toByteArray());
        }
    }

    /** Writes all of {@code batch} atomically. It is durable on return. */
    void writeDurably(EncodedBatch batch) throws IOException {
        try (WriteBatch encoded = toNative(batch)) {
            db.write(options.durableWrite(), encoded);
        } catch (RocksDBException e) {
            throw failure("cannot be written", e);
        }
    }

    /**
     * Writes all of {@code batch} atomically. It becomes durable with the next flush.
     *
     * <p>While the memtables are full, this waits outside of RocksDB. A write that waited inside would keep RocksDB
     * from recovering after a full disk, and would wait forever.
     *
     * @throws StoreFullException if RocksDB cannot write its files, or if this would wait while the database is
     *     {@link #abortWaits closing}
     */
    void writeUnlogged(EncodedBatch batch) throws IOException {
        try (WriteBatch encoded = toNative(batch)) {
            writeUnlogged(encoded);
        }
    }

    /** As {@link #writeUnlogged}, but returns false where that would wait, or find the disk full. */
    boolean tryWriteUnlogged(EncodedBatch batch) throws IOException {
        try (WriteBatch encoded = toNative(batch)) {
            return isWritten(encoded);
        } catch (StoreFullException e) {
            return false;
        }
    }

    void writeUnlogged(WriteBatch encoded) throws IOException {
        while (!isWritten(encoded)) {
            if (closing) {
                throw new StoreFullException("the database " + directory + " closes, and cannot be written", null);
            }
            if (backgroundErrors() > 0 && freeBytes() < storedBytes()) {
                throw new StoreFullException("the database " + directory + " has no space to compact its files", null);
            }
            LockSupport.parkNanos(STOPPED_NANOS);
        }
    }

    /** Tries to write without blocking. Returns false if RocksDB has currently stopped writes (a write stall). */
    private boolean isWritten(WriteBatch encoded) throws IOException {
        try {
            db.write(options.nonBlockingWrite(), encoded);
            hasFailedSinceWrite = false;
            return true;
        } catch (RocksDBException e) {
            if (RocksErrors.has(e, Status.Code.Incomplete)) {
                return false;
            }
            throw failure("cannot be written", e);
        }
    }

    /**
     * Makes all earlier writes durable. RocksDB's atomic flush covers only the column families that it is given, so
     * {@code all} must hold every family in use, including {@link #system}.
     */
    void flush(List<ColumnFamilyHandle> all) throws IOException {
        flush(closing ? options.promptFlush() : options.flush(), all);
    }

    /** As {@link #flush}, but does not wait for compactions first, which may lack the space. */
    void flushAtOnce(List<ColumnFamilyHandle> all) throws IOException {
        flush(options.promptFlush(), all);
    }

    /** As {@link #flush}, but only switches to new memtables, and does not wait. */
    void beginFlush(List<ColumnFamilyHandle> all) throws IOException {
        flush(options.backgroundFlush(), all);
    }

    private void flush(FlushOptions how, List<ColumnFamilyHandle> all) throws IOException {
        try {
            db.flush(how, all);
        } catch (RocksDBException e) {
            throw failure("cannot be flushed", e);
        }
    }

    /** The number of flushes and compactions that have failed. */
    long backgroundErrors() throws IOException {
        try {
            return db.getLongProperty("rocksdb.background-errors");
        } catch (RocksDBException e) {
            throw failure("cannot be read", e);
        }
    }

    /** Prevents the deletion of files until {@link #releaseFiles} has been called as often as this method. */
    void keepFiles() throws IOException {
        try {
            db.disableFileDeletions();
        } catch (RocksDBException e) {
            throw failure("cannot keep its files", e);
        }
    }

    void releaseFiles() throws IOException {
        try {
            db.enableFileDeletions();
        } catch (RocksDBException e) {
            throw failure("cannot release its files", e);
        }
    }

    RocksDB.LiveFiles liveFiles() throws IOException {
        try {
            return db.getLiveFiles(false);
        } catch (RocksDBException e) {
            throw failure("cannot list its files", e);
        }
    }

    /** Moves table files into a family that has none of their keys. Durable on return. */
    void ingest(ColumnFamilyHandle family, List<Path> tables) throws IOException {
        try (IngestExternalFileOptions moving = new IngestExternalFileOptions().setMoveFiles(true)) {
            db.ingestExternalFile(family, tables.stream().map(Path::toString).toList(), moving);
        } catch (RocksDBException e) {
            throw failure("cannot ingest table files", e);
        }
    }

    byte @Nullable [] get(ColumnFamilyHandle family, byte[] key) throws IOException {
        return read(() -> db.get(family, key));
    }

    byte @Nullable [] get(ColumnFamilyHandle family, ReadOptions reading, byte[] key) throws IOException {
        return read(() -> db.get(family, reading, key));
    }

    /** A read of one key. */
    interface Lookup {
        byte @Nullable [] run() throws RocksDBException;
    }

    byte @Nullable [] read(Lookup lookup) throws IOException {
        while (true) {
            try {
                return lookup.run();
            } catch (RocksDBException e) {
                pauseOrThrow(failure("cannot be read", e));
            }
        }
    }

    /**
     * Throws {@code failed}, unless the read failed only for lack of a file descriptor. In that case, pauses and
     * returns, so that the caller can retry the read.
     */
    void pauseOrThrow(IOException failed) throws IOException {
        if (closing || !Shortage.FILES.caused(failed) || Thread.currentThread().isInterrupted()) {
            throw failed;
        }
        LockSupport.parkNanos(DESCRIPTOR_NANOS);
    }

    RocksIterator iterator(ColumnFamilyHandle family, ReadOptions reading) {
        return db.newIterator(family, reading);
    }

    /**
     * Throws if reading has failed. Call this after a loop over {@code iterator}, since a failure looks like the end of
     * the data.
     */
    void requireNoError(RocksIterator iterator) throws IOException {
        try {
            iterator.status();
        } catch (RocksDBException e) {
            throw failure("cannot be read", e);
        }
    }

    boolean isEmpty(ColumnFamilyHandle family) throws IOException {
        try (RocksIterator entries = db.newIterator(family)) {
            entries.seekToFirst();
            requireNoError(entries);
            return !entries.isValid();
        }
    }

    /**
     * The size of keys and values; exact for a small family, and otherwise an estimate.
     *
     * @param buffered the rows that RocksDB may not have yet
     */
    StoreSize size(ColumnFamilyHandle family, WriteBuffers.State buffered) throws IOException {
        try {
            long changes = db.getLongProperty(family, "rocksdb.num-entries-active-mem-table");
            StoreSize estimate = new StoreSize(
                    db.getLongProperty(family, "rocksdb.estimate-num-keys"),
                    db.getLongProperty(family, "rocksdb.estimate-live-data-size")
                            + db.getLongProperty(family, "rocksdb.cur-size-all-mem-tables"));
            return sizes.of(this, family, changes, estimate, buffered);
        } catch (RocksDBException e) {
            throw failure("cannot estimate its size", e);
        }
    }

    /** The size of all table files and memtables. */
    long storedBytes() throws IOException {
        try {
            return db.getAggregatedLongProperty("rocksdb.live-sst-files-size")
                    + db.getAggregatedLongProperty("rocksdb.cur-size-all-mem-tables");
        } catch (RocksDBException e) {
            throw failure("cannot estimate its size", e);
        }
    }

    /** An estimate of the bytes that the pending flushes and compactions will write. */
    long unwrittenBytes() throws IOException {
        try {
            return db.getAggregatedLongProperty("rocksdb.cur-size-all-mem-tables")
                    + db.getAggregatedLongProperty("rocksdb.estimate-pending-compaction-bytes");
        } catch (RocksDBException e) {
            throw failure("cannot estimate its size", e);
        }
    }

    Snapshot snapshot() {
        return db.getSnapshot();
    }

    void release(Snapshot snapshot) {
        db.releaseSnapshot(snapshot);
    }

    /** RocksDB itself, for reads through a {@link WriteBacklog} and for tests. */
    RocksDB rocksDb() {
        return db;
    }

    /** RocksDB's monitor of free disk space, for tests only. */
    SstFileManager space() {
        return options.space();
    }

    IOException failure(String what, RocksDBException e) {
        hasFailedSinceWrite = true;
        IOException failure = RocksErrors.of(directory, what, e);
        if (failure instanceof DamagedDatabaseException found) {
            damage = found;
        }
        return failure;
    }

    /** The sizes of the table files in use, by path. Throws if an earlier call has detected damage. */
    NavigableMap<String, Long> tables() throws DamagedDatabaseException {
        DamagedDatabaseException known = damage;
        if (known != null) {
            throw known;
        }
        NavigableMap<String, Long> tables = new TreeMap<>();
        db.getLiveFilesMetaData().forEach(file -> tables.put(file.path() + file.fileName(), file.size()));
        return tables;
    }

    /** Aborts all waits for free space, so that their threads release the locks that closing needs. */
    void abortWaits() {
        closing = true;
    }

    boolean isClosing() {
        return closing;
    }

    /** Frees all native resources. Makes nothing durable. */
    void close() {
        db.close();
        options.close();
    }
}
