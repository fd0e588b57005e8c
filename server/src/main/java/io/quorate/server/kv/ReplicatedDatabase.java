package io.quorate.server.kv;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusEngine;
import io.quorate.api.ConsensusError;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.ProposalResult;
import io.quorate.api.ReadMode;
import io.quorate.api.ReadResult;
import io.quorate.api.StateSnapshot;
import io.quorate.kv.ChangePage;
import io.quorate.kv.ChangeQuery;
import io.quorate.kv.HeldVersion;
import io.quorate.kv.KvCommand;
import io.quorate.kv.KvDatabase;
import io.quorate.kv.KvException;
import io.quorate.kv.KvLimits;
import io.quorate.kv.KvOperationCodec;
import io.quorate.kv.KvOutcome;
import io.quorate.kv.KvStatistics;
import io.quorate.kv.OutcomeUnknownException;
import io.quorate.kv.ProgramCall;
import io.quorate.kv.RangeQuery;
import io.quorate.kv.RangeResult;
import io.quorate.kv.SessionCall;
import io.quorate.kv.StateDigest;
import io.quorate.kv.state.VersionedStore;
import io.quorate.server.thread.Readers;
import io.quorate.server.thread.Scheduler;
import io.quorate.support.ForwardingHints;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The database of a node: proposes writes to its engine, and serves reads once the engine has confirmed a read index.
 */
public final class ReplicatedDatabase implements KvDatabase {

    private final ConsensusEngine engine;
    private final LeaderLookup leadership;
    private final VersionedStore store;
    private final CommandCheck check;
    private final ExpiryReads reads;
    private final Executor readers;
    private final SharedReads linearizable;
    private final Executor watchers;
    private final LongSupplier clockMillis;
    private volatile @Nullable ConsensusError refusal;
    private volatile Optional<WriteScreen> screen = Optional.empty();
    private volatile CallBound bound = CallBound.NONE;

    /**
     * Creates a database. Owns none of its parts.
     *
     * @param clockMillis returns the timestamp for proposed commands, in milliseconds since 1970
     * @param readMillis returns the time with which reads compare deadlines
     * @param unableToReceive finds a member that cannot receive a payload of the given size
     */
    public ReplicatedDatabase(
            ConsensusEngine engine,
            VersionedStore store,
            KvLimits limits,
            Readers threads,
            Scheduler scheduler,
            LongSupplier clockMillis,
            LongSupplier readMillis,
            IntFunction<Optional<NodeId>> unableToReceive) {
        this.engine = engine;
        this.leadership = new LeaderLookup(engine);
        this.store = store;
        this.check = new CommandCheck(limits, unableToReceive);
        this.reads = new ExpiryReads(store, limits, readMillis, scheduler);
        this.readers = threads.forQueries();
        this.linearizable = new SharedReads(() -> engine.read(ReadMode.LINEARIZABLE), readers, scheduler::nanoTime);
        this.watchers = threads.forWatches();
        this.clockMillis = clockMillis;
    }

    /** Refuses all requests from now on. */
    public void refuse(ConsensusError error) {
        refusal = error;
    }

    /** Sets the screen that writes must pass while this node leads; empty to accept all again. */
    public void screenWrites(Optional<WriteScreen> newScreen) {
        screen = newScreen;
    }

    /** Sets what limits the growth of the state by calls of programs. */
    public void boundCalls(CallBound newBound) {
        bound = newBound;
    }

    /** The node to which this one would redirect a write; empty if it would not. */
    public Optional<Member> redirectsTo() {
        return refusal == null ? leadership.otherLeader() : Optional.empty();
    }

    /** See {@link ForwardingHints#awaitForwarded}. */
    boolean awaitForwarded() {
        return engine instanceof ForwardingHints hints && hints.awaitForwarded();
    }

    /** See {@link ForwardingHints#onForwardedBy}. */
    public void onForwardedBy(NodeId peer) {
        if (engine instanceof ForwardingHints hints) {
            hints.onForwardedBy(peer);
        }
    }

    /** See {@link VersionedStore#recentReply}. */
    Optional<KvOutcome.Replied> recentReply(SessionCall call) {
        return refusal == null ? store.recentReply(call) : Optional.empty();
    }

    private void requireServing() {
        ConsensusError error = refusal;
        if (error != null) {
            throw error.asException();
        }
    }

    /**
     * A consistent view of the current state.
     *
     * @throws io.quorate.api.ConsensusException if this node refuses all requests
     */
    public StateSnapshot state() {
        requireServing();
        return store.view();
    }

    @Override
    public CompletionStage<Long> execute(KvCommand.Action action, Optional<SessionCall> session) {
        return propose(action, session, Outcomes::version);
    }

    @Override
    public CompletionStage<KvOutcome.Replied> run(KvCommand.Run run, Optional<SessionCall> session) {
        return bound.pass(run, call -> propose(call, session, Outcomes::reply));
    }

    private <T> CompletionStage<T> propose(
            KvCommand.Action action, Optional<SessionCall> session, Function<KvOutcome, T> answer) {
        ConsensusError error = refusal;
        if (error != null) {
            return CompletableFuture.failedStage(error.asException());
        }
        Optional<Member> leader = leadership.otherLeader();
        if (leader.isPresent()) {
            return CompletableFuture.failedStage(new ConsensusError.NotLeader(leader).asException());
        }
        KvCommand command = new KvCommand(action, session, clockMillis.getAsLong());
        Bytes encoded;
        try {
            encoded = check.encoded(command);
        } catch (KvException e) {
            return CompletableFuture.failedStage(e);
        }
        return proposeIfAdmitted(command, encoded).thenApply(result -> {
            KvOutcome outcome = outcome(result);
            return answer.apply(session.isPresent() ? Outcomes.inSession(outcome) : outcome);
        });
    }

    private CompletionStage<ProposalResult> proposeIfAdmitted(KvCommand command, Bytes encoded) {
        Optional<WriteScreen> present = screen;
        return present.isPresent() && engine.status().leading()
                ? present.get().pass(command, encoded.size(), () -> engine.propose(encoded))
                : engine.propose(encoded);
    }

    @Override
    public CompletionStage<Bytes> query(ProgramCall call, ReadMode mode) {
        return reads.query(call, mode, this::read);
    }

    /**
     * Runs a query on the applied state, without asking the engine how fresh that is.
     *
     * @param isOfWatch true to run it on the thread pool for watches, instead of the one for queries
     */
    public CompletionStage<Bytes> queryLocally(ProgramCall call, boolean isOfWatch) {
        Executor threads = isOfWatch ? watchers : readers;
        return whileServing(() -> CompletableFuture.supplyAsync(() -> reads.queryApplied(call), threads));
    }

    @Override
    public CompletionStage<Long> readVersion(ReadMode mode) {
        return reads.readVersion(mode, this::readPoint);
    }

    private static KvOutcome outcome(ProposalResult result) {
        if (result instanceof ProposalResult.Refused refused) {
            throw refused.error().asException();
        }
        if (result instanceof ProposalResult.Unknown unknown) {
            throw new OutcomeUnknownException(unknown.error());
        }
        return KvOperationCodec.decodeOutcome(((ProposalResult.Decided) result).result());
    }

    @Override
    public CompletionStage<Optional<Bytes>> get(String columnFamily, Bytes key, ReadMode mode) {
        return reads.get(columnFamily, key, mode, this::readPoint);
    }

    @Override
    public CompletionStage<Optional<Bytes>> snapshotGet(String columnFamily, Bytes key, long version, ReadMode mode) {
        return readPoint(mode, () -> store.get(columnFamily, key, version));
    }

    @Override
    public CompletionStage<RangeResult> snapshotRange(RangeQuery query, long version, ReadMode mode) {
        return read(mode, () -> store.range(query, version));
    }

    @Override
    public Optional<HeldVersion> hold(long version) {
        return refusal == null
                ? store.hold(version, readers).map(held -> held.through(this::whileServing))
                : Optional.empty();
    }

    private <T> CompletionStage<T> whileServing(Supplier<CompletionStage<T>> read) {
        ConsensusError error = refusal;
        return error == null
                ? read.get().thenApply(answer -> {
                    requireServing();
                    return answer;
                })
                : CompletableFuture.failedStage(error.asException());
    }

    @Override
    public CompletionStage<RangeResult> range(RangeQuery query, ReadMode mode) {
        return reads.range(query, mode, this::read);
    }

    @Override
    public CompletionStage<ChangePage> changes(ChangeQuery query, ReadMode mode) {
        return engine.read(mode).thenApplyAsync(readIndex -> answer(readIndex, () -> store.changes(query)), watchers);
    }

    @Override
    public Optional<ChangePage> appliedChanges(ChangeQuery query) {
        return refusal == null ? store.appliedChanges(query) : Optional.empty();
    }

    @Override
    public void addChangeListener(Runnable listener) {
        store.addListener(listener);
    }

    @Override
    public CompletionStage<List<String>> columnFamilies(ReadMode mode) {
        return read(mode, store::columnFamilies);
    }

    /**
     * Reads a single value. Linearizable reads are handed to a reader thread in batches, since a hand-off costs more
     * than the read itself.
     */
    private <T> CompletionStage<T> readPoint(ReadMode mode, Supplier<T> query) {
        return mode.equals(ReadMode.LINEARIZABLE)
                ? linearizable.read(readIndex -> answer(readIndex, query))
                : read(mode, query);
    }

    private <T> CompletionStage<T> read(ReadMode mode, Supplier<T> query) {
        return engine.read(mode).thenApplyAsync(readIndex -> answer(readIndex, query), readers);
    }

    private <T> T answer(ReadResult readIndex, Supplier<T> query) {
        requireServing();
        if (readIndex instanceof ReadResult.Refused refused) {
            throw refused.error().asException();
        }
        T answer = query.get();
        requireServing();
        if (!((ReadResult.Ready) readIndex).stillValid().getAsBoolean()) {
            throw new ConsensusError.LeadershipLost("the lease ran out during the read").asException();
        }
        return answer;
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

    @Override
    public void close() {
        // Nothing to do: pending calls end when the engine closes.
    }
}
