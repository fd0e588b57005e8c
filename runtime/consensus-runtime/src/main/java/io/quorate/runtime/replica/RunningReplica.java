package io.quorate.runtime.replica;

import io.quorate.api.AbstractTypedStateMachine;
import io.quorate.api.Bytes;
import io.quorate.api.Concern;
import io.quorate.api.ConsensusEngine;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.Election;
import io.quorate.api.EngineStatus;
import io.quorate.api.FeedEvent;
import io.quorate.api.FeedPlace;
import io.quorate.api.GroupAdmin;
import io.quorate.api.HistoryStatus;
import io.quorate.api.MemberVersions;
import io.quorate.api.NodeId;
import io.quorate.api.PeerLink;
import io.quorate.api.Position;
import io.quorate.api.Positioned;
import io.quorate.api.ProposalResult;
import io.quorate.api.ReadMode;
import io.quorate.api.ReadResult;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaNode;
import io.quorate.api.StateMachine;
import io.quorate.api.Transport;
import io.quorate.api.TransportChangeStatus;
import io.quorate.api.TransportStatus;
import io.quorate.api.TypedAccess;
import io.quorate.api.TypedReplica;
import io.quorate.api.TypedStateMachine;
import io.quorate.runtime.application.ApplicationCode;
import io.quorate.runtime.application.Callbacks;
import io.quorate.runtime.group.OpenGroup;
import io.quorate.runtime.peer.Founder;
import io.quorate.runtime.peer.GatedTransport;
import io.quorate.runtime.session.ReplicaSessions;
import io.quorate.support.OpenParts;
import io.quorate.support.TimedJoin;
import io.quorate.support.observe.CallOutcome;
import io.quorate.support.observe.Observed;
import io.quorate.support.observe.ObservedCall;
import io.quorate.support.observe.ObservedKind;
import io.quorate.support.observe.Observers;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Flow;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A {@link Replica} on an {@link OpenGroup}. The application runs on its callbacks. */
final class RunningReplica extends Replica implements Observed {

    /** How long {@link #close} waits for the transfer of leadership, and for submitted commands. */
    private static final Duration CLOSE_STEP_MAX = Duration.ofSeconds(3);

    private static final long LEADER_POLL_MILLIS = 5;
    private static final long STOP_POLL_MILLIS = 100;

    /**
     * The parts that the builder has named.
     *
     * @param engine null for a group of a {@link ReplicaNode}, whose engine need not be the node's default
     */
    record Configured(@Nullable String engine, String transport) {}

    private final OpenGroup group;
    private final ConsensusEngine engine;
    private final ReplicaSessions sessions;
    private final Transport transport;
    private final StateMachine stateMachine;
    private final Configured configured;
    private final OpenParts parts;
    private final Callbacks callbacks;
    private final ApplicationCode code;
    private final StateQueries queries;

    /** Empty for a group of a {@link ReplicaNode}. */
    private final Optional<GatedTransport> gate;

    /** The threads of its {@link ReplicaNode}; null for a replica on its own. */
    private volatile @Nullable ElectionThreads electionThreads;

    private final Set<ElectionThreads> ownElectionThreads = ConcurrentHashMap.newKeySet();

    RunningReplica(OpenGroup group, StateMachine stateMachine, Configured configured, OpenParts parts) {
        this.group = group;
        this.engine = group.engine();
        this.sessions = group.sessions();
        this.transport = group.transport();
        this.stateMachine = stateMachine;
        this.configured = configured;
        this.parts = parts;
        this.callbacks = group.startCallbacks();
        this.code = callbacks.code();
        this.queries = new StateQueries(stateMachine, code, engine, sessions);

        this.gate = transport instanceof GatedTransport found ? Optional.of(found) : Optional.empty();
        group.timeSyncs(sessions.observers()::onSync);
    }

    @Override
    public Observers observers() {
        return sessions.observers();
    }

    /** The outcome of a command, by its encoded result with or without a position. */
    CallOutcome outcomeOf(@Nullable Object result) {
        Object value = result instanceof Positioned<?> positioned ? positioned.value() : result;
        return stateMachine instanceof AbstractTypedStateMachine<?, ?> && value instanceof Bytes stored
                ? CallOutcome.ofStored(stored)
                : CallOutcome.OK;
    }

    @Override
    public CompletionStage<Bytes> submit(Bytes command) {
        return submitUntyped(PendingCommand.Kind.PLAIN, null, command);
    }

    @Override
    public CompletionStage<Bytes> submit(String key, Bytes command) {
        return submitUntyped(PendingCommand.Kind.PLAIN, Objects.requireNonNull(key, "key"), command);
    }

    @Override
    public CompletionStage<Positioned<Bytes>> submitWithPosition(Bytes command) {
        return submitUntyped(PendingCommand.Kind.WITH_POSITION, null, command);
    }

    @Override
    public CompletionStage<Positioned<Bytes>> submitWithPosition(String key, Bytes command) {
        return submitUntyped(PendingCommand.Kind.WITH_POSITION, Objects.requireNonNull(key, "key"), command);
    }

    private <E> CompletionStage<E> submitUntyped(PendingCommand.Kind<E> kind, @Nullable String key, Bytes command) {
        return new PendingCommand.Untyped<E>(this, command).submit(kind, key);
    }

    /**
     * Checks a command before it is proposed: a typed state machine fails on a command that it cannot decode, so such a
     * command must never reach the log.
     */
    @Nullable
    ConsensusError problemOf(Bytes command) {
        Objects.requireNonNull(command, "command");
        // The sessions refuse a command that is too large, and decoding would copy it first. With a version, they
        // decode it themselves, to learn which one it requires.
        ConsensusError invalid = stateMachine instanceof AbstractTypedStateMachine<?, ?> typed
                        && !sessions.hasVersion()
                        && command.size() <= sessions.commandBytesMax()
                ? code.get(() -> TypedAccess.problemOf(typed, command))
                : null;
        return invalid == null ? callbacks.refusal() : invalid;
    }

    @Override
    public <C, R> TypedReplica<C, R> typed(TypedStateMachine<C, R> state) {
        return typed((AbstractTypedStateMachine<C, R>) state);
    }

    // The identity of the object matters, not its contents. A proxy has the types of its target.
    @SuppressWarnings({"ReferenceEquality", "unchecked"})
    @Override
    public <C, R> TypedReplica<C, R> typed(AbstractTypedStateMachine<C, R> state) {
        if (Proxies.resolve(state) != stateMachine) {
            throw new IllegalArgumentException("this replica was built with another state machine");
        }
        return new TypedView<>(this, (AbstractTypedStateMachine<C, R>) stateMachine);
    }

    @Override
    public CompletionStage<ProposalResult> propose(Bytes command) {
        ConsensusError problem = problemOf(command);
        return problem == null
                ? callbacks.forCall().deliver(sessions.propose(command))
                : CompletableFuture.completedStage(new ProposalResult.Refused(problem));
    }

    @Override
    public <T extends @Nullable Object> CompletionStage<T> read(Supplier<T> query) {
        return read(ReadMode.LINEARIZABLE, query);
    }

    @Override
    public <T extends @Nullable Object> CompletionStage<T> read(ReadMode mode, Supplier<T> query) {
        ObservedCall call = beginRead();
        return call == null ? readUnobserved(mode, query) : call.endWith(readUnobserved(mode, call.traced(query)));
    }

    /** A read that is no call of the application. */
    <T extends @Nullable Object> CompletionStage<T> readUnobserved(ReadMode mode, Supplier<T> query) {
        return readWhen(pending -> sessions.read(mode, pending), queries.plain(query));
    }

    /** Null if nobody observes the read. The client port observes the queries of remote callers itself. */
    private @Nullable ObservedCall beginRead() {
        return callbacks.isCalledRemotely() ? null : observers().begin(ObservedKind.READ);
    }

    @Override
    public <T extends @Nullable Object> CompletionStage<Positioned<T>> readWithPosition(Supplier<T> query) {
        return readWithPosition(ReadMode.LINEARIZABLE, query);
    }

    @Override
    public <T extends @Nullable Object> CompletionStage<Positioned<T>> readWithPosition(
            ReadMode mode, Supplier<T> query) {
        ObservedCall call = beginRead();
        return call == null ? readPositioned(mode, query) : call.endWith(readPositioned(mode, call.traced(query)));
    }

    private <T extends @Nullable Object> CompletionStage<Positioned<T>> readPositioned(
            ReadMode mode, Supplier<T> query) {
        return readWhen(pending -> sessions.read(mode, read -> withHistory(read, pending)), queries.positioned(query));
    }

    /** A position can be named only once the history is known. */
    private void withHistory(ReadResult read, PendingQuery<?> pending) {
        if (read instanceof ReadResult.Ready) {
            pending.follow(sessions.positions()
                    .await(Position.START)
                    .thenApply(known -> known instanceof ReadResult.Ready ? read : known));
        } else {
            pending.accept(read);
        }
    }

    @Override
    public <T extends @Nullable Object> CompletionStage<Positioned<T>> readAt(Position position, Supplier<T> query) {
        Objects.requireNonNull(position, "position");
        ObservedCall call = beginRead();
        return call == null ? readFrom(position, query) : call.endWith(readFrom(position, call.traced(query)));
    }

    private <T extends @Nullable Object> CompletionStage<Positioned<T>> readFrom(Position position, Supplier<T> query) {
        CompletableFuture<ReadResult> wait =
                sessions.positions().await(position).toCompletableFuture();
        CompletionStage<Positioned<T>> read = readWhen(pending -> pending.follow(wait), queries.positioned(query));
        if (!wait.isDone()) {
            // A caller who gives up makes room for other reads.
            read.whenComplete((value, failure) -> wait.cancel(false));
        }
        return read;
    }

    /** @param readiness arranges for the query to hear when the state is ready */
    <T extends @Nullable Object> CompletionStage<T> readWhen(
            Consumer<PendingQuery<?>> readiness, StateQueries.Query<T> query) {
        ConsensusError refusal = callbacks.refusal();
        if (refusal != null) {
            return CompletableFuture.failedStage(refusal.asException());
        }
        Callbacks.Target target = callbacks.forCall();
        CompletableFuture<T> result = target.newResult();
        readiness.accept(new PendingQuery<>(this, query, target, result));
        return result;
    }

    @Override
    public Flow.Publisher<FeedEvent<Bytes, Bytes>> feed(FeedPlace after) {
        Objects.requireNonNull(after, "after");
        return subscriber ->
                sessions.subscribe(after, Objects.requireNonNull(subscriber, "subscriber"), callbacks.newLane());
    }

    ReplicaSessions sessions() {
        return sessions;
    }

    Callbacks callbacks() {
        return callbacks;
    }

    ApplicationCode code() {
        return code;
    }

    @Override
    public NodeId awaitLeader(Duration timeout) throws InterruptedException {
        long start = System.nanoTime();
        while (true) {
            EngineStatus status = engine.status();
            if (status.leader().isPresent()) {
                return status.leader().get();
            }
            Optional<ConsensusError> failure = status.failure().or(sessions::failure);
            if (failure.isPresent()) {
                throw failure.get().asException();
            }
            if (System.nanoTime() - start > timeout.toNanos()) {
                throw new ConsensusException(new ConsensusError.Timeout(timeout), new IllegalStateException(explain()));
            }
            Thread.sleep(LEADER_POLL_MILLIS);
        }
    }

    private String explain() {
        StringBuilder text = new StringBuilder(engine.explain());
        concerns().forEach(concern -> text.append("; ").append(concern.message()));
        return text.toString();
    }

    @Override
    public HistoryStatus history() {
        return gate.map(GatedTransport::status).orElse(HistoryStatus.NONE);
    }

    @Override
    public String configuredEngine() {
        String named = configured.engine();
        return named == null ? engine.status().engine() : named;
    }

    @Override
    public TransportStatus transport() {
        return new TransportStatus(configured.transport(), transport.tls().isOn());
    }

    @Override
    public Optional<TransportChangeStatus> transportChange() {
        return gate.flatMap(GatedTransport::transportChange);
    }

    @Override
    public void found() {
        if (transport instanceof Founder founder) {
            founder.found();
        }
    }

    @Override
    public Optional<ConsensusError> failure() {
        return sessions.failure().or(() -> engine.status().failure());
    }

    @Override
    public void awaitStop() throws InterruptedException {
        awaitStop(this::failure, parts::areOpen);
    }

    /** Waits until a replica or a node is closed, or throws its failure. */
    static void awaitStop(Supplier<Optional<ConsensusError>> ownFailure, BooleanSupplier isOpen)
            throws InterruptedException {
        while (ownFailure.get().isEmpty() && isOpen.getAsBoolean()) {
            Thread.sleep(STOP_POLL_MILLIS);
        }
        Optional<ConsensusError> failure = ownFailure.get();
        if (failure.isPresent()) {
            throw failure.get().asException();
        }
    }

    @Override
    public Optional<String> writeProblem() {
        return sessions.writeProblem();
    }

    /** Proposes a command that the state machine does not see. Its position can serve as a fencing token. */
    CompletionStage<ProposalResult> proposeToken() {
        return sessions.proposeBlank();
    }

    void shareElectionThreads(ElectionThreads ofNode) {
        electionThreads = ofNode;
    }

    /** The threads for a new {@link Election}. */
    ElectionThreads electionThreads() {
        ElectionThreads shared = electionThreads;
        if (shared != null) {
            return shared;
        }
        ElectionThreads own = ElectionThreads.ofReplica(engine.status().node());
        ownElectionThreads.removeIf(ElectionThreads::isUnused);
        ownElectionThreads.add(own);
        return own;
    }

    @Override
    public List<PeerLink> links() {
        return transport.links();
    }

    @Override
    public void timeSyncs(LongConsumer listener) {
        group.timeSyncs(listener);
    }

    @Override
    public GroupAdmin admin() {
        return group.admin();
    }

    @Override
    public List<Concern> concerns() {
        return group.concerns();
    }

    @Override
    public MemberVersions versions() {
        return sessions.versions();
    }

    @Override
    public ConsensusEngine engine() {
        return engine;
    }

    @Override
    public void close() {
        OpenParts.closeAll(this::finishWork, parts, () -> ownElectionThreads.forEach(ElectionThreads::awaitEnd));
    }

    private void finishWork() {
        if (parts.areOpen()) {
            awaitBriefly(engine.handOver());
            awaitBriefly(sessions.drain());
        }
    }

    static void awaitBriefly(CompletionStage<?> step) {
        TimedJoin.orElse(step.handle((done, failure) -> true), CLOSE_STEP_MAX, false);
    }
}
