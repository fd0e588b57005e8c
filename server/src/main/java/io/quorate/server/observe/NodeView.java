package io.quorate.server.observe;

import io.quorate.admin.page.OperatorCommands;
import io.quorate.admin.page.ShownNode;
import io.quorate.admin.status.Readiness;
import io.quorate.admin.status.RecentHistory;
import io.quorate.api.ConsensusEngine;
import io.quorate.api.EngineStatus;
import io.quorate.api.NodeId;
import io.quorate.kv.KvDatabase;
import io.quorate.kv.KvStatistics;
import io.quorate.kv.protocol.FrontEndGauge;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.protocol.ServingState;
import io.quorate.kv.protocol.WriteObstacle;
import io.quorate.kv.v1.StatusReply;
import io.quorate.kv.v1.StatusRequest;
import io.quorate.server.clock.Clocks;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.digest.DivergenceMonitor;
import io.quorate.server.forward.PeerForwarding;
import io.quorate.server.group.KvGroup;
import io.quorate.server.meter.NodeHistory;
import io.quorate.server.status.OpenPorts;
import io.quorate.server.status.ServingCheck;
import io.quorate.server.status.StatusAssembler;
import io.quorate.server.thread.Scheduler;
import io.quorate.server.writable.WriteCheck;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** The data that a node shows over HTTP. Any thread may call it. */
public final class NodeView implements ShownNode {
    private final NodeConfig config;
    private final StatusAssembler status;
    private final OpenPorts ports;
    private final ConsensusEngine engine;
    private final KvDatabase database;
    private final Clocks clocks;
    private final DivergenceMonitor divergence;
    private final ServingCheck serving;
    private final WriteCheck writes;
    private final NodeHistory history;

    private final PeerForwarding peers;
    private final Scheduler scheduler;
    private volatile Supplier<Optional<String>> nodeProblem = Optional::empty;

    public NodeView(
            KvGroup group,
            StatusAssembler status,
            OpenPorts ports,
            DivergenceMonitor divergence,
            ServingCheck serving,
            WriteCheck writes,
            NodeHistory history) {
        this.peers = group.peerForwarding();
        this.config = group.node().config();
        this.scheduler = group.node().scheduler();
        this.status = status;
        this.ports = ports;
        this.engine = group.engine();
        this.database = group.clientDatabase();
        this.clocks = group.clocks();
        this.divergence = divergence;
        this.serving = serving;
        this.writes = writes;
        this.history = history;
    }

    @Override
    public void runAfter(Duration delay, Runnable task) {
        scheduler.after(delay.toMillis(), task);
    }

    /** Sets a further reason not to be ready, which is asked for once this replica is. */
    public void setNodeProblem(Supplier<Optional<String>> problem) {
        nodeProblem = problem;
    }

    @Override
    public StatusReply status() {
        return status.get().build();
    }

    @Override
    public RecentHistory history() {
        return history.recent();
    }

    @Override
    public String endpoint() {
        return ports.clientAddress();
    }

    @Override
    public CompletionStage<StatusReply> statusOf(int node, StatusRequest request) {
        return peers.call(NodeId.of(node), KvMethod.STATUS, request, POLL_TIMEOUT.toNanos());
    }

    @Override
    public OperatorCommands commands(List<StatusReply> replies, boolean isOperator) {
        return ServerCommands.of(this, config, replies, isOperator);
    }

    List<FrontEndGauge> frontEndGauges() {
        return ports.frontEnds().stream()
                .flatMap(frontEnd -> frontEnd.gauges().stream())
                .toList();
    }

    KvStatistics statistics() {
        return database.statistics();
    }

    /** How far the node's clock is ahead of the median; empty if too few clocks are known. */
    OptionalLong clockAheadMillis() {
        return clocks.aheadMillis();
    }

    /** The node's estimate of the cluster's time, as Unix time. */
    long clusterMillis() {
        return clocks.clusterMillis();
    }

    /** How far the group's time (the timestamps of commands) is ahead of Unix time; see {@link Clocks}. */
    long timeOffsetMillis() {
        return clocks.offsetMillis();
    }

    @Override
    public void awaitElection() {
        serving.settledState().join();
    }

    @Override
    public CompletionStage<Optional<String>> writeProblem() {
        return writes.obstacle().thenApply(found -> found.map(WriteObstacle::text));
    }

    @Override
    public CompletionStage<Optional<String>> readProblem() {
        // The read may have been on its way to a leader that was lost just then.
        return checkReads()
                .thenCompose(problem -> problem.isEmpty()
                        ? CompletableFuture.completedFuture(problem)
                        : serving.settledState().thenCompose(state -> checkReads()))
                .thenApply(problem -> problem.or(nodeProblem));
    }

    private CompletionStage<Optional<String>> checkReads() {
        if (divergence.divergence().isPresent()) {
            return CompletableFuture.completedFuture(Optional.of("has diverged"));
        }
        ServingState state = serving.state();
        // If the engine is not running, Readiness reports a more exact reason.
        return state.isServing() || engine.status().health() != EngineStatus.Health.RUNNING
                ? Readiness.problem(engine)
                : CompletableFuture.completedFuture(Optional.of(state.phrase()));
    }
}
