package io.quorate.runtime.generation;

import io.quorate.api.Bytes;
import io.quorate.api.Capability;
import io.quorate.api.ConsensusEngine;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.EngineContext;
import io.quorate.api.EngineEvent;
import io.quorate.api.EngineListener;
import io.quorate.api.EngineStatus;
import io.quorate.api.EngineStatus.Health;
import io.quorate.api.Membership;
import io.quorate.api.MembershipChange;
import io.quorate.api.NodeId;
import io.quorate.api.OperationProgress;
import io.quorate.api.ProposalResult;
import io.quorate.api.ReadMode;
import io.quorate.api.ReadResult;
import io.quorate.api.SettingProblem;
import io.quorate.api.Settings;
import io.quorate.api.SnapshotStore;
import io.quorate.runtime.InvariantViolation;
import io.quorate.runtime.host.ApplyLane;
import io.quorate.runtime.host.GroupHost;
import io.quorate.runtime.host.HostedEngine;
import io.quorate.runtime.host.Listeners;
import io.quorate.runtime.host.ThreadLanes;
import io.quorate.runtime.platform.Lanes;
import io.quorate.runtime.support.IdleStatus;
import io.quorate.runtime.support.OpenResults;
import io.quorate.support.ApplyCost;
import io.quorate.support.OpenParts;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A {@link ConsensusEngine} whose underlying engine can be replaced while the group runs, with {@link #changeEngine}.
 * Positions, epochs and membership versions keep growing across a change, and the state machine does not notice it.
 *
 * <p>Until the first change, this class stores nothing of its own, so the plain engine can open the same storage.
 */
public final class SwitchableEngine implements ConsensusEngine, ApplyCost.Source, Generations, HostedEngine {

    private static final Logger LOG = LoggerFactory.getLogger(SwitchableEngine.class);
    private static final long BUSY_POLL_NANOS = 5_000_000L;
    private static final long IDLE_POLL_NANOS = 500_000_000L;

    /** For a group among many, unless it was found without a leader. Thousands may be awake. */
    private static final long HOSTED_POLL_NANOS = 2_000_000_000L;

    private final GenerationFactory factory;
    private final Lanes lanes;
    private final Succession succession;
    private final GenerationCatchUp catchUp;
    private final ChangeRequests changes;
    private final EventRelay events = new EventRelay();
    private final CounterSums counters = new CounterSums();
    private final StartGate gate;
    private final OpenResults results = new OpenResults();

    private volatile @Nullable RunningGeneration serving;
    private volatile ChangeStep step = ChangeStep.NONE;
    private volatile @Nullable ConsensusError failure;
    private boolean started;
    private volatile boolean closed;

    /** Incremented at each reschedule, so that stale timers do nothing. Loop lane only. */
    private long lastPollId;

    private SwitchableEngine(EngineContext context, String first, Engines engines, Lanes lanes) {
        ControlLink link = new ControlLink(context, this::onLoop, this::receive);
        GenerationRouter router = new GenerationRouter(
                context.transport(), context.group(), context.initialMembers().members(), link::onEnvelope);
        this.lanes = lanes;
        this.gate = new StartGate(lanes);
        this.factory = new GenerationFactory(
                context, first, engines, new GenerationStorage(context.storage(), context.group()), router);
        this.succession = new Succession(factory, lanes, this::onLoop, new SuccessionHost());
        this.catchUp = new GenerationCatchUp(factory, succession, link, lanes);
        this.changes = new ChangeRequests(factory, succession, link, lanes, this::onLoop);
        SettingProblem.refuse(factory.provider(first).problems(context.settings()));
        if (context.generation() != 0 || context.group() >= GenerationStorage.GROUPS_MAX) {
            throw new ConsensusError.Invalid(
                            "a group begins with generation 0, and is below " + GenerationStorage.GROUPS_MAX)
                    .asException();
        }
    }

    /**
     * Creates an engine without starting it.
     *
     * @param context the context for the first generation's engine, with that engine's settings. Its storage must come
     *     from {@link StoredGroup#open}
     * @param first the storage's {@link StoredGroup#firstEngine}, equal on all nodes
     * @param engines all engines available on this node
     */
    public static SwitchableEngine create(EngineContext context, String first, Engines engines) {
        String name = "generations-" + context.group() + "-" + context.self();
        return onLanes(
                context,
                first,
                engines,
                GroupHost.of(context).map(GroupHost::blockingLanes).orElseGet(() -> new ThreadLanes(name)));
    }

    /** Like {@link #create}, but runs on the given lanes, and closes them when it is closed. */
    public static SwitchableEngine onLanes(EngineContext context, String first, Engines engines, Lanes lanes) {
        return new SwitchableEngine(context, first, engines, lanes);
    }

    /**
     * Switches all nodes to another engine. Call it on the leader. The result completes when the new engine serves this
     * node.
     *
     * <p>Proposals in flight are either decided by one of the two engines or refused. For a short time, all proposals
     * are refused.
     *
     * <p>The result fails with a {@link ConsensusException}. After {@link ConsensusError.NotLeader}, or
     * {@link ConsensusError.Invalid} with the node and the reason that prevent the change, the engine is unchanged.
     * After any other error, the change may still happen: check {@link #generation}.
     */
    @Override
    public CompletionStage<Generation> changeEngine(EngineChange change) {
        CompletableFuture<Generation> outcome = new CompletableFuture<>();
        if (serving == null || failure != null || closed) {
            outcome.completeExceptionally(whyIdle().asException());
        } else {
            results.add(outcome);
            gate.execute(() -> begin(change, outcome));
        }
        return outcome;
    }

    private void begin(EngineChange change, CompletableFuture<Generation> outcome) {
        if (failure != null) {
            outcome.completeExceptionally(whyIdle().asException());
        } else {
            changes.begin(change, outcome);
            runChecked(this::poll);
        }
    }

    /** The generation that serves the group on this node; empty before the start. */
    @Override
    public Optional<Generation> generation() {
        return Optional.ofNullable(serving).map(RunningGeneration::generation);
    }

    /**
     * The progress of an engine change on this node. A caller that also needs {@link #generation} should read that
     * first, so that the two are consistent.
     */
    @Override
    public ChangeStep step() {
        RunningGeneration running = serving;
        return running == null || running.machine().isOpen() ? step : ChangeStep.SEALED;
    }

    /** The settings of the serving engine. */
    public Settings settings() {
        RunningGeneration running = serving;
        return running == null ? factory.context().settings() : running.settings();
    }

    /**
     * The snapshot store of a generation. Its snapshot may be an empty placeholder if the snapshot's position is the
     * generation's {@link Generation#start}, or if the generation has ended.
     */
    public SnapshotStore snapshots(Generation generation) {
        return factory.stores().snapshots(generation);
    }

    RunningGeneration running() {
        return Optional.ofNullable(serving).orElseThrow(() -> whyIdle().asException());
    }

    // ---- ConsensusEngine ----

    @Override
    public String name() {
        RunningGeneration running = serving;
        return running == null ? factory.first() : running.engine().name();
    }

    @Override
    public Set<Capability> capabilities() {
        RunningGeneration running = serving;
        return running == null
                ? factory.provider(factory.first()).capabilities()
                : running.engine().capabilities();
    }

    @Override
    public synchronized void start() {
        if (started || closed) {
            throw new IllegalStateException("started before");
        }
        started = true;

        try {
            succession.start();
        } catch (ConsensusException e) {
            failure = e.error();
            closeAll();
            throw e;
        }
        boolean isDue = !isHosted() || succession.step() != ChangeStep.NONE;
        if (!isDue) {
            pollWhenAwake(HOSTED_POLL_NANOS, lastPollId);
        }
        gate.open();
        if (isDue) {
            onLoop(this::poll);
        }
    }

    @Override
    public CompletionStage<ProposalResult> propose(Bytes command) {
        RunningGeneration running = serving;
        if (running == null || failure != null) {
            return CompletableFuture.completedStage(new ProposalResult.Refused(whyIdle()));
        }
        if (Seal.isSeal(command)) {
            return CompletableFuture.completedStage(new ProposalResult.Refused(
                    new ConsensusError.Invalid("the command begins like those that change the engine")));
        }
        return running.propose(command);
    }

    @Override
    public CompletionStage<List<ProposalResult>> proposeAll(List<Bytes> commands) {
        RunningGeneration running = serving;
        return running == null || failure != null || commands.stream().anyMatch(Seal::isSeal)
                ? ConsensusEngine.super.proposeAll(commands)
                : running.proposeAll(commands);
    }

    @Override
    public CompletionStage<ReadResult> read(ReadMode mode) {
        CompletableFuture<ReadResult> outcome = new CompletableFuture<>();
        read(mode, outcome::complete);
        return outcome;
    }

    /**
     * Internal.
     *
     * @hidden
     */
    @Override
    public void read(ReadMode mode, Consumer<ReadResult> reader) {
        RunningGeneration running = serving;
        if (running == null || failure != null) {
            reader.accept(new ReadResult.Refused(whyIdle()));
        } else {
            running.read(mode, reader);
        }
    }

    @Override
    public CompletionStage<Membership> changeMembership(MembershipChange change) {
        RunningGeneration running = serving;
        return running == null || failure != null
                ? CompletableFuture.failedStage(whyIdle().asException())
                : new MembershipConfirmation(running, lanes).of(change, results);
    }

    @Override
    public CompletionStage<Void> transferLeadership(NodeId target) {
        RunningGeneration running = serving;
        return running == null || failure != null
                ? CompletableFuture.failedStage(whyIdle().asException())
                : running.engine().transferLeadership(target);
    }

    @Override
    public CompletionStage<Boolean> handOver() {
        RunningGeneration running = serving;
        return running == null || failure != null
                ? CompletableFuture.completedStage(false)
                : running.engine().handOver();
    }

    @Override
    public void campaign() {
        RunningGeneration running = serving;
        if (running != null) {
            running.engine().campaign();
        }
    }

    @Override
    public CompletionStage<Long> snapshot() {
        RunningGeneration running = serving;
        return running == null || failure != null
                ? CompletableFuture.failedStage(whyIdle().asException())
                : running.engine().snapshot();
    }

    /**
     * Internal.
     *
     * @hidden
     */
    @Override
    public void dropTail() {
        RunningGeneration running = serving;
        if (running != null && running.engine() instanceof HostedEngine hosted) {
            hosted.dropTail();
        }
    }

    /**
     * Internal.
     *
     * @hidden
     */
    public OwnHistory ownHistory() {
        return new OwnHistory(factory);
    }

    @Override
    public EngineStatus status() {
        return status(RunningGeneration::status);
    }

    /**
     * Internal.
     *
     * @hidden
     */
    @Override
    public EngineStatus lastStatus() {
        return status(RunningGeneration::lastStatus);
    }

    /**
     * Internal.
     *
     * @hidden
     */
    @Override
    public long decided() {
        RunningGeneration running = serving;
        return running != null && running.engine() instanceof HostedEngine hosted
                ? hosted.decided()
                : status().decided();
    }

    private EngineStatus status(Function<RunningGeneration, EngineStatus> ofEngine) {
        RunningGeneration running = serving;
        ConsensusError why = failure;
        if (running != null && why == null) {
            EngineStatus status = ofEngine.apply(running);
            if (!isJoining(status)) {
                return status;
            }
        }
        return IdleStatus.of(factory.context(), name(), why);
    }

    /**
     * Whether this node is between two engines: it has closed the old one in order to join a later generation, and has
     * not started that generation's engine yet.
     */
    private boolean isJoining(EngineStatus status) {
        return status.health() == Health.CLOSED && !closed;
    }

    @Override
    public String quorum() {
        RunningGeneration running = serving;
        return running == null ? "" : running.engine().quorum();
    }

    @Override
    public String explain() {
        RunningGeneration running = serving;
        if (running == null || failure != null) {
            return "node " + factory.context().self() + ": " + whyIdle().message();
        }
        if (isJoining(running.status())) {
            return "node " + factory.context().self() + " starts the engine that the others run";
        }
        String obstacle = catchUp.obstacle();
        return running.engine().explain() + (obstacle.isEmpty() ? "" : "; " + obstacle);
    }

    /** The sums of the counters of all generations since this node started. */
    @Override
    public SortedMap<String, Long> counters() {
        return counters.sums();
    }

    @Override
    public void addListener(EngineListener listener) {
        listeners().add(listener);
    }

    @Override
    public Optional<ApplyCost> applyCost() {
        RunningGeneration running = serving;
        return running == null ? Optional.empty() : ApplyCost.of(running.engine());
    }

    /**
     * Internal.
     *
     * @hidden
     */
    @Override
    public Listeners listeners() {
        return events.listeners();
    }

    /**
     * Internal.
     *
     * @hidden
     */
    @Override
    public Optional<ApplyLane> applyLane() {
        return Optional.ofNullable(serving).flatMap(RunningGeneration::applyLane);
    }

    /**
     * Internal.
     *
     * @hidden
     */
    @Override
    public void hurry() {
        RunningGeneration running = serving;
        if (running != null && running.engine() instanceof HostedEngine hosted) {
            hosted.hurry();
        }
    }

    /**
     * Internal.
     *
     * @hidden
     */
    @Override
    public boolean awaitForwarded() {
        RunningGeneration running = serving;
        return running != null && running.engine() instanceof HostedEngine hosted && hosted.awaitForwarded();
    }

    /**
     * Internal.
     *
     * @hidden
     */
    @Override
    public void onForwardedBy(NodeId peer) {
        RunningGeneration running = serving;
        if (running != null && running.engine() instanceof HostedEngine hosted) {
            hosted.onForwardedBy(peer);
        }
    }

    /**
     * Internal.
     *
     * @hidden
     */
    @Override
    public Optional<OperationProgress> snapshotProgress() {
        return Optional.ofNullable(serving).flatMap(running -> ServingLane.snapshotOf(running.engine()));
    }

    @Override
    public void stopFor(ConsensusError error) {
        onLoop(() -> fail(error));
    }

    @Override
    public synchronized void close() {
        if (!closed) {
            closeAll();
        }
    }

    private void closeAll() {
        closed = true;
        OpenParts.closeAll(
                lanes,
                succession::close,
                catchUp::close,
                () -> changes.close("the node was closed"),
                () -> results.failAll(new ConsensusError.LeadershipLost("the node was closed")));
    }

    private ConsensusError whyIdle() {
        ConsensusError why = failure;
        return why == null ? new ConsensusError.Closed() : why;
    }

    // ---- loop lane ----

    private void onLoop(Runnable task) {
        gate.execute(() -> runChecked(task));
    }

    /** Runs a task unless the replica has failed, and stops the replica if the task breaks an invariant. */
    private void runChecked(Runnable task) {
        try {
            if (failure == null) {
                task.run();
            }
            if (failure == null) {
                succession.checkInvariants();
            }
        } catch (InvariantViolation e) {
            fail(new ConsensusError.InvariantBroken(e.toString()));
        }
    }

    private void receive(NodeId from, ControlMessage message) {
        changes.receive(from, message);
        catchUp.receive(from, message, lanes.nanoTime());
        changes.poll();
    }

    /**
     * Does the work that is due for changing the engine or catching up with another generation, and schedules the next
     * poll.
     */
    private void poll() {
        RunningGeneration running = serving;
        if (running == null || failure != null) {
            return;
        }
        succession.poll();
        if (failure != null) {
            return;
        }
        boolean hasLeader = running.engine().status().leader().isPresent();
        catchUp.poll(hasLeader, lanes.nanoTime());
        changes.poll();
        step = currentStep();
        long pollId = ++lastPollId;
        if (step != ChangeStep.NONE) {
            pollAfter(BUSY_POLL_NANOS, pollId);
        } else if (isHosted() && !catchUp.isServing()) {
            pollWhenAwake(hasLeader ? HOSTED_POLL_NANOS : IDLE_POLL_NANOS, pollId);
        } else {
            pollAfter(IDLE_POLL_NANOS, pollId);
        }
    }

    private boolean isHosted() {
        return GroupHost.of(factory.context()).isPresent();
    }

    private void pollWhenAwake(long nanos, long pollId) {
        GroupHost.of(factory.context()).orElseThrow().whenAwake(() -> pollAfter(nanos, pollId));
    }

    private void pollAfter(long nanos, long pollId) {
        lanes.loopAfter(nanos, () -> {
            if (pollId == lastPollId) {
                runChecked(this::poll);
            }
        });
    }

    private ChangeStep currentStep() {
        if (catchUp.isFetching()) {
            return ChangeStep.FETCHING;
        }
        ChangeStep progress = succession.step();
        return progress == ChangeStep.NONE && changes.isPrechecking() ? ChangeStep.ASKING : progress;
    }

    private void fail(ConsensusError why) {
        LOG.error("node {} stops: {}", factory.context().self(), why.message());
        failure = why;
        publishEvent(EngineEvent.Kind.FAILED, why.message());
        changes.close("the node stopped: " + why.message());
        lanes.background(succession::close);
    }

    private void publishEvent(EngineEvent.Kind kind, String detail) {
        events.publish(kind, detail, factory.context().group(), status());
    }

    private final class SuccessionHost implements Succession.Host {

        @Override
        public void onStarting(RunningGeneration running) {
            running.engine().addListener(event -> events.publish(event, running, serving));
        }

        @Override
        public void onServing(RunningGeneration running) {
            RunningGeneration before = serving;
            step = currentStep();
            counters.onServing(running.engine());
            serving = running;
            if (before != null) {
                publishEvent(EngineEvent.Kind.PROTOCOL, "served by " + running.generation());
                catchUp.announce(running.generation());
                changes.onGenerationStarted(running.generation());
            }
        }

        @Override
        public void onCancelled(GenerationMachine.Closing closing, String reason) {
            publishEvent(EngineEvent.Kind.PROTOCOL, "keeps its engine: " + reason);
            changes.onCancelled(closing, reason);
        }

        @Override
        public void pollNow() {
            poll();
        }

        @Override
        public void publish(String detail) {
            publishEvent(EngineEvent.Kind.PROTOCOL, detail);
        }

        @Override
        public void fail(ConsensusError why) {
            SwitchableEngine.this.fail(why);
        }
    }
}
