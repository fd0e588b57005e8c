package io.quorate.runtime.group;

import io.quorate.api.BackupStatus;
import io.quorate.api.Bytes;
import io.quorate.api.Callbacks;
import io.quorate.api.Concern;
import io.quorate.api.ConsensusEngine;
import io.quorate.api.ConsensusError;
import io.quorate.api.DurableStateMachine;
import io.quorate.api.EngineContext;
import io.quorate.api.EngineListener;
import io.quorate.api.GroupAdmin;
import io.quorate.api.NodeId;
import io.quorate.api.OperationProgress;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaRuntime;
import io.quorate.api.ReservedGroups;
import io.quorate.api.Settings;
import io.quorate.api.SnapshotInfo;
import io.quorate.api.SnapshotStore;
import io.quorate.api.StateMachine;
import io.quorate.api.session.ClusterCheck;
import io.quorate.api.support.OpenParts;
import io.quorate.api.support.SpoolFolder;
import io.quorate.api.support.ThreadSet;
import io.quorate.runtime.backup.BackupOrigin;
import io.quorate.runtime.backup.BackupSubject;
import io.quorate.runtime.backup.BackupTaker;
import io.quorate.runtime.backup.ScheduledBackup;
import io.quorate.runtime.database.GroupDatabase;
import io.quorate.runtime.digest.Digests;
import io.quorate.runtime.generation.Engines;
import io.quorate.runtime.generation.Generation;
import io.quorate.runtime.generation.Generations;
import io.quorate.runtime.generation.JoinPoint;
import io.quorate.runtime.generation.ServingLane;
import io.quorate.runtime.generation.SwitchableEngine;
import io.quorate.runtime.history.RestoredFrom;
import io.quorate.runtime.host.AnswerRoom;
import io.quorate.runtime.host.CallbackThreads;
import io.quorate.runtime.host.MemoryBudget;
import io.quorate.runtime.host.NodeBudget;
import io.quorate.runtime.host.thread.CallbackPool;
import io.quorate.runtime.peer.PeerCalls;
import io.quorate.runtime.platform.Lanes;
import io.quorate.runtime.poll.Polls;
import io.quorate.runtime.rejoin.JoinPointSource;
import io.quorate.runtime.session.DatabaseOwner;
import io.quorate.runtime.session.ReplicaSessions;
import io.quorate.runtime.session.SubmittedCommands;
import io.quorate.runtime.session.Undo;
import io.quorate.runtime.storage.FreeSpace;
import io.quorate.runtime.support.StateFiles;
import io.quorate.runtime.verdict.Verdicts;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One replica of a group, with all that runs between its state machine and its node: the sessions,
 * the engine, the calls between peers, and the operations. A {@code Replica}, each group of a
 * {@code ReplicaNode}, the server and the simulator get theirs from {@link GroupBuilder}.
 *
 * <p>The storage, the transport and the state machine stay the caller's. It starts the transport
 * after the group, and closes it after the group.
 */
public final class Group implements AutoCloseable {

    private final OpenParts parts;
    private final EngineContext context;
    private final Lanes lanes;
    private final PeerCalls calls;

    /** Empty unless the group has sessions, and its state is on disk. */
    private final Optional<GroupDatabase> database;

    private final Optional<ReplicaSessions> sessions;
    private final Optional<Digests> digests;

    /** Empty unless the state machine is a typed one, and the engine can be changed. */
    private final Optional<Verdicts> verdicts;

    private final ConsensusEngine engine;
    private final Optional<SwitchableEngine> switchable;
    private final Generations generations;
    private final LeaderOperations leader;
    private final ForwardedOperations operations;
    private final Administration admin;
    private final Optional<JoinPointSource> joinPoints;
    private final Optional<Path> backupFolder;
    private final Optional<CallbackPool> callbackPool;
    private final ThreadSet backupThreads = new ThreadSet();
    private final Optional<BackupTaker> backups;
    private final Optional<ScheduledBackup> scheduled;
    private final Supplier<Optional<String>> history;
    private final ClusterCheck clusterCheck;
    private final List<Supplier<List<Concern>>> concerns = new CopyOnWriteArrayList<>();

    private final AnswerRoom answerRoom = new AnswerRoom();

    /** Null unless an application uses the group. */
    private volatile @Nullable CallbackThreads threads;

    private volatile Callbacks callbacks = Callbacks.IN_PLACE;

    Group(GroupBuilder plan, OpenParts parts) {
        this.parts = parts;
        this.context = plan.context;
        this.backupFolder = plan.backupFolder;
        this.callbackPool = plan.callbackPool;
        parts.add(() -> backupThreads.awaitExit(Duration.ofSeconds(3)));
        this.lanes = parts.add(plan.newLanes("group-" + context.group()));
        this.calls =
                parts.add(
                        new PeerCalls(
                                new PeerCalls.Route(
                                        context.cluster(),
                                        context.self(),
                                        context.transport(),
                                        ReservedGroups.CALLS + context.group()),
                                lanes,
                                context.seed()));
        this.history = plan.history;
        this.database =
                plan.submitLimits.isPresent()
                                && context.stateMachine() instanceof DurableStateMachine
                        ? Optional.of(new GroupDatabase(context, lanes, calls, history))
                        : Optional.empty();
        DatabaseOwner owner = database.map(GroupDatabase::owner).orElse(DatabaseOwner.NONE);
        this.sessions =
                plan.submitLimits.map(limits ->
                        parts.add(
                                new ReplicaSessions(
                                        context,
                                        limits,
                                        plan.newLanes("submit"),
                                        plan.wallMillis,
                                        owner,
                                        plan.historyIds)));
        sessions.ifPresent(created -> created.checkCommandsOver(calls));
        sessions.ifPresent(created -> created.spillResultsTo(spools()));
        database.ifPresent(created -> created.prepare(sessions.orElseThrow(), this::stopFor));
        this.digests = sessions.map(created -> parts.add(newDigests(created, plan.digestInterval)));
        this.scheduled = plan.schedule.map(schedule -> parts.add(newBackup(schedule)));

        this.verdicts =
                plan.engines
                        .flatMap(any -> sessions)
                        .flatMap(ReplicaSessions::undo)
                        .map(undo -> parts.add(newVerdicts(undo)));
        this.engine =
                parts.add(plan.engine.apply(context.withStateMachine(outermostState()), plan));
        this.switchable =
                engine instanceof SwitchableEngine found ? Optional.of(found) : Optional.empty();
        this.generations =
                switchable.isPresent() ? switchable.get() : Generations.fixed(engine.name());
        Polls polls = parts.add(new Polls(lanes, Duration.ofMillis(100), Integer.MAX_VALUE));
        this.leader = new LeaderOperations(engine, generations, polls, plan.addressProblem);
        this.operations =
                new ForwardedOperations(
                        engine,
                        leader,
                        calls,
                        polls,
                        () -> verdicts.filter(Verdicts::isAwaited).isPresent());
        this.backups = newBackupTaker(plan);
        this.clusterCheck =
                new ClusterCheck(
                        context.cluster(),
                        plan.clusterIds,
                        RestoredFrom.read(context.storage()::note, context.group()),
                        () -> digests.map(Digests::position).orElse(0L),
                        plan.wallMillis);
        this.admin = new Administration(this, polls, backupThreads);
        this.joinPoints = newJoinPoints(plan).map(parts::add);
        SnapshotConcern snapshots = new SnapshotConcern();
        engine.addListener(snapshots);
        addConcerns(snapshots::concerns);
        sessions.ifPresent(created -> addConcerns(created::concerns));
        digests.ifPresent(created -> addConcerns(created::concerns));
        verdicts.ifPresent(created -> addConcerns(created::concerns));
        scheduled.ifPresent(backup -> addConcerns(backup::concerns));
        database.ifPresent(created -> addConcerns(created::concerns));
        watchProgress();
    }

    private Optional<JoinPointSource> newJoinPoints(GroupBuilder plan) {
        if (plan.isOwnHistory.isEmpty() || plan.engines.isEmpty() || switchable.isEmpty()) {
            return Optional.empty();
        }
        Engines engines = plan.engines.get();
        return Optional.of(
                new JoinPointSource(
                        context,
                        switchable(),
                        learner -> joinPoint(engines, learner),
                        plan.isOwnHistory.get(),
                        plan.blockingLanes("rejoin")));
    }

    /** With sessions, their no-op is used, since a member may run a plain engine. */
    private CompletionStage<JoinPoint> joinPoint(Engines engines, NodeId learner) {
        SwitchableEngine own = switchable();
        return sessions.isEmpty()
                ? JoinPoint.take(own, engines, learner)
                : JoinPoint.take(own, engines, learner, sessions.get()::proposeBlank);
    }

    private Optional<BackupTaker> newBackupTaker(GroupBuilder plan) {
        return switchable.isPresent() && sessions.isPresent()
                ? backupFolder.map(folder ->
                        BackupTaker.ofApplication(
                                context,
                                plan.clusterIds,
                                folder,
                                switchable.get(),
                                sessions.orElseThrow()::read,
                                digests.orElseThrow()::position))
                : Optional.empty();
    }

    private ScheduledBackup newBackup(GroupBuilder.Schedule schedule) {
        BackupOrigin origin =
                new BackupOrigin(context.cluster(), context.self(), true, context.group());
        return schedule.scheduler().add(origin, schedule.storage());
    }

    private StateMachine outermostState() {
        StateMachine state = digests.map(Digests::stateMachine).orElse(context.stateMachine());
        StateMachine recorded =
                scheduled
                        .map(backup -> backup.record(state, SubmittedCommands::timeOf))
                        .orElse(state);
        StateMachine owned = database.map(created -> created.wrap(recorded)).orElse(recorded);
        return verdicts.map(created -> created.guard(owned)).orElse(owned);
    }

    private Verdicts newVerdicts(Undo undo) {
        return new Verdicts(
                new Verdicts.Parts(
                        context,
                        sessions.orElseThrow(),
                        undo,
                        this::switchable,
                        lanes,
                        calls,
                        spools(),
                        this::stopFor));
    }

    private SpoolFolder spools() {
        return backupFolder
                .map(folder -> new SpoolFolder(folder, () -> FreeSpace.spareBytes(folder)))
                .orElse(SpoolFolder.NONE);
    }

    private final class Subject implements BackupSubject {
        @Override
        public ConsensusEngine engine() {
            return engine;
        }

        @Override
        public Optional<String> history() {
            return history.get();
        }

        @Override
        public StateFiles snapshot(long position) throws IOException, InterruptedException {
            return BackupSubject.storedSnapshot(switchable(), position);
        }

        @Override
        public long nowMillis() {
            return sessions.orElseThrow().majorityMillis();
        }
    }

    private void watchProgress() {
        LaggingMembers lagging = new LaggingMembers(engine::status, lanes::nanoTime);
        engine.addListener(lagging);
        addConcerns(lagging::concerns);
        StalledEngineChange change =
                new StalledEngineChange(context.self(), generations::step, lanes::nanoTime);
        engine.addListener(change);
        addConcerns(change::concerns);
        StallConcern stalls =
                new StallConcern(() -> generations.generation().map(Generation::number).orElse(0));
        engine.addListener(stalls);
        addConcerns(stalls::concerns);
        TimeoutConcern timeouts = new TimeoutConcern();
        engine.addListener(timeouts);
        addConcerns(timeouts::concerns);
        addConcerns(() -> LinkConcerns.of(context.self(), context.transport().links()));
    }

    private Digests newDigests(ReplicaSessions created, Duration interval) {
        return new Digests(
                new Digests.Parts(
                        context,
                        created.stateMachine(),
                        spools(),
                        lanes,
                        calls,
                        () -> ServingLane.of(engine()),
                        interval,
                        () -> engine().status(),
                        () -> ServingLane.snapshotOf(engine()),
                        this::stopFor),
                () -> database.map(GroupDatabase::visibleMark).orElse(Bytes.EMPTY));
    }

    private long snapshotBytes() {
        return generations
                .generation()
                .flatMap(serving -> switchable().snapshots(serving).current())
                .map(SnapshotInfo::size)
                .orElse(0L);
    }

    /** The group behind a replica. */
    public static Group of(Replica replica) {
        return ((Administration) replica.admin()).group();
    }

    /** The group behind what a node or a start of this runtime has returned. */
    public static Group of(ReplicaRuntime.Group hosted) {
        return ((Administration) hosted.admin()).group();
    }

    /** Recovers the replica from its storage, and starts it. */
    public void start() {
        engine.start();
        sessions.ifPresent(created -> created.start(engine));
        digests.ifPresent(created -> created.start(snapshotBytes()));
        calls.start();
        verdicts.ifPresent(Verdicts::start);
        joinPoints.ifPresent(JoinPointSource::start);
        database.ifPresent(created -> created.start(engine));
        scheduled.ifPresent(backup -> backup.start(new Subject()));
    }

    /**
     * Hands the group to an application: its operations, and listeners that are added later, use
     * the result.
     */
    public Callbacks startCallbacks() {
        CallbackThreads started = threads();
        callbacks = started;
        ServingLane.listenersOf(engine).ifPresent(listeners -> listeners.wrapLater(started::wrap));
        return started;
    }

    /** As {@link JoinPointSource#serveRebuilds}, if the group gives join points. */
    public void serveRebuilds(Supplier<Optional<String>> doubtOfState) {
        joinPoints.ifPresent(source -> source.serveRebuilds(doubtOfState));
    }

    /** Adds an application's listener before the start. */
    public void addListener(EngineListener listener) {
        engine.addListener(threads().wrap(listener));
    }

    private synchronized CallbackThreads threads() {
        CallbackThreads present = threads;
        if (present == null) {
            MemoryBudget memory = NodeBudget.requestsOf(context, lanes);
            present =
                    callbackPool
                            .map(pool -> new CallbackThreads(memory, pool))
                            .orElseGet(() -> new CallbackThreads(memory));
            threads = present;
        }
        return present;
    }

    public AnswerRoom answerRoom() {
        return answerRoom;
    }

    /** As {@link CallbackThreads#callRemotely}. */
    public <T> T callRemotely(Supplier<T> call) {
        return Objects.requireNonNull(threads).callRemotely(call);
    }

    Callbacks callbacks() {
        return callbacks;
    }

    /** What the group was built on, with the application's own state machine. */
    public EngineContext context() {
        return context;
    }

    public ConsensusEngine engine() {
        return engine;
    }

    public Generations generations() {
        return generations;
    }

    /** The engine of a group that was built to change it, for the parts that read its snapshots. */
    public SwitchableEngine switchable() {
        return switchable.orElseThrow();
    }

    /** The settings of the engine that serves now. */
    public Settings engineSettings() {
        return switchable.map(SwitchableEngine::settings).orElse(context.settings());
    }

    /** The group as this replica sees it now. */
    public GroupView view() {
        return GroupView.of(engine, generations);
    }

    /** Empty unless the builder has asked for {@linkplain GroupBuilder#sessions sessions}. */
    public Optional<ReplicaSessions> sessions() {
        return sessions;
    }

    /** Empty without sessions: the server compares digests of its own. */
    public Optional<Digests> digests() {
        return digests;
    }

    Optional<Verdicts> verdicts() {
        return verdicts;
    }

    /** Refuses the calls that an application's ports get for another cluster. */
    public ClusterCheck clusterCheck() {
        return clusterCheck;
    }

    public PeerCalls calls() {
        return calls;
    }

    /**
     * The lanes of {@link #calls}, which further parts of the group share. The group closes them.
     */
    public Lanes lanes() {
        return lanes;
    }

    /** The operations of this replica as a leader. At a follower, they fail. */
    public LeaderOperations leader() {
        return leader;
    }

    /** The operations of the leader, wherever it is. */
    public Operations operations() {
        return operations;
    }

    public GroupAdmin admin() {
        return admin;
    }

    /**
     * @throws io.quorate.api.ConsensusException unless the group has {@linkplain
     *     GroupBuilder#backups backups}
     */
    public BackupTaker backups() {
        return backups.orElseThrow(() ->
                new ConsensusError.Invalid(
                                "backups need an engine that can be changed, and no engine factory of your own")
                        .asException());
    }

    /**
     * As {@link GroupAdmin#snapshot}, for a caller who watches its progress. Those who find the
     * running snapshot too old ask again when it ends, and the engine lets them share the next.
     */
    public CompletionStage<Long> snapshot() {
        // The engine's status may lag behind an acknowledgement.
        long required = digests.map(Digests::position).orElse(Long.MAX_VALUE);
        boolean isJoining = ServingLane.snapshotOf(engine).isPresent();
        return engine.snapshot()
                .thenCompose(taken ->
                        isJoining && taken < required
                                ? engine.snapshot()
                                : CompletableFuture.completedStage(taken));
    }

    Optional<OperationProgress> snapshotProgress() {
        return ServingLane.snapshotOf(engine)
                .map(own -> digests.map(part -> part.behindHashing(own)).orElse(own));
    }

    List<OperationProgress> progress() {
        List<OperationProgress> all = new ArrayList<>();
        snapshotProgress().ifPresent(all::add);
        digests.flatMap(Digests::progress).ifPresent(all::add);
        backups.map(BackupTaker::progress).ifPresent(all::addAll);
        return List.copyOf(all);
    }

    Optional<BackupStatus> backupStatus() {
        return scheduled.map(ScheduledBackup::status);
    }

    /** Adds a source of {@link #concerns}. It must not block. */
    public void addConcerns(Supplier<List<Concern>> source) {
        concerns.add(source);
    }

    public List<Concern> concerns() {
        return concerns.stream().flatMap(source -> source.get().stream()).toList();
    }

    /** The snapshots of the engine that serves; empty before the start. */
    public Optional<SnapshotStore> snapshots() {
        return switchable.flatMap(running -> running.generation().map(running::snapshots));
    }

    /** Stops the replica for an error that another part of the node has found. */
    public void stopFor(ConsensusError error) {
        if (error instanceof ConsensusError.Diverged) {
            snapshots().ifPresent(store -> store.withholdUpTo(Long.MAX_VALUE));
        }
        sessions.ifPresent(running -> running.fail(error));
        engine.stopFor(error);
    }

    /** Stops the replica. Does nothing the second time. */
    @Override
    public void close() {
        OpenParts.closeAll(
                parts, () -> Optional.ofNullable(threads).ifPresent(CallbackThreads::close));
    }
}
