package io.quorate.store.rocksdb;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusException;
import io.quorate.api.TransactionalStore;
import io.quorate.kv.KeyRange;
import io.quorate.kv.KvEntry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Collections;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/**
 * The view of one command or query. It notices a failure of the store where it happens, whatever the application then
 * does with the exception. Thread-safe, so that no read outlasts its view.
 */
final class Transaction implements AutoCloseable {

    private final CommittedRows rows;

    /** Null in a query. */
    private final @Nullable Batch batch;

    private final NavigableMap<Bytes, Optional<Bytes>> changes;
    private @Nullable Throwable failure;
    private boolean isOver;

    Transaction(CommittedRows rows, @Nullable Batch batch) {
        this.rows = rows;
        this.batch = batch;
        this.changes = batch == null ? Collections.emptyNavigableMap() : batch.changes();
    }

    KeyValues columnFamily(String name) {
        return new Family(Layout.prefixOf(Bytes.utf8(name)));
    }

    private synchronized <T> T read(Supplier<T> read) {
        requireOpen();
        try {
            return read.get();
        } catch (RuntimeException | Error e) {
            failure = failure == null ? e : failure;
            throw e;
        }
    }

    private synchronized void write(Bytes key, Optional<Bytes> value) {
        requireOpen();
        if (batch == null) {
            throw new IllegalStateException("a query cannot change the store; submit a command");
        }
        try {
            batch.set(key, value);
        } catch (Error e) {
            // The batch may be half changed.
            failure = failure == null ? e : failure;
            throw e;
        }
    }

    private void requireOpen() {
        if (isOver) {
            throw new IllegalStateException("keys, values and their streams end with their command or query");
        }
    }

    /**
     * Closes this.
     *
     * @throws IOException if a read or a write has failed
     */
    synchronized void finish() throws IOException {
        close();
        if (failureOfStore().isPresent()) {
            throw new IOException("the store has failed: " + failure, failure);
        }
        if (failure != null) {
            throw new TransactionalStore.UncertainFailure(failure);
        }
    }

    /** What the store has thrown at a read. */
    synchronized Optional<Throwable> failureOfStore() {
        return Optional.ofNullable(failure)
                .filter(each -> each instanceof UncheckedIOException || each instanceof ConsensusException);
    }

    @Override
    public synchronized void close() {
        isOver = true;
    }

    private final class Family implements KeyValues {

        private final Bytes prefix;

        Family(Bytes prefix) {
            this.prefix = prefix;
        }

        @Override
        public Optional<Bytes> get(Bytes key) {
            Bytes stored = prefix.concat(key);
            return read(() -> Objects.requireNonNullElseGet(changes.get(stored), () -> rows.get(stored)));
        }

        @Override
        public void put(Bytes key, Bytes value) {
            // The application may reuse the array beneath its bytes.
            write(prefix.concat(key), Optional.of(Bytes.wrap(value.toByteArray())));
        }

        @Override
        public void delete(Bytes key) {
            write(prefix.concat(key), Optional.empty());
        }

        @Override
        public Stream<KvEntry> range(Bytes begin, Optional<Bytes> end) {
            return stream(Layout.range(prefix, begin, end), false);
        }

        @Override
        public Stream<KvEntry> reverseRange(Bytes begin, Optional<Bytes> end) {
            return stream(Layout.range(prefix, begin, end), true);
        }

        private Stream<KvEntry> stream(KeyRange range, boolean isReverse) {
            Scan scan = read(() -> new Scan(rows, changes, range, isReverse));
            return StreamSupport.stream(
                    new Spliterators.AbstractSpliterator<KvEntry>(Long.MAX_VALUE, Spliterator.ORDERED) {
                        @Override
                        public boolean tryAdvance(Consumer<? super KvEntry> action) {
                            Optional<KvEntry> entry = read(scan::next);
                            entry.map(Family.this::withoutPrefix).ifPresent(action);
                            return entry.isPresent();
                        }
                    },
                    false);
        }

        private KvEntry withoutPrefix(KvEntry stored) {
            return new KvEntry(stored.key().slice(prefix.size(), stored.key().size()), stored.value());
        }

        @Override
        public KeyValues columnFamily(String name) {
            return Transaction.this.columnFamily(name);
        }
    }
}
