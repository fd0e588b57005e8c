package io.quorate.server.namespace;

import com.google.common.collect.Maps;
import io.quorate.admin.v1.ReplicaState;
import io.quorate.api.ConsensusEngine;
import io.quorate.api.ConsensusError;
import io.quorate.runtime.history.HistoryGate;
import io.quorate.runtime.node.NestedNode;
import io.quorate.runtime.placement.ReplicaMover;
import io.quorate.server.catalog.CatalogPlan;
import io.quorate.server.catalog.OpenNamespaces;
import io.quorate.server.catalog.ReplicaReports;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.lifecycle.NodeService;
import io.quorate.server.lifecycle.NodeWide;
import io.quorate.server.lifecycle.Replicated;
import io.quorate.server.peer.NodeInfoPart;
import io.quorate.server.peer.v1.NamespaceInfo;
import io.quorate.server.peer.v1.NodeInfo;
import io.quorate.server.thread.RecurringTask;
import io.quorate.server.thread.Scheduler;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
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
@NodeWide
final class NamespaceHost implements NodeService, NodeInfoPart {

    private static final Logger LOG = LoggerFactory.getLogger(NamespaceHost.class);

    private static final long BUSY_PERIOD_MILLIS = 50;
    private static final long IDLE_PERIOD_MILLIS = 1_000;
    private static final long RESTART_MILLIS = 5_000;
    private static final long NUMBER_SECONDS_MAX = 15;
    private static final long HANDOVER_SECONDS_MAX = 2;

    private record Running(NestedNode node, HostedReplicas replicas, ReplicaMover mover) {}

    private final ReplicaContainers containers;
    private final NodeConfig config;
    private final HistoryGate transport;
    private final OpenNamespaces open;
    private final CatalogPlan plan;
    private final Scheduler scheduler;
    private final RecurringTask task;
    private volatile @Nullable Running running;

    /** Why the nested node does not run, although it should. */
    private volatile Optional<String> problem = Optional.empty();

    private volatile boolean hasFolder;

    /** Guarded by this. */
    private boolean isStopped;

    NamespaceHost(
            ReplicaContainers containers,
            HistoryGate transport,
            ConsensusEngine cluster,
            OpenNamespaces open,
            ReplicaReports reports) {
        this.containers = containers;
        this.config = containers.config();
        this.transport = transport;
        this.open = open;
        this.plan = new CatalogPlan(containers.catalog(), () -> cluster.status().membership());
        this.scheduler = containers.scheduler();
        this.task = new RecurringTask(scheduler, RESTART_MILLIS, this::step);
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
        containers.catalog().onChange(() -> task.runWithin(0));
        task.runWithin(0);
    }

    private CompletionStage<Long> step() {
        Running now = running;
        if (now == null) {
            return hasFolder || plan.known().stream().anyMatch(each -> each.involves(config.self()))
                    ? CompletableFuture.supplyAsync(this::startNode, scheduler::blocking)
                    : RecurringTask.againAfter(RecurringTask.IDLE);
        }
        Optional<ConsensusError> failure = now.node().failure();
        if (failure.isPresent()) {
            problem = failure.map(ConsensusError::message);
            return CompletableFuture.runAsync(this::stopNode, scheduler::blocking)
                    .thenApply(stopped -> RESTART_MILLIS);
        }
        return RecurringTask.againAfter(
                now.mover().poll() ? BUSY_PERIOD_MILLIS : IDLE_PERIOD_MILLIS);
    }

    /** Returns the delay until the next step. */
    private synchronized long startNode() {
        if (isStopped) {
            return RecurringTask.IDLE;
        }
        NestedNode node = null;
        try {
            node = NestedNode.start(NestedPlan.of(config, transport), this::numberLog);
            HostedReplicas replicas = new HostedReplicas(node, containers, open);
            running =
                    new Running(
                            node,
                            replicas,
                            new ReplicaMover(node, plan, replicas, scheduler::nanoTime));
            problem = Optional.empty();
            return 0;
        } catch (IOException | RuntimeException e) {
            if (node != null) {
                node.close();
            }
            Optional<String> why = Optional.of(String.valueOf(e.getMessage()));
            if (!why.equals(problem)) {
                LOG.error("node {} cannot run its namespaces: {}", config.self(), why.get());
            }
            problem = why;
            return RESTART_MILLIS;
        }
    }

    private long numberLog() {
        return plan.numberLog(config.self())
                .toCompletableFuture()
                .orTimeout(NUMBER_SECONDS_MAX, TimeUnit.SECONDS)
                .join();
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

    private static ReplicaState state(Running now, int group) {
        return now.replicas()
                .replica(group)
                .map(OpenReplica::state)
                .orElseGet(ReplicaState::newBuilder)
                .setProblem(
                        now.replicas()
                                .failure(group)
                                .map(ConsensusError::message)
                                .or(() -> now.mover().problem(group))
                                .orElse(""))
                .build();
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
    public synchronized void stop() {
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
