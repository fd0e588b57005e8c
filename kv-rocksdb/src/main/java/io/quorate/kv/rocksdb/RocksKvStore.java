package io.quorate.kv.rocksdb;

import static io.quorate.kv.rocksdb.LockedAction.holding;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.StateSnapshot;
import io.quorate.kv.HeldState;
import io.quorate.kv.KvDigest;
import io.quorate.kv.KvError;
import io.quorate.kv.KvException;
import io.quorate.kv.KvOutcome;
import io.quorate.kv.KvSnapshotFormat;
import io.quorate.kv.KvStore;
import io.quorate.kv.KvView;
import io.quorate.kv.PositionedOperation;
import io.quorate.kv.RangeQuery;
import io.quorate.kv.RangeResult;
import io.quorate.kv.StateDigest;
import io.quorate.kv.StoreSize;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A store in RocksDB. Queries run concurrently with writes.
 *
 * <p>Locks, in the order in which they are taken: {@link #writing} to write, or to prevent writes;
 * {@link #familiesFixed} to flush, or to change column families; {@link #access}, which queries
 * share, and which is held alone to change the column families, to replace the database and to
 * close it.
 *
 * <p>Invariant: native resources are only used under one of these locks, or through a {@link View}.
 */
final class RocksKvStore implements KvStore {

    private static final Logger LOG = LoggerFactory.getLogger(RocksKvStore.class);

    /** The time between two tries to write to a full disk. */
    private static final long PAUSE_NANOS = 100_000_000;

    private final StoreDirectory directory;
    private final RocksTuning tuning;
    private final TableScrub scrub = new TableScrub(() -> reading(() -> database().tables()));
    private final Lock writing = new ReentrantLock();
    private final Lock familiesFixed = new ReentrantLock();
    private final ReadWriteLock access = new ReentrantReadWriteLock();

    /** Written under all locks. */
    private volatile Generation generation;

    private long number;

    /** Replaced databases that snapshots still read. */
    private final Set<Generation> retired = ConcurrentHashMap.newKeySet();

    private volatile long position;

    private volatile boolean closed;
    private @Nullable IOException failure;

    private RocksKvStore(StoreDirectory directory, RocksTuning tuning, Build present) {
        this.directory = directory;
        this.tuning = tuning;
        this.generation = present.generation();
        this.number = present.number();
        this.position = generation.position();
    }

    /** Opens the store of a directory, and creates it if there is none. */
    static RocksKvStore open(Path path, RocksTuning tuning) throws IOException {
        NativeLibrary.load();
        StoreDirectory directory = StoreDirectory.open(path);
        try {
            OptionalLong existing = directory.recover();
            if (existing.isEmpty()) {
                return new RocksKvStore(
                        directory, tuning, Build.of(directory, tuning, 0, Loader::empty));
            }
            long number = existing.getAsLong();
            Generation generation = Generation.open(directory.database(number), tuning);
            directory.deleteReplaced();
            return new RocksKvStore(directory, tuning, new Build(generation, number));
        } catch (IOException | RuntimeException e) {
            directory.close();
            throw e;
        }
    }

    /**
     * The store of a directory, for reading only; empty if there is none. Changes no file, and must
     * not be open at the same time as another store of this directory.
     */
    static Optional<KvStore> openReadOnly(Path path, RocksTuning tuning) throws IOException {
        StoreDirectory directory = StoreDirectory.unreserved(path);
        OptionalLong existing = directory.present();
        if (existing.isEmpty()) {
            return Optional.empty();
        }
        NativeLibrary.load();
        long number = existing.getAsLong();
        Generation generation = Generation.openReadOnly(directory.database(number), tuning);
        return Optional.of(new RocksKvStore(directory, tuning, new Build(generation, number)));
    }

    @Override
    public long appliedPosition() {
        requireOpen();
        return position;
    }

    @Override
    public List<KvOutcome> apply(List<PositionedOperation> operations) {
        return onceThereIsRoom(() -> applyNow(operations));
    }

    private List<KvOutcome> applyNow(List<PositionedOperation> operations) {
        return writing(
                () -> {
                    PositionedOperation.requireOrder(position, operations);
                    if (operations.isEmpty()) {
                        return List.of();
                    }
                    return operations.stream().anyMatch(Change::touchesFamilies)
                            ? holding(
                                    familiesFixed,
                                    () -> holding(access.writeLock(), () -> store(operations)))
                            : store(operations);
                });
    }

    private List<KvOutcome> store(List<PositionedOperation> operations) throws IOException {
        Change change = new Change(generation);
        try {
            for (PositionedOperation positioned : operations) {
                change.add(positioned);
            }
            generation.write(change);
        } catch (StoreFullException e) {
            generation.giveBack();
            throw e;
        }
        position = change.position();
        return change.outcomes();
    }

    @Override
    public void skipTo(long newPosition) {
        writing(
                () -> {
                    position = Math.max(position, newPosition);
                    return position;
                });
    }

    private void storeSkipped() throws IOException {
        if (position > generation.position()) {
            Change change = new Change(generation);
            change.skipTo(position);
            generation.write(change);
        }
    }

    @Override
    public Optional<Bytes> get(String columnFamily, Bytes key) {
        return reading(
                () ->
                        Optional.ofNullable(
                                        generation
                                                .database()
                                                .get(
                                                        family(columnFamily).handle(),
                                                        key.toByteArray()))
                                .map(Bytes::wrap));
    }

    @Override
    public RangeResult range(RangeQuery query) {
        return reading(
                () ->
                        Ranges.read(
                                generation.database(),
                                family(query.columnFamily()).handle(),
                                query));
    }

    @Override
    public <T> T read(Function<KvView, T> query) {
        return reading(
                () -> {
                    // Read before the state, which then contains everything up to it.
                    long included = position;
                    try (Moment moment = new Moment(generation, included)) {
                        return query.apply(moment);
                    }
                });
    }

    @Override
    public Optional<HeldState> hold() {
        return reading(
                () -> {
                    // Read before the state, which then contains everything up to it.
                    long included = position;
                    return Optional.of(generation.hold(included));
                });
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
        return reading(() -> List.copyOf(generation.families().keySet()));
    }

    @Override
    public StoreSize size(String columnFamily) {
        return reading(() -> generation.database().size(family(columnFamily).handle()));
    }

    private Family family(String name) {
        Family family = generation.families().get(name);
        if (family == null) {
            throw new KvException(new KvError.UnknownColumnFamily(name));
        }
        return family;
    }

    @Override
    public StateDigest digest() {
        try (View view = holding(writing, () -> viewOfNow(false))) {
            return KvDigest.of(view.portable());
        } catch (IOException e) {
            throw DamagedDatabaseException.unchecked(e);
        }
    }

    private View viewOfNow(boolean abortable) {
        requireOpen();
        return generation.view(position, abortable);
    }

    @Override
    public StateSnapshot snapshot() {
        return onceThereIsRoom(() -> writing(this::snapshotOfNow));
    }

    private StateSnapshot snapshotOfNow() throws IOException {
        storeSkipped();
        Generation present = generation;
        LiveFiles files =
                tuning.takesCheckpoint(database().storedBytes()) ? LiveFiles.flush(present) : null;
        return new RocksSnapshot(
                viewOfNow(true),
                files,
                (covered, isFlushed) -> makeDurable(covered, isFlushed ? present : null));
    }

    @Override
    public StateSnapshot view() {
        try {
            return new RocksSnapshot(
                    holding(writing, () -> viewOfNow(true)), null, (position, isFlushed) -> {});
        } catch (IOException e) {
            throw DamagedDatabaseException.unchecked(e);
        }
    }

    /**
     * Makes sure that no crash takes this store back below {@code snapshotPosition}.
     *
     * @param flushed a database that is known to be flushed that far, or null
     */
    void makeDurable(long snapshotPosition, @Nullable Generation flushed) throws IOException {
        holding(
                familiesFixed,
                () -> {
                    requireOpen();
                    if (flushed == generation) {
                        generation.flushed(snapshotPosition);
                    }
                    generation.flushThrough(snapshotPosition);
                    return generation;
                });
    }

    @Override
    public void restore(long newPosition, InputStream in) throws IOException {
        holding(
                writing,
                () -> {
                    requireWritable();
                    Build build = load(newPosition, in);
                    return holding(
                            familiesFixed,
                            () -> holding(access.writeLock(), () -> switchTo(build)));
                });
    }

    private Build load(long newPosition, InputStream in) throws IOException {
        try {
            return Build.of(
                    directory,
                    tuning,
                    newPosition,
                    loader -> KvSnapshotFormat.read(newPosition, in, loader));
        } catch (IOException e) {
            if (directory.isAmbiguous()) {
                // After a restart the store may use the new database, so nothing must be written to
                // the old one.
                failure = e;
            }
            throw e;
        }
    }

    private Generation switchTo(Build build) {
        Generation replaced = generation;
        long replacedNumber = number;
        generation = build.generation();
        number = build.number();
        position = generation.position();
        retired.add(replaced);
        // Otherwise a slow scan would keep the replaced data on the disk.
        replaced.endHeld();
        replaced.retire(
                () -> {
                    retired.remove(replaced);
                    directory.deleteReplaced(replacedNumber);
                });
        return generation;
    }

    @Override
    public void verify() {
        scrub.checkAll();
    }

    @Override
    public long scrub() {
        return scrub.checkNext();
    }

    /** The present database; only tests use it without a lock. */
    NativeDatabase database() {
        return generation.database();
    }

    @Override
    public void close() {
        // A write that waits for room holds the locks.
        generation.database().endWaits();
        try {
            holding(
                    writing,
                    () ->
                            holding(
                                    familiesFixed,
                                    () -> holding(access.writeLock(), this::closeOnce)));
        } catch (IOException e) {
            throw DamagedDatabaseException.unchecked(e);
        }
    }

    private boolean closeOnce() throws IOException {
        if (closed) {
            return false;
        }
        closed = true;
        try {
            if (failure == null) {
                storeSkipped();
                generation.flushThrough(generation.position());
            }
            return true;
        } catch (StoreFullException e) {
            if (!waitsForRoom(e)) {
                throw e;
            }
            LOG.warn("the newest writes are to be applied again: {}", e.getMessage());
            return true;
        } finally {
            generation.close();
            List.copyOf(retired).forEach(Generation::close);
            directory.close();
        }
    }

    private void requireOpen() {
        if (closed) {
            throw new ConsensusError.Closed().asException();
        }
    }

    private void requireWritable() throws IOException {
        requireOpen();
        if (failure != null) {
            throw new IOException(
                    "the store in "
                            + directory
                            + " takes no writes since one failed: "
                            + failure.getMessage(),
                    failure);
        }
    }

    private <T> T writing(LockedAction<T> action) {
        try {
            return holding(
                    writing,
                    () -> {
                        requireWritable();
                        try {
                            return action.run();
                        } catch (IOException e) {
                            if (!waitsForRoom(e)) {
                                failure = e;
                            }
                            throw e;
                        }
                    });
        } catch (IOException e) {
            throw DamagedDatabaseException.unchecked(e);
        }
    }

    /**
     * A full disk is no failure if there is no log: then nothing of the action was written, and all
     * that was before it is in memory until it is in a file.
     */
    private boolean waitsForRoom(IOException failed) {
        return failed instanceof StoreFullException && !tuning.logged();
    }

    /**
     * Repeats an action until the disk has room for it, or this store is closed. The action holds
     * no lock while it waits.
     */
    private <T> T onceThereIsRoom(Supplier<T> action) {
        for (boolean isFirst = true; ; isFirst = false) {
            try {
                return action.get();
            } catch (UncheckedIOException e) {
                if (!(e.getCause() instanceof StoreFullException full)
                        || !waitsForRoom(full)
                        || Thread.currentThread().isInterrupted()) {
                    throw e;
                }
                if (isFirst) {
                    LOG.warn("writes wait until there is room: {}", full.getMessage());
                }
                LockSupport.parkNanos(PAUSE_NANOS);
            }
        }
    }

    private <T> T reading(LockedAction<T> query) {
        try {
            return holding(
                    access.readLock(),
                    () -> {
                        requireOpen();
                        return query.run();
                    });
        } catch (IOException e) {
            throw DamagedDatabaseException.unchecked(e);
        }
    }
}
