package io.quorate.kv.rocksdb;

import io.quorate.api.Bytes;
import io.quorate.api.StateSnapshot;
import io.quorate.api.internal.Shortage;
import io.quorate.kv.HeldState;
import io.quorate.kv.KvDigest;
import io.quorate.kv.KvOutcome;
import io.quorate.kv.KvStore;
import io.quorate.kv.KvView;
import io.quorate.kv.PositionedOperation;
import io.quorate.kv.RangeQuery;
import io.quorate.kv.RangeResult;
import io.quorate.kv.StateDigest;
import io.quorate.kv.StoreSize;
import io.quorate.kv.WritePause;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ColumnFamilyHandle;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A store in RocksDB. Queries run concurrently with writes.
 *
 * <p>Invariant: native resources are only used under one of the {@link StoreLocks}, or through a {@link PinnedView}.
 */
final class RocksKvStore implements KvStore {

    private static final Logger LOG = LoggerFactory.getLogger(RocksKvStore.class);

    private final OpenDatabases databases;
    private final RocksTuning tuning;
    private final StoreLocks locks;
    private final Writes writes;
    private final Reopening reopening;
    private final TableScrub scrub;
    private final StoreUpkeep upkeep;

    /** The applied position. After {@link #skipTo} it is ahead of the position stored in the database. */
    private volatile long position;

    private RocksKvStore(OpenDatabases databases, RocksTuning tuning) {
        this.databases = databases;
        this.tuning = tuning;
        this.locks = new StoreLocks(databases.directory().toString(), tuning.logged());
        this.writes = new Writes(databases, locks, tuning);
        this.upkeep = new StoreUpkeep(databases, locks, tuning);
        this.reopening = new Reopening(databases.directory().path(), System::nanoTime);
        this.scrub = new TableScrub(() -> locks.read(() -> database().tables()));
        this.position = databases.current().position();
    }

    /** Opens the store of a directory, and creates it if there is none. */
    static RocksKvStore open(Path path, RocksTuning tuning) throws IOException {
        return new RocksKvStore(OpenDatabases.open(path, tuning), tuning);
    }

    /**
     * Opens the store of a directory for reading only; empty if there is none. Changes no file. No other store of this
     * directory may be open at the same time.
     */
    static Optional<KvStore> openReadOnly(Path path, RocksTuning tuning) throws IOException {
        return OpenDatabases.openReadOnly(path, tuning).map(found -> new RocksKvStore(found, tuning));
    }

    @Override
    public long appliedPosition() {
        locks.requireOpen();
        return position;
    }

    @Override
    public List<KvOutcome> apply(List<PositionedOperation> operations) {
        return locks.writeWhenSpaceIsFree(() -> {
            PositionedOperation.requireOrder(position, operations);
            return operations.isEmpty() ? List.of() : store(operations);
        });
    }

    private List<KvOutcome> store(List<PositionedOperation> operations) throws IOException {
        resumeIfPaused();
        RocksDatabase current = databases.current();
        PendingWrite change = newWrite(current);
        try {
            change.addAll(operations);
            write(change);
        } catch (StoreFullException e) {
            current.pool().returnTaken();
            throw e;
        }
        position = change.position();
        upkeep.written(change);
        return change.outcomes();
    }

    private PendingWrite newWrite(RocksDatabase current) {
        return new PendingWrite(
                current,
                count -> locks.withFixedFamilies(() -> {
                    current.reserveFamilies(count);
                    return current;
                }));
    }

    /** A query must not look up a family before a write, and read it after the write has reused it. */
    private void write(PendingWrite change) throws IOException {
        if (change.changesFamilies()) {
            locks.withoutQueries(() -> {
                writes.write(change);
                return change;
            });
        } else {
            writes.write(change);
        }
    }

    private void resumeIfPaused() throws IOException {
        if (writes.pause() != null) {
            writes.resume();
        }
    }

    @Override
    public Optional<WritePause> resumeWrites() {
        if (!locks.read(() -> {
            upkeep.check(database().freeBytes());
            return writes.mayBePaused();
        })) {
            reopening.reset();
            return Optional.empty();
        }
        return locks.writeUnlessFailed(this::tryToResume).map(Supplier::get);
    }

    /**
     * Tries to resume writes. If they stay paused, returns a task that describes the pause. That task may take long, so
     * the caller runs it without a lock.
     */
    private Optional<Supplier<WritePause>> tryToResume() throws IOException {
        writes.resume();
        StoreFullException cause = writes.pause();
        if (cause == null) {
            return Optional.empty();
        }
        RocksDatabase current = databases.current();
        boolean mayResume =
                current.readOnlyCause() == null && Shortage.of(cause).orElse(Shortage.SPACE) == Shortage.SPACE;
        long unwritten = database().unwrittenBytes() + current.backlogBytes();
        long free = database().freeBytes();
        return Optional.of(
                () -> new WritePause(String.valueOf(cause.getMessage()), reopening.isDue(mayResume, unwritten, free)));
    }

    @Override
    public boolean reclaimSpace() {
        try {
            return upkeep.reclaimSpace();
        } catch (IOException e) {
            throw DamagedDatabaseException.unchecked(e);
        }
    }

    @Override
    public void skipTo(long newPosition) {
        locks.write(() -> {
            position = Math.max(position, newPosition);
            return position;
        });
    }

    private void storeSkippedPosition() throws IOException {
        RocksDatabase current = databases.current();
        if (position > current.position()) {
            PendingWrite change = newWrite(current);
            change.skipTo(position);
            writes.write(change);
        }
    }

    @Override
    public Optional<Bytes> get(String columnFamily, Bytes key) {
        return locks.read(() -> databases.current().get(family(columnFamily), key));
    }

    @Override
    public RangeResult range(RangeQuery query) {
        return read(view -> RangeReader.read(view, query));
    }

    @Override
    public <T> T read(Function<KvView, T> query) {
        return locks.read(() -> {
            // Read the position before opening the view, so that the view contains all
            // writes up to that position.
            long included = position;
            try (QueryView view = new QueryView(databases.current(), included)) {
                return query.apply(view);
            }
        });
    }

    @Override
    public Optional<HeldState> hold() {
        // The position is read before the view is opened, so the view contains all writes up to
        // that position.
        return locks.read(() -> databases.current().hold(position));
    }

    @Override
    public Optional<HeldState> holdForExport() {
        return Optional.of(openView(true));
    }

    @Override
    public boolean packsHistory() {
        return true;
    }

    @Override
    public boolean defersWrites() {
        return true;
    }

    @Override
    public List<String> columnFamilies() {
        return locks.read(() -> List.copyOf(databases.current().families().keySet()));
    }

    @Override
    public StoreSize size(String columnFamily) {
        return locks.read(() -> database()
                .size(handle(columnFamily), databases.current().buffers().state()));
    }

    ColumnFamilyHandle handle(String columnFamily) {
        return family(columnFamily).handle();
    }

    private Family family(String name) {
        return Family.find(databases.current().families(), name);
    }

    @Override
    public StateDigest digest() {
        try (PinnedView view = openView(false)) {
            return KvDigest.of(view.portable());
        } catch (UncheckedIOException e) {
            // The read may have failed because the store, and with it the view, was closed. If so,
            // report that instead.
            locks.requireOpen();
            throw e;
        }
    }

    @Override
    public StateSnapshot view() {
        return new RocksSnapshot(openView(true), null, (covered, isFlushed) -> {});
    }

    private PinnedView openView(boolean abortable) {
        try {
            return locks.withoutOtherWrites(() -> {
                locks.requireOpen();
                return databases.current().view(position, abortable);
            });
        } catch (IOException e) {
            throw DamagedDatabaseException.unchecked(e);
        }
    }

    @Override
    public StateSnapshot snapshot() {
        return locks.writeWhenSpaceIsFree(this::beginSnapshot);
    }

    private StateSnapshot beginSnapshot() throws IOException {
        resumeIfPaused();
        if (writes.pause() == null) {
            storeSkippedPosition();
        }
        StoreFullException pause = writes.pause();
        if (pause != null) {
            return new FailedSnapshot(position, pause);
        }
        RocksDatabase current = databases.current();
        LiveFiles files =
                tuning.takesCheckpoint(database().storedBytes(), database().freeBytes())
                        ? LiveFiles.flush(current)
                        : null;
        return new RocksSnapshot(
                current.view(position, true),
                files,
                (covered, isFlushed) -> makeDurable(covered, isFlushed ? current : null));
    }

    /**
     * Ensures that no crash rolls this store back below {@code snapshotPosition}.
     *
     * @param flushed a database that is known to be flushed that far, or null
     */
    void makeDurable(long snapshotPosition, @Nullable RocksDatabase flushed) throws IOException {
        locks.withFixedFamilies(() -> {
            locks.requireOpen();
            RocksDatabase current = databases.current();
            if (flushed == current) {
                current.flushed(snapshotPosition);
            }
            current.flushThrough(snapshotPosition);
            return current;
        });
    }

    @Override
    public void restore(long newPosition, InputStream in) throws IOException {
        locks.withoutOtherWrites(() -> {
            locks.requireWritable();
            OpenDatabases.Numbered restored = load(newPosition, in);
            return locks.exclusively(() -> {
                position = newPosition;
                databases.switchTo(restored);
                return position;
            });
        });
    }

    private OpenDatabases.Numbered load(long newPosition, InputStream in) throws IOException {
        try {
            return databases.buildNext(newPosition, in);
        } catch (IOException e) {
            if (databases.directory().isAmbiguous()) {
                // The restore has failed, but a restart may still select the newly built database.
                // So refuse writes: they would go to the old one.
                locks.refuseWrites(e);
            }
            throw e;
        }
    }

    @Override
    public void verify() {
        scrub.checkAll();
    }

    @Override
    public long scrub() {
        locks.read(() -> {
            ManifestCheck.requirePresent(database().directory());
            return scrub;
        });
        return scrub.checkNext();
    }

    RocksTuning tuning() {
        return tuning;
    }

    /** For tests, which run its rounds themselves. */
    StoreUpkeep upkeep() {
        return upkeep;
    }

    /** For tests, which use it without a lock. */
    RocksDatabase current() {
        return databases.current();
    }

    /** The current database. Only tests use it without a lock. */
    NativeDatabase database() {
        return databases.current().rocks();
    }

    @Override
    public void close() {
        // Abort first: a write that waits for free space holds the locks that closing needs.
        database().abortWaits();
        upkeep.close();
        locks.closeOnce(this::flushAndClose);
    }

    private void flushAndClose() throws IOException {
        try {
            if (!locks.hasFailed() && databases.current().readOnlyCause() == null) {
                resumeIfPaused();
                storeSkippedPosition();
                RocksDatabase current = databases.current();
                if (!current.tryDrainBuffers()) {
                    // A closing store waits for no stop of writes, so it tries to end that.
                    current.flush();
                }
                current.flushThrough(current.position());
            }
        } catch (StoreFullException e) {
            if (!locks.isRetryable(e)) {
                throw e;
            }
            LOG.warn("the newest writes are not flushed, and will be replayed from the log: {}", e.getMessage());
        } finally {
            databases.close();
        }
    }
}
