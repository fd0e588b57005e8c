package io.quorate.server.kv;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.ReadMode;
import io.quorate.kv.ChangePage;
import io.quorate.kv.ChangeQuery;
import io.quorate.kv.Fault;
import io.quorate.kv.HeldVersion;
import io.quorate.kv.KvCommand;
import io.quorate.kv.KvDatabase;
import io.quorate.kv.KvError;
import io.quorate.kv.KvException;
import io.quorate.kv.KvOutcome;
import io.quorate.kv.KvStatistics;
import io.quorate.kv.OutcomeUnknownException;
import io.quorate.kv.ProgramCall;
import io.quorate.kv.RangeQuery;
import io.quorate.kv.RangeResult;
import io.quorate.kv.SessionCall;
import io.quorate.kv.StateDigest;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.DoubleSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A database that simulates faults on request. Does not own the database behind it. */
public final class FaultyDatabase implements KvDatabase {

    private static final Logger LOG = LoggerFactory.getLogger(FaultyDatabase.class);

    private final KvDatabase database;
    private final InjectedFaults faults;

    /**
     * Creates a database without faults.
     *
     * @param nanoTime the clock, as {@link System#nanoTime}
     * @param chance random numbers from 0 (inclusive) to 1 (exclusive)
     */
    public FaultyDatabase(KvDatabase database, LongSupplier nanoTime, DoubleSupplier chance) {
        this.database = database;
        this.faults = new InjectedFaults(nanoTime, chance);
    }

    @Override
    public void setFault(Fault fault) {
        LOG.warn(
                "this node simulates {} on {} with probability {} for {} ms",
                fault.kind(),
                fault.on().map(Enum::name).orElse("everything"),
                fault.probability(),
                fault.duration().toMillis());
        faults.set(fault);
    }

    @Override
    public CompletionStage<Long> execute(KvCommand.Action action, Optional<SessionCall> session) {
        boolean isCommit = action instanceof KvCommand.Commit;
        Optional<Fault.Kind> fault = faults.next(isCommit ? Fault.Operation.COMMIT : Fault.Operation.WRITE);
        if (fault.equals(Optional.of(Fault.Kind.CONFLICT)) && action instanceof KvCommand.Commit commit) {
            long read = commit.transaction().readVersion().orElse(0);
            long now = database.statistics().version();
            return CompletableFuture.failedStage(new KvException(new KvError.Conflict(read, Math.max(read + 1, now))));
        }
        return writing(fault, () -> database.execute(action, session), version -> version);
    }

    @Override
    public CompletionStage<KvOutcome.Replied> run(KvCommand.Run run, Optional<SessionCall> session) {
        return writing(
                faults.next(Fault.Operation.WRITE), () -> database.run(run, session), KvOutcome.Replied::version);
    }

    /** A simulated timeout lets the write happen, and then reports an unknown outcome. */
    private static <T> CompletionStage<T> writing(
            Optional<Fault.Kind> fault, Supplier<CompletionStage<T>> write, ToLongFunction<T> version) {
        if (fault.isEmpty()) {
            return write.get();
        }
        if (fault.get() != Fault.Kind.TIMEOUT) {
            return CompletableFuture.failedStage(failure(fault.get()));
        }
        return write.get().thenApply(done -> {
            throw new OutcomeUnknownException("a simulated loss of the answer of version " + version.applyAsLong(done));
        });
    }

    private static RuntimeException failure(Fault.Kind kind) {
        return switch (kind) {
            case TIMEOUT -> new ConsensusError.Timeout(Duration.ZERO).asException();
            case CORRUPTION ->
                new ConsensusError.Corrupt("a simulated file", 0, "the damage is simulated").asException();
            default -> new ConsensusError.Closed().asException();
        };
    }

    private <T> CompletionStage<T> reading(Fault.Operation operation, Supplier<CompletionStage<T>> read) {
        Optional<Fault.Kind> fault = faults.next(operation);
        return fault.isEmpty() ? read.get() : CompletableFuture.failedStage(failure(fault.get()));
    }

    @Override
    public CompletionStage<Bytes> query(ProgramCall call, ReadMode mode) {
        return reading(Fault.Operation.GET, () -> database.query(call, mode));
    }

    @Override
    public CompletionStage<Long> readVersion(ReadMode mode) {
        return reading(Fault.Operation.READ_VERSION, () -> database.readVersion(mode));
    }

    @Override
    public CompletionStage<Optional<Bytes>> get(String columnFamily, Bytes key, ReadMode mode) {
        return reading(Fault.Operation.GET, () -> database.get(columnFamily, key, mode));
    }

    @Override
    public CompletionStage<Optional<Bytes>> snapshotGet(String columnFamily, Bytes key, long version, ReadMode mode) {
        return reading(Fault.Operation.GET, () -> database.snapshotGet(columnFamily, key, version, mode));
    }

    @Override
    public CompletionStage<RangeResult> range(RangeQuery query, ReadMode mode) {
        return reading(Fault.Operation.RANGE, () -> database.range(query, mode));
    }

    @Override
    public CompletionStage<RangeResult> snapshotRange(RangeQuery query, long version, ReadMode mode) {
        return reading(Fault.Operation.RANGE, () -> database.snapshotRange(query, version, mode));
    }

    /** Never pins a version, so that each page of a scan is read through this class and can hit a fault. */
    @Override
    public Optional<HeldVersion> hold(long version) {
        return Optional.empty();
    }

    @Override
    public CompletionStage<ChangePage> changes(ChangeQuery query, ReadMode mode) {
        return reading(Fault.Operation.WATCH, () -> database.changes(query, mode));
    }

    @Override
    public CompletionStage<List<String>> columnFamilies(ReadMode mode) {
        return reading(Fault.Operation.COLUMN_FAMILIES, () -> database.columnFamilies(mode));
    }

    @Override
    public void addChangeListener(Runnable listener) {
        database.addChangeListener(listener);
    }

    @Override
    public KvStatistics statistics() {
        return database.statistics();
    }

    @Override
    public CompletionStage<KvStatistics> countStatistics() {
        return database.countStatistics();
    }

    @Override
    public CompletionStage<StateDigest> digest() {
        return database.digest();
    }

    @Override
    public void close() {
        // Nothing to do: this wrapper does not own the underlying database.
    }
}
