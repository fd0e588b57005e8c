package io.quorate.store.rocksdb;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.SettingProblem;
import io.quorate.api.Settings;
import io.quorate.api.StateSnapshot;
import io.quorate.api.TransactionalStore;
import io.quorate.api.internal.PrivateFiles;
import io.quorate.api.internal.Shortage;
import io.quorate.kv.HeldState;
import io.quorate.kv.KeyRange;
import io.quorate.kv.KvEntry;
import io.quorate.kv.KvLimits;
import io.quorate.kv.KvOutcome;
import io.quorate.kv.KvSnapshotFormat;
import io.quorate.kv.KvStore;
import io.quorate.kv.KvStoreContext;
import io.quorate.kv.KvView;
import io.quorate.kv.rocksdb.RocksKvStoreProvider;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.StampedLock;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Keys and values in RocksDB, as the store of a {@link io.quorate.api.TransactionalStateMachine}. It writes no log of
 * its own, since the replica's log supplies what a crash has lost. While its disk is full, commands wait.
 */
public final class RocksStore implements TransactionalStore<KeyValues> {

    private final KvStore store;
    private final Path folder;

    /** Keeps a commit away while a view opens, which could otherwise exceed its position. */
    private final StampedLock commits = new StampedLock();

    private final Batch batch = new Batch(Runtime.getRuntime().maxMemory());
    private @Nullable Transaction command;

    /** Why the last commit is unknown until the store is opened again; null while it is known. */
    private @Nullable Throwable commitFailure;

    RocksStore(KvStore store, Path folder) {
        this.store = store;
        this.folder = folder;
    }

    /**
     * Opens the store in a folder, and creates it if there is none.
     *
     * @throws IOException if it is in use or damaged, or the folder has a plain RocksDB, which {@link #importDatabase}
     *     takes
     */
    public static RocksStore open(Path folder) throws IOException {
        return open(folder, Map.of());
    }

    /** As {@link #open(Path)}, with the server's settings for RocksDB, such as {@code block_cache_bytes}. */
    public static RocksStore open(Path folder, Map<String, String> settings) throws IOException {
        if (PlainDatabase.existsIn(folder)) {
            throw new IOException(
                    folder
                            + " has a plain RocksDB; copy it into another folder with RocksStore.importDatabase, and open that one");
        }
        RocksKvStoreProvider provider = new RocksKvStoreProvider();
        Settings parsed = Settings.of(provider, settings);
        SettingProblem.refuse(provider.problems(parsed));
        return new RocksStore(
                call(() -> provider.open(new KvStoreContext(folder, KvLimits.DEFAULT, false, parsed))), folder);
    }

    /**
     * Creates a store with the keys and values of all column families of a plain RocksDB, which is not changed. Stop
     * its writers first. After a failure or a crash, the store is still empty.
     *
     * @param folder takes the store, and for a while an uncompressed copy of the data
     * @throws IOException if the store has data already, or the copy might not be exact: the database needs a
     *     comparator or a merge operator of the application, was written through {@code TtlDB}, or has its log in
     *     another folder
     */
    public static void importDatabase(Path plain, Path folder) throws IOException {
        if (!PlainDatabase.existsIn(plain)) {
            throw new IOException(plain + " has no RocksDB; name the folder with its file CURRENT");
        }
        try (RocksStore target = open(folder)) {
            if (target.position() > 0
                    || call(() -> target.store.read(view -> view.first(Layout.DATA)))
                            .isPresent()) {
                throw new IOException(folder + " has data already; import into an empty folder");
            }
            Path copy = folder.resolve("import.tmp");
            try {
                Files.deleteIfExists(copy);
                PrivateFiles.createFile(copy);
                try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(copy))) {
                    KvSnapshotFormat.write(new PlainDatabase(plain), out);
                }
                try (InputStream in = new BufferedInputStream(Files.newInputStream(copy))) {
                    target.restore(0, in);
                }
            } finally {
                Files.deleteIfExists(copy);
            }
        }
    }

    private static <T> T call(Supplier<T> call) throws IOException {
        try {
            return call.get();
        } catch (UncheckedIOException | ConsensusException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    @Override
    public Optional<Path> location() {
        return Optional.of(folder);
    }

    @Override
    public long position() {
        return store.appliedPosition();
    }

    @Override
    public Map<Bytes, Bytes> sessionRows() throws IOException {
        KeyRange range = Layout.range(Layout.SESSIONS, Bytes.EMPTY, Optional.empty());
        return call(() -> store.read(view -> {
            Map<Bytes, Bytes> rows = new HashMap<>();
            new CommittedRows.OfView(view)
                    .scan(range, false)
                    .forEachRemaining(
                            row -> rows.put(row.key().slice(1, row.key().size()), row.value()));
            return rows;
        }));
    }

    @Override
    public KeyValues beginCommand(InstantSource time) {
        command = new Transaction(new CommittedRows.OfStore(store), batch);
        return command.columnFamily(KvStore.DEFAULT_COLUMN_FAMILY);
    }

    @Override
    public void endCommand() throws IOException {
        Objects.requireNonNull(command).finish();
        batch.keepCommand();
    }

    @Override
    public boolean undoCommand() throws IOException {
        Objects.requireNonNull(command).finish();
        batch.undoCommand();
        return true;
    }

    @Override
    public boolean isBatchFull() {
        return batch.isFull();
    }

    @Override
    public void rollBack() throws IOException {
        // First, since the batch may have filled the heap.
        batch.clear();
        if (commitFailure != null) {
            throw new IOException("a commit has failed: " + commitFailure, commitFailure);
        }
        try {
            if (command != null) {
                command.finish();
            }
        } catch (IOException e) {
            if (!(e instanceof UncertainFailure) && Shortage.of(e).isEmpty()) {
                throw e;
            }
        }
    }

    @Override
    public void commit(long position, Map<Bytes, Optional<Bytes>> sessionRows) throws IOException {
        sessionRows.forEach((key, value) -> batch.set(Layout.SESSIONS.concat(key), value));
        Lock exclusive = commits.asWriteLock();
        exclusive.lock();
        try {
            write(position);
        } catch (IOException | RuntimeException | Error e) {
            // After a shortage, nothing of the batch is stored.
            if (Shortage.of(e).isEmpty()) {
                commitFailure = e;
            }
            throw e;
        } finally {
            exclusive.unlock();
        }
    }

    private void write(long position) throws IOException {
        call(() -> {
            List<KvOutcome> outcomes = store.apply(batch.take(position));
            if (!outcomes.stream().allMatch(KvOutcome.Done.class::isInstance)) {
                throw new IllegalStateException("the store has rejected a row at position " + position);
            }
            store.skipTo(position);
            return outcomes;
        });
    }

    @Override
    public <V extends @Nullable Object> V query(Query<KeyValues, V> query) throws Exception {
        return store.read(view -> run(query, view)).call();
    }

    @Override
    public <V> Optional<V> queryWithPosition(LongFunction<Query<KeyValues, V>> query) throws Exception {
        AtomicBoolean isOpening = new AtomicBoolean(true);
        long stamp = commits.readLock();
        try {
            return Optional.of(store.read(view -> {
                        isOpening.set(false);
                        commits.unlockRead(stamp);
                        return run(query.apply(view.position()), view);
                    })
                    .call());
        } finally {
            if (isOpening.get()) {
                commits.unlockRead(stamp);
            }
        }
    }

    /** Returns what gives the query's result, or throws its exception. */
    private <V extends @Nullable Object> Callable<V> run(Query<KeyValues, V> query, KvView view) {
        Transaction transaction = new Transaction(new CommittedRows.OfView(view), null);
        Callable<V> outcome;
        try (transaction) {
            V value = query.run(transaction.columnFamily(KvStore.DEFAULT_COLUMN_FAMILY));
            outcome = () -> value;
        } catch (Exception e) {
            // The store must not take it for a failure of its own.
            outcome = () -> {
                throw e;
            };
        }
        Optional<Throwable> damage = transaction.failureOfStore().filter(RocksStore::isDamage);
        if (damage.isPresent()) {
            return () -> {
                throw new Damaged(
                        "the store in " + folder + " is damaged: "
                                + damage.get().getMessage(),
                        damage.get());
            };
        }
        return outcome;
    }

    private static boolean isDamage(Throwable failure) {
        return Shortage.of(failure).isEmpty()
                && !(failure instanceof ConsensusException known && known.error() instanceof ConsensusError.Closed);
    }

    @Override
    public StateSnapshot snapshot() throws IOException {
        return call(store::snapshot);
    }

    @Override
    public StateSnapshot canonicalForm() throws IOException {
        return new CanonicalForm(position(), call(store::holdForExport).orElseThrow());
    }

    @Override
    public void restore(long position, InputStream in) throws IOException {
        store.restore(position, in);
    }

    @Override
    public void close() {
        store.close();
    }

    private record CanonicalForm(long position, HeldState state) implements StateSnapshot {

        @Override
        public void writeTo(OutputStream target) throws IOException {
            DataOutputStream out = new DataOutputStream(target);
            call(() -> state.read(view -> {
                        new CommittedRows.OfView(view)
                                .scan(Layout.DATA, false)
                                .forEachRemaining(row -> write(row, out));
                        return out;
                    }))
                    .flush();
        }

        private static void write(KvEntry row, DataOutputStream out) {
            try {
                for (Bytes field : List.of(row.key(), row.value())) {
                    out.writeInt(field.size());
                    field.writeTo(out);
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        @Override
        public void close() {
            state.close();
        }
    }
}
