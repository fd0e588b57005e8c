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
import io.quorate.api.Envelope;
import io.quorate.api.Membership;
import io.quorate.api.MembershipChange;
import io.quorate.api.NodeId;
import io.quorate.api.ProposalResult;
import io.quorate.api.ReadMode;
import io.quorate.api.ReadResult;
import io.quorate.api.SettingProblem;
import io.quorate.api.Settings;
import io.quorate.api.SnapshotStore;
import io.quorate.runtime.host.Lanes;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An engine that another one can take the place of while the group runs: {@link #changeEngine}.
 * Positions, epochs and versions of the membership go on; the state machine notices nothing.
 *
 * <p>As long as no engine was changed, it writes nothing of its own, and what it stores can be
 * opened without it.
 */
public final class SwitchableEngine implements ConsensusEngine {

    private static final Logger LOG = LoggerFactory.getLogger(SwitchableEngine.class);
    private static final long BUSY_NANOS = 5_000_000L;
    private static final long IDLE_NANOS = 500_000_000L;

    /** More messages about changes are dropped; who sent them asks again. */
    private static final int UNREAD_MAX = 1_000;

    private final Site site;
    private final Lanes lanes;
    private final Succession succession;
    private final Exchange exchange;
    private final Changes changes;
    private final EventRelay events = new EventRelay();

    /** What engines that were closed have counted. Guarded by itself. */
    private final TreeMap<String, Long> counted = new TreeMap<>();

    /** Messages about changes that came since one was read. */
    private final AtomicInteger unread = new AtomicInteger();

    private final CountDownLatch startEnded = new CountDownLatch(1);

    private volatile @Nullable Stage serving;
    private volatile ChangeStep step = ChangeStep.NONE;
    private volatile @Nullable ConsensusError failure;
    private boolean started;
    private volatile boolean closed;

    /** Tells the newest plan for the next look from older ones. The lane's. */
    private long plans;

    private SwitchableEngine(EngineContext context, String first, Engines engines, Lanes lanes) {
        Router router =
                new Router(
                        context.transport(),
                        context.group(),
                        context.initialMembers().members(),
                        this::receive);
        this.lanes = lanes;
        this.site =
                new Site(
                        context,
                        first,
                        engines,
                        new Places(context.storage(), context.group()),
                        router);
        this.succession = new Succession(site, lanes, new Surroundings());
        this.exchange = new Exchange(site, succession, lanes.nanoTime());
        this.changes = new Changes(site, succession, exchange, lanes);
        SettingProblem.refuse(site.provider(first).problems(context.settings()));
        if (context.generation() != 0 || context.group() >= Places.GROUPS_MAX) {
            throw new ConsensusError.Invalid(
                            "a group begins with generation 0, and is below " + Places.GROUPS_MAX)
                    .asException();
        }
    }

    /**
     * Makes an engine, not yet running.
     *
     * @param context as for the first engine itself, with its settings. Its storage was opened by
     *     {@link StoredGroup#open}
     * @param first its {@link StoredGroup#firstEngine}, the same on every node
     * @param engines all engines that the node has
     */
    public static SwitchableEngine create(EngineContext context, String first, Engines engines) {
        String name = "generations-" + context.group() + "-" + context.self();
        return onLanes(context, first, engines, Lanes.withThreads(name));
    }

    /** As {@link #create}, on given lanes, which are closed with it. */
    public static SwitchableEngine onLanes(
            EngineContext context, String first, Engines engines, Lanes lanes) {
        return new SwitchableEngine(context, first, engines, lanes);
    }

    /**
     * Lets another engine take over, on all nodes. Needs to be asked of the leader. Completes when
     * this node is served by it.
     *
     * <p>Proposals that are under way are decided by the one engine or the other, or refused. There
     * is a short time in which all are refused.
     *
     * <p>Completes exceptionally with a {@link ConsensusException}: {@link
     * ConsensusError.NotLeader}, or {@link ConsensusError.Invalid} that names a node that could not
     * change and says why; then the engine stays as it is. With any other error the change may yet
     * happen: look at {@link #generation}.
     */
    public CompletionStage<Generation> changeEngine(EngineChange change) {
        CompletableFuture<Generation> outcome = new CompletableFuture<>();
        if (serving == null || failure != null || closed) {
            outcome.completeExceptionally(whyIdle().asException());
        } else {
            lanes.loop(
                    () -> {
                        changes.begin(change, outcome);
                        look();
                    });
        }
        return outcome;
    }

    /** The generation that serves the group on this node; empty before the start. */
    public Optional<Generation> generation() {
        return Optional.ofNullable(serving).map(Stage::generation);
    }

    /** How far a change has come on this node. Ask for the {@link #generation} first. */
    public ChangeStep step() {
        Stage stage = serving;
        return stage == null || stage.machine().isOpen() ? step : ChangeStep.SEALED;
    }

    /** The settings of the engine that serves. */
    public Settings settings() {
        Stage stage = serving;
        return stage == null ? site.context().settings() : stage.settings();
    }

    /**
     * The snapshots of a generation. One at its {@link Generation#start}, and one of a generation
     * that has ended, may be an empty placeholder.
     */
    public SnapshotStore snapshots(Generation generation) {
        return site.places().snapshots(generation);
    }

    // ---- the engine ----

    @Override
    public String name() {
        Stage stage = serving;
        return stage == null ? site.first() : stage.engine().name();
    }

    @Override
    public Set<Capability> capabilities() {
        Stage stage = serving;
        return stage == null
                ? site.provider(site.first()).capabilities()
                : stage.engine().capabilities();
    }

    @Override
    public synchronized void start() {
        if (started || closed) {
            throw new IllegalStateException("started before");
        }
        started = true;
        lanes.loop(this::awaitStart);
        try {
            succession.start();
        } catch (ConsensusException e) {
            failure = e.error();
            startEnded.countDown();
            closeAll();
            throw e;
        } finally {
            startEnded.countDown();
        }
        lanes.loop(this::look);
    }

    /** An engine may hand over the end of its generation before its own start returns. */
    private void awaitStart() {
        try {
            startEnded.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public CompletionStage<ProposalResult> propose(Bytes command) {
        Stage stage = serving;
        if (stage == null || failure != null) {
            return CompletableFuture.completedStage(new ProposalResult.Refused(whyIdle()));
        }
        if (Seal.isSeal(command)) {
            return CompletableFuture.completedStage(
                    new ProposalResult.Refused(
                            new ConsensusError.Invalid(
                                    "the command begins like those that change the engine")));
        }
        return stage.propose(command);
    }

    @Override
    public CompletionStage<ReadResult> read(ReadMode mode) {
        Stage stage = serving;
        return stage == null || failure != null
                ? CompletableFuture.completedStage(new ReadResult.Refused(whyIdle()))
                : stage.read(mode);
    }

    @Override
    public CompletionStage<Membership> changeMembership(MembershipChange change) {
        Stage stage = serving;
        return stage == null || failure != null
                ? CompletableFuture.failedStage(whyIdle().asException())
                : new MembershipConfirmation(stage, lanes).of(change);
    }

    @Override
    public CompletionStage<Void> transferLeadership(NodeId target) {
        Stage stage = serving;
        return stage == null || failure != null
                ? CompletableFuture.failedStage(whyIdle().asException())
                : stage.engine().transferLeadership(target);
    }

    @Override
    public CompletionStage<Boolean> handOver() {
        Stage stage = serving;
        return stage == null || failure != null
                ? CompletableFuture.completedStage(false)
                : stage.engine().handOver();
    }

    @Override
    public void campaign() {
        Stage stage = serving;
        if (stage != null) {
            stage.engine().campaign();
        }
    }

    @Override
    public CompletionStage<Long> snapshot() {
        Stage stage = serving;
        return stage == null || failure != null
                ? CompletableFuture.failedStage(whyIdle().asException())
                : stage.engine().snapshot();
    }

    @Override
    public EngineStatus status() {
        Stage stage = serving;
        ConsensusError why = failure;
        if (stage != null && why == null) {
            EngineStatus status = stage.status();
            if (!isJoining(status)) {
                return status;
            }
        }
        Health health = why == null ? Health.STARTING : Health.FAILED;
        return new EngineStatus(
                site.context().self(),
                name(),
                health,
                "none",
                false,
                Optional.empty(),
                0,
                0,
                0,
                0,
                site.context().initialMembers(),
                List.of(),
                Optional.ofNullable(why));
    }

    /** A node that joins a later generation closes its engine before the next one starts. */
    private boolean isJoining(EngineStatus status) {
        return status.health() == Health.CLOSED && !closed;
    }

    @Override
    public String quorum() {
        Stage stage = serving;
        return stage == null ? "" : stage.engine().quorum();
    }

    @Override
    public String explain() {
        Stage stage = serving;
        if (stage == null || failure != null) {
            return "node " + site.context().self() + ": " + whyIdle().message();
        }
        if (isJoining(stage.status())) {
            return "node " + site.context().self() + " starts the engine that the others run";
        }
        String complaint = exchange.complaint();
        return stage.engine().explain() + (complaint.isEmpty() ? "" : "; " + complaint);
    }

    /** The sums over all generations since the start. */
    @Override
    public SortedMap<String, Long> counters() {
        TreeMap<String, Long> sums;
        Stage stage;
        synchronized (counted) {
            sums = new TreeMap<>(counted);
            stage = serving;
        }
        if (stage != null) {
            stage.engine().counters().forEach((name, count) -> sums.merge(name, count, Long::sum));
        }
        return sums;
    }

    @Override
    public void addListener(EngineListener listener) {
        events.add(listener);
    }

    @Override
    public synchronized void close() {
        if (!closed) {
            closeAll();
        }
    }

    private void closeAll() {
        closed = true;
        lanes.close();
        succession.close();
        exchange.close();
        changes.close("the node was closed");
    }

    private ConsensusError whyIdle() {
        ConsensusError why = failure;
        return why == null ? new ConsensusError.Closed() : why;
    }

    // ---- on the lane ----

    private void receive(Envelope envelope) {
        EngineContext context = site.context();
        boolean isForThis =
                envelope.cluster().equals(context.cluster())
                        && envelope.to().equals(context.self())
                        && !envelope.from().equals(context.self());
        if (!isForThis || unread.incrementAndGet() > UNREAD_MAX) {
            return;
        }
        lanes.loop(
                () -> {
                    unread.set(0);
                    exchange.receive(envelope, lanes.nanoTime());
                    changes.act();
                });
    }

    /** Looks after everything, and again after a while. */
    private void look() {
        Stage stage = serving;
        if (stage == null || failure != null) {
            return;
        }
        succession.act();
        exchange.act(stage.engine().status().leader().isPresent(), lanes.nanoTime());
        changes.act();
        step = presentStep();
        long plan = ++plans;
        lanes.loopAfter(
                step == ChangeStep.NONE ? IDLE_NANOS : BUSY_NANOS,
                () -> {
                    if (plan == plans) {
                        look();
                    }
                });
    }

    private ChangeStep presentStep() {
        if (exchange.isFetching()) {
            return ChangeStep.FETCHING;
        }
        if (succession.isBeginning() || !succession.active().machine().isOpen()) {
            return ChangeStep.SEALED;
        }
        if (!succession.isSettled()) {
            return ChangeStep.COMPLETING;
        }
        return exchange.inquiry() == null ? ChangeStep.NONE : ChangeStep.ASKING;
    }

    private void say(EngineEvent.Kind kind, String detail) {
        EngineStatus status = status();
        events.pass(
                new EngineEvent(
                        kind,
                        status.node(),
                        site.context().group(),
                        status.epoch(),
                        status.decided(),
                        status.leader(),
                        detail));
    }

    private final class Surroundings implements Succession.Host {

        @Override
        public void starts(Stage stage) {
            stage.engine().addListener(event -> events.pass(event, stage, serving));
        }

        @Override
        public void serves(Stage stage) {
            Stage before = serving;
            step = presentStep();
            synchronized (counted) {
                if (before != null) {
                    before.engine()
                            .counters()
                            .forEach((name, count) -> counted.merge(name, count, Long::sum));
                }
                serving = stage;
            }
            if (before != null) {
                say(EngineEvent.Kind.PROTOCOL, "served by " + stage.generation());
                exchange.announce(stage.generation());
                changes.begun(stage.generation());
            }
        }

        @Override
        public void reopened(GenerationMachine.Closing closing, String reason) {
            say(EngineEvent.Kind.PROTOCOL, "keeps its engine: " + reason);
            changes.calledOff(closing, reason);
        }

        @Override
        public void look() {
            SwitchableEngine.this.look();
        }

        @Override
        public void tell(String what) {
            say(EngineEvent.Kind.PROTOCOL, what);
        }

        @Override
        public void failed(ConsensusError why) {
            LOG.error("node {} stops: {}", site.context().self(), why.message());
            failure = why;
            say(EngineEvent.Kind.FAILED, why.message());
            changes.close("the node stopped: " + why.message());
            lanes.background(succession::close);
        }
    }
}
