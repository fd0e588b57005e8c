package io.quorate.runtime.group;

import io.quorate.api.BackupStatus;
import io.quorate.api.Bytes;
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
import io.quorate.api.SnapshotInfo;
import io.quorate.api.SnapshotStore;
import io.quorate.api.StateMachine;
import io.quorate.runtime.application.CallbackThreads;
import io.quorate.runtime.application.Callbacks;
import io.quorate.runtime.backup.BackupOrigin;
import io.quorate.runtime.backup.BackupSubject;
import io.quorate.runtime.backup.BackupTaker;
import io.quorate.runtime.backup.ScheduledBackup;
import io.quorate.runtime.database.GroupDatabase;
import io.quorate.runtime.digest.Digests;
import io.quorate.runtime.feed.FeedPeers;
import io.quorate.runtime.generation.Engines;
import io.quorate.runtime.generation.JoinPoint;
import io.quorate.runtime.generation.ServingLane;
import io.quorate.runtime.generation.SwitchableEngine;
import io.quorate.runtime.history.RestoredFrom;
import io.quorate.runtime.host.AnswerRoom;
import io.quorate.runtime.host.MemoryBudget;
import io.quorate.runtime.host.NodeBudget;
import io.quorate.runtime.host.thread.CallbackPool;
import io.quorate.runtime.peer.PeerCalls;
import io.quorate.runtime.platform.Lanes;
import io.quorate.runtime.session.DatabaseOwner;
import io.quorate.runtime.session.ReplicaSessions;
import io.quorate.runtime.session.SubmittedCommands;
import io.quorate.runtime.session.Undo;
import io.quorate.runtime.support.StateFiles;
import io.quorate.runtime.verdict.Verdicts;
import io.quorate.support.OpenParts;
import io.quorate.support.ThreadSet;
import io.quorate.support.session.ClusterCheck;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The {@link Group} of a {@code Replica}, or one of a {@code ReplicaNode}, with what the library adds for an
 * application: sessions, digests, verdicts, the database's mark, backups and callbacks. Start and close the group only
 * through this object.
 */
public final class ApplicationGroup implements AutoCloseable {

    private final EngineContext context;

    /** Empty unless the state is on disk. */
    private final Optional<GroupDatabase> database;

    private final ReplicaSessions sessions;
    private final Digests digests;
    private final Optional<ScheduledBackup> scheduled;

    /** Empty unless the state machine is a typed one, and the engine can be changed. */
    private final Optional<Verdicts> verdicts;

    private final Group group;
    private final Optional<BackupTaker> backups;
    private final Supplier<Optional<String>> history;
    private final ClusterCheck clusterCheck;
    private final ApplicationAdmin admin;
    private final Optional<CallbackPool> callbackPool;
    private final AnswerRoom answerRoom = new AnswerRoom();

    /** Null until the application first needs them. */
    private volatile @Nullable CallbackThreads threads;

    private volatile Callbacks callbacks = Callbacks.IN_PLACE;

    ApplicationGroup(ApplicationGroupBuilder plan, OpenParts parts) {
        GroupBuilder base = plan.group;
        this.context = base.context;
        this.callbackPool = plan.callbackPool;
        this.history = plan.history;
        ThreadSet backupThreads = new ThreadSet();
        parts.add(() -> backupThreads.awaitExit(Duration.ofSeconds(3)));
        Lanes lanes = parts.add(base.groupLanes());
        PeerCalls calls = parts.add(base.newCalls(lanes));
        // An admin port serves its topics only once the replica has started.
        calls.setStarting(true);
        this.database = context.stateMachine() instanceof DurableStateMachine
                ? Optional.of(new GroupDatabase(context, lanes, calls, history))
                : Optional.empty();
        this.sessions = parts.add(newSessions(plan));
        sessions.checkCommandsOver(calls);
        sessions.spillResultsTo(plan.spools());
        plan.feedFolder.ifPresent(sessions::keepFeedIn);
        database.ifPresent(created -> created.prepare(sessions, this::stopFor));
        this.digests = parts.add(newDigests(plan, lanes, calls));
        this.scheduled = plan.schedule.map(schedule -> parts.add(newBackup(schedule)));
        this.verdicts = base.engines
                .flatMap(any -> sessions.undo())
                .map(undo -> parts.add(newVerdicts(undo, plan, lanes, calls)));
        this.group = new Group(base, parts, lanes, calls, outermostState(), new Layer());
        this.backups = plan.backupFolder.flatMap(folder -> newBackupTaker(plan, folder));
        this.clusterCheck = new ClusterCheck(
                context.cluster(),
                plan.clusterIds,
                RestoredFrom.read(context.storage()::note, context.group()),
                digests::position,
                plan.wallMillis);
        this.admin = new ApplicationAdmin(this, backupThreads);
    }

    private ReplicaSessions newSessions(ApplicationGroupBuilder plan) {
        return new ReplicaSessions(
                context,
                plan.submitLimits,
                plan.group.submitLanes(),
                plan.wallMillis,
                database.map(GroupDatabase::owner).orElse(DatabaseOwner.NONE),
                plan.historyIds);
    }

    private Digests newDigests(ApplicationGroupBuilder plan, Lanes lanes, PeerCalls calls) {
        return new Digests(
                new Digests.Parts(
                        context,
                        sessions.stateMachine(),
                        plan.spools(),
                        lanes,
                        calls,
                        () -> ServingLane.of(engine()),
                        plan.digestInterval,
                        () -> engine().status(),
                        () -> ServingLane.snapshotOf(engine()),
                        this::stopFor),
                () -> database.map(GroupDatabase::visibleMark).orElse(Bytes.EMPTY));
    }

    private ScheduledBackup newBackup(ApplicationGroupBuilder.Schedule schedule) {
        BackupOrigin origin = new BackupOrigin(context.cluster(), context.self(), true, context.group());
        return schedule.scheduler().add(origin, schedule.storage());
    }

    private Verdicts newVerdicts(Undo undo, ApplicationGroupBuilder plan, Lanes lanes, PeerCalls calls) {
        return new Verdicts(new Verdicts.Parts(
                context, sessions, undo, () -> group.switchable(), lanes, calls, plan.spools(), this::stopFor));
    }

    /** The order of these wrappers determines the bytes of a snapshot. */
    private StateMachine outermostState() {
        StateMachine state = sessions.feed().guard(digests.stateMachine());
        StateMachine recorded = scheduled
                .map(backup -> backup.record(state, SubmittedCommands::timeOf))
                .orElse(state);
        StateMachine owned = database.map(created -> created.wrap(recorded)).orElse(recorded);
        return verdicts.map(created -> created.guard(owned)).orElse(owned);
    }

    private Optional<BackupTaker> newBackupTaker(ApplicationGroupBuilder plan, Path folder) {
        if (!(engine() instanceof SwitchableEngine engine)) {
            return Optional.empty();
        }
        return Optional.of(
                BackupTaker.ofApplication(context, plan.clusterIds, folder, engine, sessions::read, digests::position));
    }

    /** The group behind a replica. */
    public static ApplicationGroup of(Replica replica) {
        return ((ApplicationAdmin) replica.admin()).application();
    }

    /** Recovers the replica from its storage, and starts it. */
    public void start() {
        ConsensusEngine engine = engine();
        engine.start();
        sessions.start(engine);
        digests.start(group.snapshots()
                .flatMap(SnapshotStore::current)
                .map(SnapshotInfo::size)
                .orElse(0L));
        // Before the first request, since peers take a replica without the feed's topics for one without a feed.
        connectFeed();
        group.servePeers();
        verdicts.ifPresent(Verdicts::start);
        database.ifPresent(created -> created.start(engine));
        scheduled.ifPresent(backup -> backup.start(new Subject()));
    }

    private void connectFeed() {
        FeedPeers peers = new FeedPeers(
                context.self(),
                () -> engine().status().membership(),
                group.calls(),
                group.lanes(),
                context.transport());
        long snapshotIndex = group.snapshots()
                .map(store -> store.current().map(SnapshotInfo::position).orElse(0L))
                .orElse(Long.MAX_VALUE);
        sessions.feed().connect(peers, snapshotIndex);
    }

    /** Hands the group to the application: its operations, and listeners that are added later, use the result. */
    public Callbacks startCallbacks() {
        CallbackThreads started = threads();
        callbacks = started;
        ServingLane.listenersOf(engine()).ifPresent(listeners -> listeners.wrapLater(started::wrap));
        return started;
    }

    /** Adds an application's listener before the start. */
    public void addListener(EngineListener listener) {
        group.engine().addListener(threads().wrap(listener));
    }

    private synchronized CallbackThreads threads() {
        CallbackThreads present = threads;
        if (present == null) {
            MemoryBudget memory = NodeBudget.requestsOf(context, group.lanes());
            present = callbackPool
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

    public Group group() {
        return group;
    }

    private ConsensusEngine engine() {
        return group.engine();
    }

    private void stopFor(ConsensusError error) {
        group.stopFor(error);
    }

    public ReplicaSessions sessions() {
        return sessions;
    }

    public Digests digests() {
        return digests;
    }

    Optional<Verdicts> verdicts() {
        return verdicts;
    }

    /** Refuses the calls that the application's ports get for another cluster. */
    public ClusterCheck clusterCheck() {
        return clusterCheck;
    }

    public GroupAdmin admin() {
        return admin;
    }

    /**
     * @throws io.quorate.api.ConsensusException unless the group has {@linkplain ApplicationGroupBuilder#backups
     *     backups}
     */
    public BackupTaker backups() {
        return backups.orElseThrow(() -> new ConsensusError.Invalid(
                        "backups need an engine that can be changed, and no engine factory of your own")
                .asException());
    }

    Optional<OperationProgress> snapshotProgress() {
        return ServingLane.snapshotOf(engine()).map(digests::behindHashing);
    }

    List<OperationProgress> progress() {
        List<OperationProgress> all = new ArrayList<>();
        snapshotProgress().ifPresent(all::add);
        digests.progress().ifPresent(all::add);
        backups.map(BackupTaker::progress).ifPresent(all::addAll);
        return List.copyOf(all);
    }

    Optional<BackupStatus> backupStatus() {
        return scheduled.map(ScheduledBackup::status);
    }

    /** Stops the replica. Does nothing the second time. */
    @Override
    public void close() {
        OpenParts.closeAll(group, () -> Optional.ofNullable(threads).ifPresent(CallbackThreads::close));
    }

    private final class Layer implements Group.Layer {
        @Override
        public boolean awaitsVerdict() {
            return verdicts.filter(Verdicts::isAwaited).isPresent();
        }

        @Override
        public long appliedAtMost() {
            return digests.position();
        }

        /** Uses the no-op of the sessions, since a member may run a plain engine. */
        @Override
        public CompletionStage<JoinPoint> joinPoint(SwitchableEngine engine, Engines engines, NodeId learner) {
            return JoinPoint.take(engine, engines, learner, sessions::proposeBlank);
        }

        @Override
        public List<Concern> concerns() {
            List<Concern> all = new ArrayList<>(sessions.concerns());
            all.addAll(digests.concerns());
            verdicts.map(Verdicts::concerns).ifPresent(all::addAll);
            scheduled.map(ScheduledBackup::concerns).ifPresent(all::addAll);
            database.map(GroupDatabase::concerns).ifPresent(all::addAll);
            return all;
        }

        @Override
        public Supplier<CompletionStage<Boolean>> readinessOf(NodeId learner, Runnable onProgress) {
            return sessions.feed().readinessOf(learner, onProgress);
        }

        @Override
        public void onStop(ConsensusError error) {
            sessions.fail(error);
        }
    }

    private final class Subject implements BackupSubject {
        @Override
        public ConsensusEngine engine() {
            return group.engine();
        }

        @Override
        public Optional<String> history() {
            return history.get();
        }

        @Override
        public StateFiles snapshot(long position) throws IOException, InterruptedException {
            return BackupSubject.storedSnapshot(group.switchable(), position);
        }

        @Override
        public long nowMillis() {
            return sessions.majorityMillis();
        }
    }
}
