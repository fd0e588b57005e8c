package io.quorate.runtime.group;

import io.quorate.api.Concern;
import io.quorate.api.ConsensusEngine;
import io.quorate.api.ConsensusError;
import io.quorate.api.EngineContext;
import io.quorate.api.GroupAdmin;
import io.quorate.api.NodeId;
import io.quorate.api.Replica;
import io.quorate.api.Settings;
import io.quorate.api.SnapshotStore;
import io.quorate.api.StateMachine;
import io.quorate.runtime.generation.Engines;
import io.quorate.runtime.generation.Generation;
import io.quorate.runtime.generation.Generations;
import io.quorate.runtime.generation.JoinPoint;
import io.quorate.runtime.generation.ServingLane;
import io.quorate.runtime.generation.SwitchableEngine;
import io.quorate.runtime.peer.PeerCalls;
import io.quorate.runtime.platform.Lanes;
import io.quorate.runtime.poll.Polls;
import io.quorate.runtime.rejoin.JoinPointSource;
import io.quorate.support.OpenParts;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;

/**
 * One replica of a group: its engine, the calls between its peers, its operations and its concerns. The server and the
 * simulator run their state machines directly on it. An application's group is an {@link ApplicationGroup}, which wraps
 * one. Both come from {@link GroupBuilder}.
 *
 * <p>The storage, the transport and the state machine stay the caller's. It starts the transport after the group, and
 * closes it after the group.
 */
public final class Group implements AutoCloseable {

    /** What a group must know of the parts that lie between its engine and its state machine. */
    interface Layer {

        /** For a state machine that the engine calls directly. */
        Layer NONE = new Layer() {};

        /** Whether the replica waits for a verdict on a command that has failed. */
        default boolean awaitsVerdict() {
            return false;
        }

        /** The position that has been applied, or a later one. */
        default long appliedAtMost() {
            return Long.MAX_VALUE;
        }

        default CompletionStage<JoinPoint> joinPoint(SwitchableEngine engine, Engines engines, NodeId learner) {
            return JoinPoint.take(engine, engines, learner);
        }

        default List<Concern> concerns() {
            return List.of();
        }

        /**
         * Asks whether a learner has all that the layer keeps beside the log, as of this call.
         *
         * @param onProgress runs when the learner has got more of that
         */
        default Supplier<CompletionStage<Boolean>> readinessOf(NodeId learner, Runnable onProgress) {
            return () -> CompletableFuture.completedStage(true);
        }

        /** Called before the engine is stopped for an error. */
        default void onStop(ConsensusError error) {}
    }

    private final OpenParts parts;
    private final EngineContext context;
    private final Lanes lanes;
    private final PeerCalls calls;
    private final Layer layer;
    private final ConsensusEngine engine;

    /** Empty if the engine cannot be changed. */
    private final Optional<SwitchableEngine> switchable;

    private final Generations generations;
    private final Polls polls;
    private final LeaderOperations leader;
    private final ForwardedOperations operations;
    private final Administration admin;
    private final Optional<JoinPointSource> joinPoints;
    private final List<Supplier<List<Concern>>> concerns = new CopyOnWriteArrayList<>();

    /**
     * @param parts holds the lanes, the calls and the layer, which so close after the engine
     * @param outermost the state machine that the engine calls
     */
    Group(GroupBuilder plan, OpenParts parts, Lanes lanes, PeerCalls calls, StateMachine outermost, Layer layer) {
        this.parts = parts;
        this.context = plan.context;
        this.lanes = lanes;
        this.calls = calls;
        this.layer = layer;
        this.engine = parts.add(plan.engine.apply(context.withStateMachine(outermost), plan));
        this.switchable = engine instanceof SwitchableEngine found ? Optional.of(found) : Optional.empty();
        this.generations = switchable.isPresent() ? switchable.get() : Generations.fixed(engine.name());
        this.polls = parts.add(new Polls(lanes, Duration.ofMillis(100), Integer.MAX_VALUE));
        this.leader = new LeaderOperations(engine, generations, polls, plan.addressProblem);
        this.operations = new ForwardedOperations(engine, leader, calls, polls, layer::awaitsVerdict);
        this.admin = new Administration(this);
        this.joinPoints = newJoinPoints(plan).map(parts::add);
        SnapshotConcern snapshots = new SnapshotConcern();
        engine.addListener(snapshots);
        addConcerns(snapshots::concerns);
        addConcerns(layer::concerns);
        watchProgress();
    }

    private Optional<JoinPointSource> newJoinPoints(GroupBuilder plan) {
        if (plan.isOwnHistory.isEmpty() || plan.engines.isEmpty() || switchable.isEmpty()) {
            return Optional.empty();
        }
        Engines engines = plan.engines.get();
        return Optional.of(new JoinPointSource(
                context,
                switchable(),
                learner -> layer.joinPoint(switchable(), engines, learner),
                plan.isOwnHistory.get(),
                plan.blockingLanes("rejoin")));
    }

    private void watchProgress() {
        LaggingMembers lagging = new LaggingMembers(engine::status, lanes::nanoTime);
        engine.addListener(lagging);
        addConcerns(lagging::concerns);
        StalledEngineChange change = new StalledEngineChange(context.self(), generations::step, lanes::nanoTime);
        engine.addListener(change);
        addConcerns(change::concerns);
        StallConcern stalls = new StallConcern(
                () -> generations.generation().map(Generation::number).orElse(0));
        engine.addListener(stalls);
        addConcerns(stalls::concerns);
        TimeoutConcern timeouts = new TimeoutConcern();
        engine.addListener(timeouts);
        addConcerns(timeouts::concerns);
        addConcerns(() -> LinkConcerns.of(context.self(), context.transport().links()));
    }

    /** The group behind a replica. */
    public static Group of(Replica replica) {
        return ApplicationGroup.of(replica).group();
    }

    /** The group behind what a node or a start of this runtime has returned. */
    public static Group of(OpenGroup hosted) {
        return ((ApplicationAdmin) hosted.admin()).application().group();
    }

    /** Recovers the replica from its storage, and starts it. */
    public void start() {
        engine.start();
        servePeers();
    }

    /** The second half of {@link #start}. A layer starts before it, and after the engine. */
    void servePeers() {
        calls.start();
        joinPoints.ifPresent(JoinPointSource::start);
    }

    /** As {@link JoinPointSource#serveRebuilds}, if the group gives join points. */
    public void serveRebuilds(Supplier<Optional<String>> doubtOfState) {
        joinPoints.ifPresent(source -> source.serveRebuilds(doubtOfState));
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

    public PeerCalls calls() {
        return calls;
    }

    /** The lanes of {@link #calls}, which further parts of the group share. The group closes them. */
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

    public Administration admin() {
        return admin;
    }

    Layer layer() {
        return layer;
    }

    Polls polls() {
        return polls;
    }

    /**
     * As {@link GroupAdmin#snapshot}, for a caller who watches its progress. Those who find the running snapshot too
     * old ask again when it ends, and the engine lets them share the next.
     */
    public CompletionStage<Long> snapshot() {
        // The engine's status may lag behind an acknowledgement.
        long required = layer.appliedAtMost();
        boolean isJoining = ServingLane.snapshotOf(engine).isPresent();
        return engine.snapshot()
                .thenCompose(taken ->
                        isJoining && taken < required ? engine.snapshot() : CompletableFuture.completedStage(taken));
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
        layer.onStop(error);
        engine.stopFor(error);
    }

    /** Stops the replica. Does nothing the second time. */
    @Override
    public void close() {
        parts.close();
    }
}
