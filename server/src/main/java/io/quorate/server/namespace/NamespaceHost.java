package io.quorate.server.namespace;

import com.google.common.collect.Maps;
import com.google.protobuf.ByteString;
import io.quorate.admin.v1.Namespace;
import io.quorate.admin.v1.NamespaceLog;
import io.quorate.admin.v1.ReplicaState;
import io.quorate.api.ConsensusEngine;
import io.quorate.api.ConsensusError;
import io.quorate.kv.v1.StatusReply;
import io.quorate.runtime.node.NestedNode;
import io.quorate.server.catalog.CatalogPlan;
import io.quorate.server.catalog.ReplicaReports;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.lifecycle.NodeService;
import io.quorate.server.lifecycle.Replicated;
import io.quorate.server.peer.NodeInfoPart;
import io.quorate.server.peer.v1.NamespaceInfo;
import io.quorate.server.peer.v1.NodeInfo;
import io.quorate.server.placement.BackupUploads;
import io.quorate.server.placement.moves.Assignment;
import io.quorate.server.placement.moves.LocalReplicas;
import io.quorate.server.placement.moves.LocalReplicas.Holding;
import io.quorate.server.placement.moves.ReplicaMover;
import io.quorate.server.repair.ScrubPace;
import io.quorate.server.replica.OpenNamespaces;
import io.quorate.server.status.ConcernKind;
import io.quorate.server.status.StatusPart;
import io.quorate.server.thread.RecurringTask;
import io.quorate.server.thread.Scheduler;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs this node's replicas of further namespaces, on a {@link NestedNode} that a {@link ReplicaMover} keeps in line
 * with the catalog. {@link SharedLog} says when that node is needed, and when replicas may run.
 */
@Singleton
@Replicated
final class NamespaceHost implements NodeService, NodeInfoPart, StatusPart, BackupUploads.Founder {

    private static final Logger LOG = LoggerFactory.getLogger(NamespaceHost.class);

    private static final long BUSY_PERIOD_MILLIS = 50;
    private static final long IDLE_PERIOD_MILLIS = 1_000;
    private static final long RESTART_MILLIS = 5_000;
    private static final long RESTART_MILLIS_MAX = 60_000;

    /** A start that takes longer is reported as a problem. */
    private static final long START_MILLIS_MAX = 10_000;

    /** How often the log's progress is recorded in the node's identity. */
    private static final long RECORD_MILLIS = 5_000;

    private static final NamespaceLog SOUND = NamespaceLog.getDefaultInstance();

    private static final long HANDOVER_SECONDS_MAX = 2;

    private record Running(NestedNode node, HostedReplicas replicas, ReplicaMover mover, LogStall stall) {}

    private final ReplicaOpener opener;
    private final NodeConfig config;
    private final SharedLog log;
    private final ReplicaReports reports;
    private final OpenNamespaces open;

    private final CatalogPlan plan;
    private final Scheduler scheduler;
    private final RecurringTask task;
    private final RecurringTask scrub;
    private final RecurringTask recording;
    private final ScrubPace pace;

    private volatile @Nullable Running running;

    /** Whether replicas may run on the open log. */
    private volatile boolean isConfirmed;

    private volatile boolean isStopped;

    private volatile long restartMillis = RESTART_MILLIS;

    private volatile long startedNanos;

    private volatile long restartNanos;

    /** How many steps the present start has waited. Guarded by this. */
    private long waits;

    /**
     * Whether the present log is a replacement that has not run yet. If it fails too, the disk may be broken. Guarded
     * by this.
     */
    private boolean hasGivenUp;

    private UnaryOperator<LocalReplicas> observer = UnaryOperator.identity();

    NamespaceHost(
            ReplicaOpener opener, SharedLog log, ConsensusEngine cluster, OpenNamespaces open, ReplicaReports reports) {
        this.opener = opener;
        this.config = opener.config();
        this.log = log;
        this.reports = reports;
        this.open = open;

        this.plan = new CatalogPlan(opener.catalog(), () -> cluster.status().membership());
        this.scheduler = opener.scheduler();
        this.task = new RecurringTask(scheduler, RESTART_MILLIS, this::step);
        this.restartNanos = scheduler.nanoTime();
        this.pace = ScrubPace.of(config);
        this.scrub = new RecurringTask(scheduler, ScrubPace.PAUSE_MILLIS_MIN, this::scrubNext);
        this.recording = new RecurringTask(scheduler, RECORD_MILLIS, () -> blocking(this::recordLog));
        reports.setOwn(this::states);
    }

    /** Namespaces use the node's front ends, so they start after those, and stop before them. */
    @Override
    public Phase phase() {
        return Phase.NAMESPACES;
    }

    @Override
    public void start() {
        opener.catalog().onChange(() -> task.runWithin(0));
        task.runWithin(0);
    }

    private CompletionStage<Long> blocking(Supplier<Long> work) {
        return CompletableFuture.supplyAsync(work, scheduler::blocking);
    }

    private CompletionStage<Long> step() {
        Running now = running;
        if (now == null) {
            return blocking(this::startNode);
        }
        Optional<ConsensusError> failure = now.node().failure();
        if (failure.isPresent()) {
            if (millisSince(startedNanos) > RESTART_MILLIS_MAX) {
                restartMillis = RESTART_MILLIS;
            }
            if (failure.get() instanceof ConsensusError.Corrupt && millisSince(startedNanos) > RESTART_MILLIS) {
                // The start confines the damage, and the intact replicas should not wait for that.
                return blocking(() -> {
                    stopNode();
                    return 0L;
                });
            }
            return blocking(() -> restartAfter(failure.get().asException()));
        }
        now.node().setWitnesses(plan.nodes());
        now.stall().look(now.node().logMark().writes(), now.node().awaitsSync());
        if (!isConfirmed) {
            return blocking(() -> confirm(now.node()));
        }
        return RecurringTask.againAfter(now.mover().poll() ? BUSY_PERIOD_MILLIS : IDLE_PERIOD_MILLIS);
    }

    private long millisSince(long nanos) {
        return TimeUnit.NANOSECONDS.toMillis(scheduler.nanoTime() - nanos);
    }

    /** Returns the delay until the next step. */
    private synchronized long startNode() {
        try {
            if (isStopped || !log.isNeeded()) {
                return RecurringTask.IDLE;
            }
            if (reports.ownLog().getLost() && !hasGivenUp && log.mayGiveUp()) {
                if (!log.giveUp()) {
                    return BUSY_PERIOD_MILLIS;
                }
                hasGivenUp = true;
                report(SOUND);
                restartNanos = scheduler.nanoTime();
            }
            if (millisSince(restartNanos) < 0) {
                return -millisSince(restartNanos);
            }
            Optional<NestedNode> node = openLog();
            if (node.isEmpty()) {
                return awaitStart(SharedLog.problem("it begins a log for namespaces only while default has a quorum"));
            }
            host(node.get());
            return 0;
        } catch (IOException | RuntimeException e) {
            return isStopped ? RecurringTask.IDLE : restartAfter(e);
        }
    }

    private Optional<NestedNode> openLog() throws IOException {
        AtomicBoolean hasEnded = new AtomicBoolean();
        scheduler.after(START_MILLIS_MAX, () -> {
            if (!hasEnded.get()) {
                report(SharedLog.problem("the log of its namespaces is still being opened or repaired"));
            }
        });
        try {
            return log.open();
        } finally {
            hasEnded.set(true);
        }
    }

    private void host(NestedNode node) throws IOException {
        try {
            HostedReplicas replicas = new HostedReplicas(node, opener, open);
            running = new Running(
                    node,
                    replicas,
                    new ReplicaMover(node, plan, observer.apply(replicas), scheduler::nanoTime),
                    new LogStall(config.self(), scheduler::nanoTime));
            startedNanos = scheduler.nanoTime();
        } catch (IOException | RuntimeException e) {
            node.close();
            throw e;
        }
    }

    private synchronized long confirm(NestedNode node) {
        if (isStopped || !log.mayRun(node)) {
            return awaitStart(log.awaitingPeer());
        }
        isConfirmed = true;
        hasGivenUp = false;
        recording.runWithin(recordLog());
        report(SOUND);
        scrub.runWithin(pace.isOn() ? ScrubPace.PAUSE_MILLIS_MIN : RecurringTask.IDLE);
        return 0;
    }

    private long awaitStart(NamespaceLog why) {
        if (++waits * BUSY_PERIOD_MILLIS > START_MILLIS_MAX) {
            report(why);
        }
        return BUSY_PERIOD_MILLIS;
    }

    /** A full disk must not stop the replicas, whose deletions may free it. */
    private synchronized long recordLog() {
        Running now = running;
        if (now == null || !isConfirmed || now.node().failure().isPresent()) {
            return RecurringTask.IDLE;
        }
        try {
            log.record(now.node());
        } catch (IOException e) {
            LOG.debug("node {} cannot record the progress of its log", config.self(), e);
        }
        return RECORD_MILLIS;
    }

    private synchronized long restartAfter(Throwable failure) {
        report(log.problemOf(failure));
        stopNode();
        long millis = restartMillis;
        restartMillis = Math.min(RESTART_MILLIS_MAX, 2 * millis);
        restartNanos = scheduler.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
        return 0;
    }

    private void report(NamespaceLog state) {
        if (!state.equals(SOUND) && !state.equals(reports.ownLog())) {
            LOG.error("node {} cannot run its namespaces: {}", config.self(), state.getProblem());
        }
        reports.setOwnLog(state);
    }

    @Override
    public void addTo(StatusReply.Builder status) {
        Optional.ofNullable(running).ifPresent(now -> now.stall().addTo(status));
        NamespaceLog state = reports.ownLog();
        if (!state.equals(SOUND)) {
            StatusPart.concern(
                    status,
                    ConcernKind.NAMESPACES,
                    "node " + config.self() + " runs no further namespace",
                    state.getProblem(),
                    "");
        }
    }

    private CompletionStage<Long> scrubNext() {
        Running now = running;
        long begun = scheduler.nanoTime();
        return now == null
                ? RecurringTask.againAfter(RecurringTask.IDLE)
                : now.replicas().scrubNext().thenApply(done -> pace.pauseMillis(scheduler.nanoTime() - begun));
    }

    @Override
    public long append(Namespace namespace, long offset, ByteString data) throws IOException {
        Running now = running;
        return now == null || !isConfirmed ? 0 : now.replicas().uploads().append(namespace, offset, data);
    }

    /** Lets the simulator see what the mover does. Call it before the start. */
    void observe(UnaryOperator<LocalReplicas> wrapper) {
        observer = wrapper;
    }

    Optional<OpenReplica> replica(int group) {
        return Optional.ofNullable(running).flatMap(now -> now.replicas().replica(group));
    }

    Optional<NestedNode> node() {
        return Optional.ofNullable(running).map(Running::node);
    }

    private synchronized void stopNode() {
        recordLog();
        isConfirmed = false;
        waits = 0;
        Running now = running;
        running = null;
        if (now != null) {
            now.replicas().close();
            now.node().close();
        }
    }

    /** The replicas that this node has, or should have. */
    private Map<Integer, ReplicaState> states() {
        Running now = running;
        Set<Integer> groups =
                new TreeSet<>(now == null ? Set.of() : now.replicas().groups());
        plan.known().stream().filter(each -> each.involves(config.self())).forEach(each -> groups.add(each.group()));
        return Maps.toMap(
                groups,
                group -> now == null || !isConfirmed
                        ? ReplicaState.newBuilder()
                                .setProblem(reports.ownLog().getProblem())
                                .build()
                        : state(now, group));
    }

    private ReplicaState state(Running now, int group) {
        return now.replicas()
                .replica(group)
                .map(replica -> replica.state().putAllLackingNodes(replica.lacking(plan.nodes())))
                .orElseGet(ReplicaState::newBuilder)
                .setProblem(problem(now, group).orElse(""))
                .setUnsupported(now.replicas().isUnsupported(group))
                .build();
    }

    private Optional<String> problem(Running now, int group) {
        Optional<Assignment> planned =
                plan.known().stream().filter(each -> each.group() == group).findFirst();
        if (planned.isEmpty()) {
            return Optional.of(
                    ReplicaFolder.of(config, group).path()
                            + " belongs to a namespace that the catalog does not have; 'quorate cluster salvage --namespace' saves its data");
        }
        Holding holding = now.replicas().holding(group);
        Optional<String> ofStep = now.mover().problem(group);
        boolean needsOthers = (holding == Holding.NOTHING || holding == Holding.REMAINS)
                && ofStep.isPresent()
                && (planned.get().phase() == Assignment.Phase.MOVING
                        || planned.get().phase() == Assignment.Phase.SETTLED);
        return now.replicas()
                .problem(group)
                .or(() -> ofStep)
                .map(text -> needsOthers
                        ? text
                                + "; the node has no usable replica, and gets one only from a quorum of the others. If that is lost for good, salvage or restore the namespace"
                        : text);
    }

    @Override
    public void addTo(NodeInfo.Builder info) {
        Optional<HostedReplicas> replicas = Optional.ofNullable(running).map(Running::replicas);
        states().forEach((group, state) -> {
            NamespaceInfo.Builder namespace = NamespaceInfo.newBuilder().setState(state);
            replicas.flatMap(all -> all.replica(group)).ifPresent(replica -> namespace.setGroup(replica.info()));
            info.putNamespaces(group, namespace.build());
        });
    }

    @Override
    public void stop() {
        isStopped = true;
        Running now = running;
        if (now != null) {
            now.node()
                    .handOver()
                    .toCompletableFuture()
                    .completeOnTimeout(null, HANDOVER_SECONDS_MAX, TimeUnit.SECONDS)
                    .join();
        }
        stopNode();
    }
}
