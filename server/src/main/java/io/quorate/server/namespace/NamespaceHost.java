package io.quorate.server.namespace;

import com.google.common.collect.Maps;
import com.google.protobuf.ByteString;
import io.quorate.admin.v1.Namespace;
import io.quorate.admin.v1.ReplicaState;
import io.quorate.api.ConsensusEngine;
import io.quorate.api.ConsensusError;
import io.quorate.runtime.history.HistoryGate;
import io.quorate.runtime.node.NestedNode;
import io.quorate.runtime.peer.PeerCalls;
import io.quorate.runtime.placement.Assignment;
import io.quorate.runtime.placement.LocalReplicas.Holding;
import io.quorate.runtime.placement.ReplicaMover;
import io.quorate.server.catalog.CatalogPlan;
import io.quorate.server.catalog.ReplicaReports;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.lifecycle.NodeService;
import io.quorate.server.lifecycle.Replicated;
import io.quorate.server.peer.NodeInfoPart;
import io.quorate.server.peer.v1.NamespaceInfo;
import io.quorate.server.peer.v1.NodeInfo;
import io.quorate.server.placement.BackupUploads;
import io.quorate.server.repair.ScrubPace;
import io.quorate.server.replica.OpenNamespaces;
import io.quorate.server.thread.RecurringTask;
import io.quorate.server.thread.Scheduler;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.nio.file.Files;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs this node's replicas of further namespaces, on a {@link NestedNode} that a {@link
 * ReplicaMover} keeps in line with the catalog. It starts nothing until the catalog first gives
 * this node a replica.
 */
@Singleton
@Replicated
final class NamespaceHost implements NodeService, NodeInfoPart, BackupUploads.Founder {

    private static final Logger LOG = LoggerFactory.getLogger(NamespaceHost.class);

    private static final long BUSY_PERIOD_MILLIS = 50;
    private static final long IDLE_PERIOD_MILLIS = 1_000;
    private static final long RESTART_MILLIS = 5_000;
    private static final long RESTART_MILLIS_MAX = 60_000;

    /** A start that takes longer is taken for a repair. */
    private static final long START_MILLIS_MAX = 10_000;

    private static final long NUMBER_SECONDS_MAX = 15;
    private static final long HANDOVER_SECONDS_MAX = 2;

    private record Running(NestedNode node, HostedReplicas replicas, ReplicaMover mover) {}

    private final ReplicaOpener opener;
    private final NodeConfig config;
    private final HistoryGate transport;
    private final OpenNamespaces open;

    private final CatalogPlan plan;
    private final Scheduler scheduler;
    private final RecurringTask task;
    private final RecurringTask scrub;
    private final ScrubPace pace;

    /**
     * The thread that starts the nested node, which a repair may hold up for ever. Guarded by
     * itself.
     */
    private final Set<Thread> starting = new HashSet<>();

    private volatile @Nullable Running running;

    /** Why the nested node does not run, although it should. */
    private volatile Optional<String> problem = Optional.empty();

    private volatile boolean hasFolder;

    private volatile boolean isStopped;

    /** Whether peers remember more of the log than it has. Such a log is never opened again. */
    private volatile boolean isRolledBack;

    private volatile long restartMillis = RESTART_MILLIS;
    private volatile long startedNanos;
    private volatile long restartNanos;

    NamespaceHost(
            ReplicaOpener opener,
            HistoryGate transport,
            ConsensusEngine cluster,
            OpenNamespaces open,
            ReplicaReports reports) {
        this.opener = opener;
        this.config = opener.config();
        this.transport = transport;
        this.open = open;

        this.plan = new CatalogPlan(opener.catalog(), () -> cluster.status().membership());
        this.scheduler = opener.scheduler();
        this.task = new RecurringTask(scheduler, RESTART_MILLIS, this::step);
        this.restartNanos = scheduler.nanoTime();
        this.pace = ScrubPace.of(config);
        this.scrub = new RecurringTask(scheduler, ScrubPace.PAUSE_MILLIS_MIN, this::scrubNext);
        reports.setOwn(this::states);
    }

    /** Namespaces use the node's front ends, so they start after those, and stop before them. */
    @Override
    public Phase phase() {
        return Phase.NAMESPACES;
    }

    @Override
    public void start() {
        hasFolder = Files.isDirectory(config.dataDirectory().resolve(NodeConfig.NAMESPACES_FOLDER));
        opener.catalog().onChange(() -> task.runWithin(0));
        task.runWithin(0);
    }

    private CompletionStage<Long> step() {
        Running now = running;
        if (now == null) {
            long pauseMillis = TimeUnit.NANOSECONDS.toMillis(restartNanos - scheduler.nanoTime());
            if (pauseMillis > 0) {
                return RecurringTask.againAfter(pauseMillis);
            }
            return hasFolder || plan.known().stream().anyMatch(each -> each.involves(config.self()))
                    ? CompletableFuture.supplyAsync(this::startNode, scheduler::blocking)
                    : RecurringTask.againAfter(RecurringTask.IDLE);
        }
        Optional<ConsensusError> failure = now.node().failure();
        if (failure.isPresent()) {
            isRolledBack = failure.get() instanceof ConsensusError.Amnesia;
            setProblem(failure.get());
            if (TimeUnit.NANOSECONDS.toMillis(scheduler.nanoTime() - startedNanos)
                    > RESTART_MILLIS_MAX) {
                restartMillis = RESTART_MILLIS;
            }
            return CompletableFuture.runAsync(this::stopNode, scheduler::blocking)
                    .thenApply(stopped -> pauseBeforeRestart());
        }
        return RecurringTask.againAfter(
                now.mover().poll() ? BUSY_PERIOD_MILLIS : IDLE_PERIOD_MILLIS);
    }

    /** Returns the delay until the next step. */
    private synchronized long startNode() {
        if (isRolledBack && Files.exists(ReplicaFolder.logOf(config))) {
            return RESTART_MILLIS;
        }
        isRolledBack = false;
        NestedNode node = null;
        try {
            node = startUnlessStopped();
            HostedReplicas replicas = new HostedReplicas(node, opener, open);
            running =
                    new Running(
                            node,
                            replicas,
                            new ReplicaMover(node, plan, replicas, scheduler::nanoTime));
            problem = Optional.empty();
            startedNanos = scheduler.nanoTime();
            scrub.runWithin(pace.isOn() ? ScrubPace.PAUSE_MILLIS_MIN : RecurringTask.IDLE);
            return 0;
        } catch (IOException | RuntimeException e) {
            if (node != null) {
                node.close();
            }
            if (isStopped) {
                return RecurringTask.IDLE;
            }
            setProblem(PeerCalls.errorOf(e));
            return pauseBeforeRestart();
        }
    }

    private NestedNode startUnlessStopped() {
        synchronized (starting) {
            if (isStopped) {
                throw new ConsensusError.Closed().asException();
            }
            starting.add(Thread.currentThread());
        }
        AtomicBoolean hasEnded = new AtomicBoolean();
        scheduler.after(
                START_MILLIS_MAX,
                () -> {
                    if (!hasEnded.get() && running == null && problem.isEmpty()) {
                        problem =
                                Optional.of(
                                        "the log of its namespaces is still being opened or repaired; the node's log says what it waits for");
                    }
                });
        try {
            return NestedNode.start(NestedPlan.of(config, transport), this::numberLog);
        } finally {
            hasEnded.set(true);
            synchronized (starting) {
                starting.clear();
                Thread.interrupted();
            }
        }
    }

    private long pauseBeforeRestart() {
        long millis = restartMillis;
        restartMillis = Math.min(RESTART_MILLIS_MAX, 2 * millis);
        restartNanos = scheduler.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
        return millis;
    }

    private void setProblem(ConsensusError why) {
        String wayOut =
                "move "
                        + ReplicaFolder.logOf(config)
                        + " away; each replica is then rebuilt from the others of its namespace";
        String text = why.message();
        if (why instanceof ConsensusError.Amnesia amnesia) {
            text =
                    "node %s remembers more of the log of its namespaces than it has, as after a rollback; %s"
                            .formatted(amnesia.peer(), wayOut);
        } else if (why instanceof ConsensusError.Corrupt) {
            text += "; if the node does not repair that, stop it, and " + wayOut;
        }
        if (!problem.equals(Optional.of(text))) {
            LOG.error("node {} cannot run its namespaces: {}", config.self(), text);
        }
        problem = Optional.of(text);
    }

    private long numberLog() {
        try {
            return plan.numberLog(config.self())
                    .toCompletableFuture()
                    .get(NUMBER_SECONDS_MAX, TimeUnit.SECONDS);
        } catch (InterruptedException | ExecutionException | TimeoutException e) {
            throw new IllegalArgumentException(
                    "it begins a log for namespaces only while default has a quorum", e);
        }
    }

    private CompletionStage<Long> scrubNext() {
        Running now = running;
        long begun = scheduler.nanoTime();
        return now == null
                ? RecurringTask.againAfter(RecurringTask.IDLE)
                : now.replicas()
                        .scrubNext()
                        .thenApply(done -> pace.pauseMillis(scheduler.nanoTime() - begun));
    }

    @Override
    public long append(Namespace namespace, long offset, ByteString data) throws IOException {
        Running now = running;
        return now == null ? 0 : now.replicas().uploads().append(namespace, offset, data);
    }

    Optional<NestedNode> node() {
        return Optional.ofNullable(running).map(Running::node);
    }

    private synchronized void stopNode() {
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
        Set<Integer> groups = new TreeSet<>(now == null ? Set.of() : now.replicas().groups());
        plan.known().stream()
                .filter(each -> each.involves(config.self()))
                .forEach(each -> groups.add(each.group()));
        return Maps.toMap(
                groups,
                group ->
                        now == null
                                ? ReplicaState.newBuilder().setProblem(problem.orElse("")).build()
                                : state(now, group));
    }

    private ReplicaState state(Running now, int group) {
        return now.replicas()
                .replica(group)
                .map(OpenReplica::state)
                .orElseGet(ReplicaState::newBuilder)
                .setProblem(problem(now, group).orElse(""))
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
        boolean needsOthers =
                (holding == Holding.NOTHING || holding == Holding.REMAINS)
                        && ofStep.isPresent()
                        && (planned.get().phase() == Assignment.Phase.MOVING
                                || planned.get().phase() == Assignment.Phase.SETTLED);
        return now.replicas()
                .problem(group)
                .or(() -> ofStep)
                .map(
                        text ->
                                needsOthers
                                        ? text
                                                + "; the node has no usable replica, and gets one only from a quorum of the others. If that is lost for good, salvage or restore the namespace"
                                        : text);
    }

    @Override
    public void addTo(NodeInfo.Builder info) {
        Optional<HostedReplicas> replicas = Optional.ofNullable(running).map(Running::replicas);
        states().forEach(
                        (group, state) -> {
                            NamespaceInfo.Builder namespace =
                                    NamespaceInfo.newBuilder().setState(state);
                            replicas.flatMap(all -> all.replica(group))
                                    .ifPresent(replica -> namespace.setGroup(replica.info()));
                            info.putNamespaces(group, namespace.build());
                        });
    }

    @Override
    public void stop() {
        synchronized (starting) {
            isStopped = true;
            starting.forEach(Thread::interrupt);
        }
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
