package io.quorate.kv.rocksdb;

import io.quorate.api.Bytes;
import io.quorate.kv.HeldState;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ColumnFamilyHandle;

/**
 * One database of a store, with its column families and open views. It is either the current one, or one that a restore
 * has replaced while snapshots still read it.
 *
 * <p>Invariant: {@link #families}, the {@link DatabaseMetadata} and the applied position always agree, as seen by other
 * threads and after a crash.
 */
final class RocksDatabase {

    /** Each creation of families adds one extra spare for every this many existing families. */
    private static final int SPARE_PART = 8;

    private final NativeDatabase db;

    /** Detects lost writes; null unless the database uses RocksDB's write-ahead log. */
    private final @Nullable WriteTrail trail;

    private final FamilyPool pool;
    private final Compactions compactions;
    private final WriteBuffers buffers;

    /** The row cache. It is replaced by an empty cache when queries stop using this database, to free its memory. */
    private volatile RowCache cache;

    private final OpenViews<PinnedView> views = new OpenViews<>(PinnedView::abort, this::free);

    /** The column families by name. The map is replaced as a whole, never modified. */
    private volatile TreeMap<String, Family> families;

    /** The position of the last operation in the database, its buffers or its backlog. */
    private volatile long position;

    /** The position of the last operation that RocksDB has accepted. */
    private volatile long acceptedPosition;

    /**
     * The writes that wait until RocksDB can write its files again; null if there are none. It is set, changed and
     * removed only while no query runs.
     */
    private volatile @Nullable WriteBacklog backlog;

    /** Why the database was opened read-only on a full disk; null if it is writable. */
    private volatile @Nullable StoreFullException readOnlyCause;

    /** No crash rolls the database back below this position. */
    private volatile long durablePosition;

    /** The position up to which the last {@link #flush} has reached. */
    private volatile long flushedPosition;

    private RocksDatabase(
            NativeDatabase db,
            @Nullable WriteTrail trail,
            RocksTuning tuning,
            TreeMap<String, Family> families,
            long position) {
        this.db = db;
        this.compactions = new Compactions(db, tuning);
        this.trail = trail;
        this.buffers = new WriteBuffers(tuning.shared());
        this.cache = new RowCache(
                tuning.rowCacheBytes(), tuning.isFurther() ? RowCache.FEW_WRITE_MARKS : RowCache.WRITE_MARKS);
        this.pool = new FamilyPool(db, families.values());
        this.families = families;
        this.position = position;
        this.acceptedPosition = position;
        this.durablePosition = position;
    }

    /**
     * Takes over an open database whose data is all durable.
     *
     * @throws DamagedDatabaseException if it uses a write-ahead log, and has lost writes
     */
    static RocksDatabase of(NativeDatabase db, RocksTuning tuning, TreeMap<String, Family> families, long position)
            throws IOException {
        return new RocksDatabase(
                db, tuning.logged() ? WriteTrail.check(db, position) : null, tuning, families, position);
    }

    /** Makes all writes to RocksDB fail, because the disk was too full to open it for writing. */
    void markReadOnly(StoreFullException cause) {
        readOnlyCause = cause;
    }

    @Nullable
    StoreFullException readOnlyCause() {
        return readOnlyCause;
    }

    /**
     * The data that queries read: RocksDB together with the buffers and the backlog. Valid only while the caller holds
     * the lock for queries or the lock for writes.
     */
    private Contents contents() {
        return new Contents(db, backlog, buffers.state());
    }

    /** As {@link #contents}, with a snapshot of RocksDB that the caller has to release. */
    Contents.Pinned pin() {
        return pin(backlog);
    }

    private Contents.Pinned pin(@Nullable WriteBacklog waiting) {
        return buffers.pin(
                buffered -> new Contents.Pinned(new Contents(db, waiting, buffered), db.snapshot()),
                unused -> db.release(unused.snapshot()));
    }

    /** The current value of a key. The caller holds the lock for queries. */
    Optional<Bytes> get(Family family, Bytes key) throws IOException {
        return cache.get(family.number(), key, position, () -> contents().get(family, null, key));
    }

    RowCache cache() {
        return cache;
    }

    /** For tests, which take its lock. */
    OpenViews<PinnedView> views() {
        return views;
    }

    FamilyPool pool() {
        return pool;
    }

    Compactions compactions() {
        return compactions;
    }

    /** The families that are not dropped. They stay valid while the families are fixed. */
    List<ColumnFamilyHandle> handles() {
        return pool.toFlush(position);
    }

    NativeDatabase rocks() {
        return db;
    }

    TreeMap<String, Family> families() {
        return families;
    }

    long position() {
        return position;
    }

    /**
     * Creates spare column families in advance, so that {@code count} families can be added to the store without
     * another call to RocksDB. The caller holds the lock that fixes the families.
     */
    void reserveFamilies(int count) throws IOException {
        int missing = count - pool.spares();
        if (missing > 0) {
            requireWritable();
            if (trail == null && !db.hasSpaceForFamilies()) {
                throw new StoreFullException(
                        "the database " + db.directory() + " has too little free space for another column family",
                        null);
            }
            pool.create(missing + families.size() / SPARE_PART);
        }
    }

    /** Whether writes go to RocksDB, and not to the backlog. */
    boolean isWritable() {
        return readOnlyCause == null && backlog == null;
    }

    private void requireWritable() throws StoreFullException {
        StoreFullException cause = readOnlyCause;
        if (cause != null) {
            throw new StoreFullException(String.valueOf(cause.getMessage()), cause);
        }
        if (backlog != null) {
            throw new StoreFullException(
                    "the database " + db.directory() + " cannot write its files, and keeps its newest writes in memory",
                    null);
        }
    }

    /**
     * Writes atomically. The write is durable on return if this database uses a write-ahead log.
     *
     * @throws StoreFullException if RocksDB takes no writes, or there is a backlog
     */
    void write(PendingWrite change) throws IOException {
        requireWritable();
        cache.beginWrite(change.rows(), change.position());
        if (trail != null) {
            trail.extend(change.batch(), change.position());
            db.writeDurably(change.batch());
            trail.written(change.position());
            applied(change);
            durablePosition = position;
            acceptedPosition = position;
        } else if (mayBuffer(change)) {
            buffers.add(change.rows(), change.rowBytes(), change.position(), this::writeUnlogged);
            applied(change);
        } else {
            drainBuffers();
            db.writeUnlogged(change.batch());
            applied(change);
            acceptedPosition = position;
        }
    }

    private boolean mayBuffer(PendingWrite change) {
        return !change.changesFamilies() && !db.mayRefuseWrites() && buffers.accepts(change.rows(), change.rowBytes());
    }

    /** Hands the buffered writes to RocksDB, and waits while that has stopped writes. */
    private void drainBuffers() throws IOException {
        buffers.drain(this::writeUnlogged);
    }

    private boolean writeUnlogged(EncodedBatch batch, long batchPosition) throws IOException {
        db.writeUnlogged(batch);
        acceptedPosition = batchPosition;
        return true;
    }

    private boolean tryWriteUnlogged(EncodedBatch batch, long batchPosition) throws IOException {
        boolean isWritten = db.tryWriteUnlogged(batch);
        if (isWritten) {
            acceptedPosition = batchPosition;
        }
        return isWritten;
    }

    /** Hands the sealed buffer to RocksDB, if that needs no wait. The caller holds any of the store's locks. */
    void tryWriteSealed() throws IOException {
        buffers.tryWriteSealed(this::tryWriteUnlogged);
    }

    /**
     * Hands the buffered writes to RocksDB, and returns false if that has stopped writes. The caller holds any of the
     * store's locks.
     */
    boolean tryDrainBuffers() throws IOException {
        return buffers.tryDrain(this::tryWriteUnlogged);
    }

    WriteBuffers buffers() {
        return buffers;
    }

    private void applied(PendingWrite change) {
        cache.endWrite(change.rows());
        families = change.families();
        position = change.position();
        pool.written(change);
    }

    /** Adds a write to the backlog, after the buffered ones. No query may run during this call. */
    void defer(PendingWrite change) throws IOException {
        WriteBacklog waiting = Objects.requireNonNullElseGet(backlog, () -> new WriteBacklog(db));
        backlog = waiting;
        buffers.drain((batch, batchPosition) -> {
            waiting.add(batch);
            return true;
        });
        cache.beginWrite(change.rows(), change.position());
        waiting.add(change.batch());
        applied(change);
    }

    /** The memory that the backlog takes. The caller holds the lock for writes. */
    long backlogBytes() {
        WriteBacklog waiting = backlog;
        return waiting == null ? 0 : waiting.bytes();
    }

    /**
     * Writes the backlog to RocksDB. If there is no backlog, only checks that RocksDB accepts writes. Call
     * {@link #removeBacklog} before the next write.
     *
     * @throws StoreFullException if RocksDB takes no writes
     */
    void writeBacklog() throws IOException {
        WriteBacklog waiting = backlog;
        if (waiting != null && readOnlyCause == null) {
            waiting.write();
            acceptedPosition = position;
        } else {
            requireWritable();
            db.writeUnlogged(new EncodedBatch());
        }
    }

    /** Frees the backlog. No query may run during this call. */
    void removeBacklog() {
        WriteBacklog written = backlog;
        backlog = null;
        if (written != null) {
            written.close();
        }
    }

    /**
     * Makes the writes up to a position durable. The caller holds the lock that fixes the families; writes may
     * continue.
     */
    void flushThrough(long needed) throws IOException {
        if (durablePosition >= needed) {
            return;
        }
        if (acceptedPosition < needed) {
            drainBuffers();
        }
        long covered = acceptedPosition;
        if (covered < needed) {
            requireWritable();
        }
        db.flush(pool.toFlush(covered));
        flushed(covered);
    }

    /**
     * Flushes all that RocksDB has accepted, which also frees its write-ahead log. The caller holds the lock that fixes
     * the families.
     */
    void flush() throws IOException {
        long covered = acceptedPosition;
        db.flushAtOnce(pool.toFlush(covered));
        flushedPosition = covered;
        flushed(covered);
    }

    /** Starts a flush of all writes, without waiting for it. Nothing may be written during this call. */
    void beginFlush() throws IOException {
        if (durablePosition < position) {
            drainBuffers();
            db.beginFlush(pool.toFlush(acceptedPosition));
        }
    }

    /**
     * Records that the writes up to position {@code covered} are durable, and removes the families that they have
     * dropped. The caller holds the lock that fixes the families.
     */
    void flushed(long covered) {
        if (trail == null) {
            durablePosition = Math.max(durablePosition, covered);
        }
        pool.removeDropped(covered, this::isViewed);
    }

    boolean hasUnflushedWrites() {
        return flushedPosition < acceptedPosition;
    }

    /** The dropped families that a {@link #flush} would remove. */
    List<Family> removableFamilies() {
        return pool.droppedThrough(acceptedPosition).stream()
                .filter(family -> !isViewed(family))
                .toList();
    }

    private boolean isViewed(Family family) {
        return views.anyMatch(view -> view.holds(family));
    }

    /**
     * Opens a view of the current state. If a write runs concurrently, the view may contain operations above its
     * position.
     *
     * @param shownPosition the position that the view reports: {@link #position}, or a higher one if the positions in
     *     between were skipped
     * @param abortable whether closing this database may interrupt a reader of the view, instead of waiting for it
     */
    PinnedView view(long shownPosition, boolean abortable) throws IOException {
        WriteBacklog waiting = backlog;
        WriteBacklog copy = waiting == null ? null : waiting.copy();
        return views.open(() -> viewOf(pin(copy), shownPosition, abortable), false);
    }

    /**
     * Opens an abortable {@link #view} that {@link #abortHeldViews} closes. There may be many of these, so they read
     * RocksDB alone, and keep no buffer or backlog in memory.
     *
     * @return empty while RocksDB does not take the newest writes
     */
    Optional<HeldState> hold(long shownPosition) throws IOException {
        if (backlog != null || !tryDrainBuffers()) {
            return Optional.empty();
        }
        Contents stored = new Contents(db, null, WriteBuffers.State.EMPTY);
        return Optional.of(views.open(
                () -> viewOf(new Contents.Pinned(stored, db.snapshot()), shownPosition, true), true));
    }

    private PinnedView viewOf(Contents.Pinned state, long shownPosition, boolean abortable) {
        return new PinnedView(state, shownPosition, List.copyOf(families.values()), abortable, views::remove);
    }

    /** Closes the views from {@link #hold}, after waiting for their readers. */
    void abortHeldViews() {
        views.abortHeld();
    }

    /** Closes this database as soon as no view is open, and then runs {@code afterwards}. */
    void retire(Runnable afterwards) {
        cache = new RowCache(0);
        buffers.discard();
        views.retire(afterwards);
    }

    /** Closes this database and its views, after waiting for their readers. Makes nothing durable. */
    void close() {
        views.close();
    }

    private void free() {
        cache = new RowCache(0);
        buffers.discard();
        removeBacklog();
        if (trail != null) {
            trail.close();
        }
        db.close();
    }
}
