package io.quorate.kv.client;

import io.quorate.api.Bytes;
import io.quorate.api.ReadMode;
import io.quorate.kv.KeyRange;
import io.quorate.kv.KvException;
import io.quorate.kv.KvLimits;
import io.quorate.kv.Mutation;
import io.quorate.kv.RangeQuery;
import io.quorate.kv.RangeResult;
import io.quorate.kv.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * An optimistic transaction. Its reads see one version and its own earlier writes. Its writes take effect atomically
 * when it commits, and it commits only if nothing that it read has been written since.
 *
 * <ul>
 *   <li>The first read fixes the read version, which includes all writes acknowledged before.
 *   <li>A read sees the transaction's own earlier writes, layered over the state at the read version. Reading its own
 *       writes never causes a conflict.
 *   <li>Its read set holds every key that it read, whether found or not. For a range with a limit, it extends to the
 *       last key found. The {@code snapshot...} reads do not add to the read set.
 *   <li>Reading a key or value that will get a versionstamp fails with a {@link KvException}.
 *   <li>A transaction that only writes conflicts with nothing.
 * </ul>
 *
 * <p>For example, moving an amount from one account to another:
 *
 * <pre>{@code
 * Committed<Long> done = client.runNow(transaction -> {
 *     long from = amount(transaction.get("default", a).join());
 *     long to = amount(transaction.get("default", b).join());
 *     if (from < 10) {
 *         throw new IllegalStateException("only " + from + " are left");
 *     }
 *     transaction.put("default", a, Bytes.utf8("" + (from - 10)));
 *     transaction.put("default", b, Bytes.utf8("" + (to + 10)));
 *     return from - 10;
 * });
 * }</pre>
 *
 * <p>Thread-safe; no method blocks. Reads may fail with a {@link KvClientException};
 * {@link KvClientException#isConflict} is true if the read version is no longer retained. {@link KvClient#run} creates,
 * commits and retries transactions.
 */
public final class KvTransaction {

    private final KvClient client;
    private final WriteBuffer writes = new WriteBuffer();
    private final KeyRanges reads = new KeyRanges();
    private final List<KeyRange> writeConflicts = new ArrayList<>();
    private @Nullable CompletableFuture<Long> version;
    private boolean committed;

    KvTransaction(KvClient client) {
        this.client = client;
    }

    /** The version that all reads are made at. */
    public synchronized CompletableFuture<Long> readVersion() {
        if (version == null) {
            version = client.readVersion(ReadMode.LINEARIZABLE);
        }
        return version.copy();
    }

    /**
     * Makes all reads at a given version, instead of the newest.
     *
     * @throws IllegalStateException if the read version is already fixed
     */
    public synchronized void setReadVersion(long known) {
        requireOpen();
        if (version != null) {
            throw new IllegalStateException("the transaction has a read version already");
        }
        version = CompletableFuture.completedFuture(known);
    }

    /** The value of a key. */
    public CompletableFuture<Optional<Bytes>> get(String columnFamily, Bytes key) {
        return get(columnFamily, key, true);
    }

    /** Reads a key without adding it to the read set. */
    public CompletableFuture<Optional<Bytes>> snapshotGet(String columnFamily, Bytes key) {
        return get(columnFamily, key, false);
    }

    private CompletableFuture<Optional<Bytes>> get(String columnFamily, Bytes key, boolean addsToReadSet) {
        return reading(() -> {
            KeyRange point = KeyRange.point(columnFamily, key);
            NavigableMap<Bytes, Optional<Bytes>> own = writes.range(point);
            if (!own.isEmpty()) {
                return CompletableFuture.completedFuture(own.firstEntry().getValue());
            }
            if (writes.cleared().overlaps(point)) {
                return CompletableFuture.completedFuture(Optional.empty());
            }
            return readVersion()
                    .thenCompose(at -> client.get(columnFamily, key, OptionalLong.of(at), ReadMode.LINEARIZABLE))
                    .whenComplete((value, failure) -> {
                        if (addsToReadSet && failure == null) {
                            addToReadSet(point, List.of());
                        }
                    });
        });
    }

    /** Reads a range of keys. */
    public CompletableFuture<RangeResult> range(RangeQuery query) {
        return range(query, true);
    }

    /** Reads a range without adding it to the read set. */
    public CompletableFuture<RangeResult> snapshotRange(RangeQuery query) {
        return range(query, false);
    }

    private CompletableFuture<RangeResult> range(RangeQuery query, boolean addsToReadSet) {
        return reading(() -> {
            NavigableMap<Bytes, Optional<Bytes>> own = writes.range(query.range());
            KeyRanges cleared = writes.cleared();
            List<KeyRange> written = written(query.columnFamily(), own, cleared);
            return readVersion()
                    .thenCompose(at -> new MergedRange(
                                    query,
                                    part -> client.range(part, OptionalLong.of(at), ReadMode.LINEARIZABLE),
                                    own,
                                    cleared)
                            .read())
                    .whenComplete((result, failure) -> {
                        if (addsToReadSet && failure == null) {
                            addToReadSet(query.seenBy(result), written);
                        }
                    });
        });
    }

    /** Starts a read under the lock, so that it sees exactly the writes that were made before it. */
    private synchronized <T> CompletableFuture<T> reading(Supplier<CompletableFuture<T>> read) {
        requireOpen();
        try {
            return read.get();
        } catch (KvException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    /** The ranges of a column family that this transaction has written, in order. */
    private static List<KeyRange> written(String family, NavigableMap<Bytes, Optional<Bytes>> own, KeyRanges cleared) {
        KeyRanges written = new KeyRanges();
        own.keySet().forEach(key -> written.add(KeyRange.point(family, key)));
        for (KeyRange range : cleared.list()) {
            if (range.columnFamily().equals(family)) {
                written.add(range);
            }
        }
        return written.list();
    }

    /**
     * Adds a range to the read set, except for the keys that this transaction wrote.
     *
     * @param own the ranges that it wrote, in order; they do not overlap
     */
    private synchronized void addToReadSet(KeyRange seen, List<KeyRange> own) {
        Bytes from = seen.begin();
        for (KeyRange written : own) {
            if (written.begin().compareTo(from) > 0) {
                addRead(seen, from, Optional.of(written.begin()));
            }
            if (written.end().isEmpty()) {
                return;
            }
            if (written.end().get().compareTo(from) > 0) {
                from = written.end().get();
            }
        }
        addRead(seen, from, seen.end());
    }

    /** Adds the intersection of {@code [from, to)} and {@code seen} to the read set. */
    private void addRead(KeyRange seen, Bytes from, Optional<Bytes> to) {
        Optional<Bytes> end = to;
        if (seen.end().isPresent()
                && (to.isEmpty() || to.get().compareTo(seen.end().get()) > 0)) {
            end = seen.end();
        }
        if (end.isEmpty() || from.compareTo(end.get()) < 0) {
            reads.add(new KeyRange(seen.columnFamily(), from, end));
        }
    }

    /** Adds a range to the read set without reading it. Fixes the read version, if no read has done so. */
    public synchronized void addReadConflict(KeyRange range) {
        requireOpen();
        if (version == null) {
            version = client.readVersion(ReadMode.LINEARIZABLE);
        }
        reads.add(range);
    }

    /** Marks a range as written without writing it, so that concurrent transactions that read it conflict. */
    public synchronized void addWriteConflict(KeyRange range) {
        requireOpen();
        writeConflicts.add(range);
    }

    /** Sets a key. */
    public void put(String columnFamily, Bytes key, Bytes value) {
        mutate(new Mutation.Put(columnFamily, key, value));
    }

    /** Deletes a key, if it exists. */
    public void delete(String columnFamily, Bytes key) {
        mutate(new Mutation.Delete(columnFamily, key));
    }

    /**
     * Deletes all keys of a range, including those that others add before the commit. The range may hold at most
     * {@link KvLimits#CLEARED_KEYS_MAX} keys.
     *
     * @param end the exclusive end of the range; empty for no end
     * @throws KvException if the end is before the start
     */
    public void deleteRange(String columnFamily, Bytes begin, Optional<Bytes> end) {
        mutate(new Mutation.DeleteRange(columnFamily, begin, end));
    }

    /**
     * Sets a key that ends with the versionstamp.
     *
     * @param template the key; its last {@link Mutation#STAMP_BYTES} are replaced
     * @throws KvException if the template is shorter than a versionstamp
     */
    public void putStampedKey(String columnFamily, Bytes template, Bytes value) {
        mutate(new Mutation.PutStampedKey(columnFamily, template, value));
    }

    /**
     * Sets a key to a value that ends with the versionstamp.
     *
     * @param template the value; its last {@link Mutation#STAMP_BYTES} are replaced
     * @throws KvException if the template is shorter than a versionstamp
     */
    public void putStampedValue(String columnFamily, Bytes key, Bytes template) {
        mutate(new Mutation.PutStampedValue(columnFamily, key, template));
    }

    private synchronized void mutate(Mutation mutation) {
        requireOpen();
        writes.add(mutation);
    }

    private synchronized Transaction transaction(OptionalLong at) {
        return new Transaction(at, reads.list(), writeConflicts, writes.mutations());
    }

    /**
     * Builds the result of this committed transaction, with the versionstamps filled in.
     *
     * @param version what {@link #commit} completed with
     */
    public <T> Committed<T> done(T result, long version) {
        Transaction complete = transaction(OptionalLong.of(version));
        return new Committed<>(result, version, complete.generatedKeys(version), complete.generatedValues(version));
    }

    private void requireOpen() {
        if (committed) {
            throw new IllegalStateException("the transaction is committed already");
        }
    }

    /**
     * Applies all writes atomically. The commit goes through the client's session, so it takes effect exactly once,
     * even if nodes fail. Completes with the commit version; for a read-only transaction, with the read version. It may
     * fail with
     *
     * <ul>
     *   <li>a {@link KvClientException} for which {@link KvClientException#isConflict} is true: a key in the read set
     *       has been written, or the read version is too old. Nothing was written;
     *   <li>another {@link KvClientException}: nothing was written, and nothing will be;
     *   <li>an {@link io.quorate.kv.OutcomeUnknownException}, see {@link KvSession}.
     * </ul>
     *
     * @throws IllegalStateException if it was called before
     */
    public CompletableFuture<Long> commit() {
        synchronized (this) {
            requireOpen();
            committed = true;
            if (writes.isEmpty() && writeConflicts.isEmpty()) {
                return readVersion();
            }
            if (reads.isEmpty()) {
                return submit(OptionalLong.empty());
            }
        }
        return Caller.of(caller -> readVersion().thenCompose(at -> caller.step(() -> submit(OptionalLong.of(at)))));
    }

    private synchronized CompletableFuture<Long> submit(OptionalLong at) {
        try {
            Transaction transaction = transaction(at);
            return client.ownSession().commit(transaction);
        } catch (KvException e) {
            return CompletableFuture.failedFuture(e);
        }
    }
}
