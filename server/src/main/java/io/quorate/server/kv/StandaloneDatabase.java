package io.quorate.server.kv;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.ReadMode;
import io.quorate.kv.ChangePage;
import io.quorate.kv.ChangeQuery;
import io.quorate.kv.HeldVersion;
import io.quorate.kv.KvCommand;
import io.quorate.kv.KvDatabase;
import io.quorate.kv.KvException;
import io.quorate.kv.KvLimits;
import io.quorate.kv.KvOutcome;
import io.quorate.kv.KvStatistics;
import io.quorate.kv.OutcomeUnknownException;
import io.quorate.kv.PositionedCommand;
import io.quorate.kv.ProgramCall;
import io.quorate.kv.RangeQuery;
import io.quorate.kv.RangeResult;
import io.quorate.kv.SessionCall;
import io.quorate.kv.StateDigest;
import io.quorate.kv.state.VersionedStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The database of a node that runs alone. One thread writes to the store; each of its writes takes
 * all commands that arrived during the previous one.
 */
public final class StandaloneDatabase implements KvDatabase {

    private static final Logger LOG = LoggerFactory.getLogger(StandaloneDatabase.class);
    private static final int WRITES_PENDING_MAX = 16_384;
    private static final int BATCH_MAX = 1024;

    private record Write(KvCommand command, CompletableFuture<KvOutcome> outcome) {}

    private final VersionedStore store;
    private final CommandCheck check;
    private final ExpiryReads reads;
    private final Executor readers;
    private final Executor watchers;
    private final LongSupplier clockMillis;
    private final LinkedBlockingQueue<Write> writes = new LinkedBlockingQueue<>(WRITES_PENDING_MAX);
    private final Thread writer = new Thread(this::run, "standalone-writer");
    private volatile boolean closed;
    private final CompletableFuture<ConsensusError> failure = new CompletableFuture<>();
    private volatile Optional<ConsensusError> writesRefusal = Optional.empty();

    /**
     * Creates a database over a store that is durable by itself. Does not own the store.
     *
     * @param readers runs queries of the store
     * @param watchers reads the pages of watches
     * @param clockMillis the time for the commands that it executes, in milliseconds since 1970
     */
    public StandaloneDatabase(
            VersionedStore store,
            KvLimits limits,
            Executor readers,
            Executor watchers,
            LongSupplier clockMillis) {
        this.store = store;
        this.check = new CommandCheck(limits);
        this.reads = new ExpiryReads(store, limits, clockMillis);
        this.readers = readers;
        this.watchers = watchers;
        this.clockMillis = clockMillis;
        writer.setDaemon(true);
        writer.start();
    }

    /** Refuses writes; empty to take them again. */
    public void refuseWrites(Optional<ConsensusError> why) {
        writesRefusal = why;
    }

    @Override
    public CompletionStage<Long> execute(KvCommand.Action action, Optional<SessionCall> session) {
        return enqueue(action, session).thenApply(Outcomes::version);
    }

    @Override
    public CompletionStage<KvOutcome.Replied> run(
            KvCommand.Run run, Optional<SessionCall> session) {
        return enqueue(run, session).thenApply(Outcomes::reply);
    }

    private CompletionStage<KvOutcome> enqueue(
            KvCommand.Action action, Optional<SessionCall> session) {
        Optional<ConsensusError> noWrites = writesRefusal;
        if (noWrites.isPresent()) {
            return CompletableFuture.failedStage(noWrites.get().asException());
        }
        KvCommand command = new KvCommand(action, session, clockMillis.getAsLong());
        try {
            check.encoded(command);
        } catch (KvException e) {
            return CompletableFuture.failedStage(e);
        }
        Write write = new Write(command, new CompletableFuture<>());
        if (closed) {
            return CompletableFuture.failedStage(new ConsensusError.Closed().asException());
        }
        if (!writes.offer(write)) {
            return CompletableFuture.failedStage(
                    new ConsensusError.Overloaded("pending writes", WRITES_PENDING_MAX)
                            .asException());
        }
        if (closed && writes.remove(write)) {
            // The writer may have ended before it saw the write.
            return CompletableFuture.failedStage(new ConsensusError.Closed().asException());
        }
        return write.outcome;
    }

    private void run() {
        List<Write> batch = new ArrayList<>();
        try {
            while (!isFailed() && (!closed || !writes.isEmpty())) {
                Write first = writes.poll(50, TimeUnit.MILLISECONDS);
                if (first != null) {
                    batch.add(first);
                    writes.drainTo(batch, BATCH_MAX - 1);
                    apply(batch);
                    batch.clear();
                }
            }
        } catch (InterruptedException e) {
            LOG.warn("the writer was interrupted and stops", e);
        } finally {
            closed = true;
            refuseAll();
        }
    }

    private void refuseAll() {
        for (Write write = writes.poll(); write != null; write = writes.poll()) {
            write.outcome.completeExceptionally(new ConsensusError.Closed().asException());
        }
    }

    private void apply(List<Write> batch) {
        List<KvOutcome> outcomes;
        try {
            outcomes = store.applyInSteps(positioned(batch));
        } catch (RuntimeException | Error e) {
            // The state of the store is unknown until it is opened again: nothing more is written.
            LOG.error("the store failed; nothing is written until a restart", e);
            OutcomeUnknownException unknown =
                    new OutcomeUnknownException("the store failed: " + e.getMessage());
            batch.forEach(write -> write.outcome.completeExceptionally(unknown));
            failure.complete(reason(e));
            return;
        }
        for (int i = 0; i < outcomes.size(); i++) {
            batch.get(i).outcome.complete(outcomes.get(i));
        }
    }

    private static ConsensusError reason(Throwable thrown) {
        return thrown instanceof ConsensusException known
                        && known.error() instanceof ConsensusError.Corrupt damage
                ? damage
                : new ConsensusError.StorageFailed("the store failed: " + thrown);
    }

    private List<PositionedCommand> positioned(List<Write> batch) {
        long position = store.appliedPosition();
        List<PositionedCommand> commands = new ArrayList<>(batch.size());
        for (Write write : batch) {
            commands.add(new PositionedCommand(++position, write.command));
        }
        return commands;
    }

    /** The store of a node that runs alone is fresh in every mode. */
    private <T> CompletionStage<T> read(ReadMode mode, Supplier<T> query) {
        return CompletableFuture.supplyAsync(query, readers);
    }

    @Override
    public CompletionStage<Optional<Bytes>> get(String columnFamily, Bytes key, ReadMode mode) {
        return reads.get(columnFamily, key, mode, this::read);
    }

    @Override
    public CompletionStage<Bytes> query(ProgramCall call, ReadMode mode) {
        return reads.query(call, mode, this::read);
    }

    @Override
    public CompletionStage<Long> readVersion(ReadMode mode) {
        return reads.readVersion(mode, this::read);
    }

    @Override
    public CompletionStage<Optional<Bytes>> snapshotGet(
            String columnFamily, Bytes key, long version, ReadMode mode) {
        return CompletableFuture.supplyAsync(() -> store.get(columnFamily, key, version), readers);
    }

    @Override
    public CompletionStage<RangeResult> snapshotRange(
            RangeQuery query, long version, ReadMode mode) {
        return CompletableFuture.supplyAsync(() -> store.range(query, version), readers);
    }

    @Override
    public Optional<HeldVersion> hold(long version) {
        return store.hold(version, readers);
    }

    @Override
    public CompletionStage<RangeResult> range(RangeQuery query, ReadMode mode) {
        return reads.range(query, mode, this::read);
    }

    @Override
    public CompletionStage<ChangePage> changes(ChangeQuery query, ReadMode mode) {
        return CompletableFuture.supplyAsync(() -> store.changes(query), watchers);
    }

    @Override
    public void addChangeListener(Runnable listener) {
        store.addListener(listener);
    }

    @Override
    public CompletionStage<List<String>> columnFamilies(ReadMode mode) {
        return CompletableFuture.supplyAsync(store::columnFamilies, readers);
    }

    @Override
    public KvStatistics statistics() {
        return store.stats();
    }

    @Override
    public CompletionStage<KvStatistics> countStatistics() {
        return CompletableFuture.supplyAsync(store::stats, readers);
    }

    @Override
    public CompletionStage<StateDigest> digest() {
        return CompletableFuture.supplyAsync(store::digest, readers);
    }

    /** Does the writes that wait, and refuses new ones. */
    @Override
    public void close() {
        closed = true;
        try {
            writer.join(TimeUnit.SECONDS.toMillis(10));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        refuseAll();
    }

    /** Whether the store failed, so that nothing is written any more. */
    public boolean isFailed() {
        return failure.isDone();
    }

    /** Completes with the reason when the store has failed. */
    public CompletionStage<ConsensusError> failure() {
        return failure;
    }
}
