package io.quorate.server.observe;

import io.quorate.api.ConsensusEngine;
import io.quorate.api.EngineStatus;
import io.quorate.kv.KvDatabase;
import io.quorate.kv.KvStatistics;
import io.quorate.kv.protocol.FrontEndGauge;
import io.quorate.kv.protocol.ServingState;
import io.quorate.kv.protocol.WriteObstacle;
import io.quorate.kv.v1.StatusReply;
import io.quorate.server.clock.Clocks;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.digest.DivergenceMonitor;
import io.quorate.server.status.NodeStatus;
import io.quorate.server.status.OpenPorts;
import io.quorate.server.status.Readiness;
import io.quorate.server.status.ServingCheck;
import io.quorate.server.writable.WriteCheck;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The data that a node shows over HTTP. Any thread may call it. */
@Singleton
final class NodeView {
    private final NodeConfig config;
    private final NodeStatus status;
    private final OpenPorts ports;
    private final ConsensusEngine engine;
    private final KvDatabase database;
    private final Clocks clocks;
    private final DivergenceMonitor divergence;
    private final ServingCheck serving;
    private final WriteCheck writes;

    NodeView(
            NodeConfig config,
            NodeStatus status,
            OpenPorts ports,
            ConsensusEngine engine,
            KvDatabase database,
            Clocks clocks,
            DivergenceMonitor divergence,
            ServingCheck serving,
            WriteCheck writes) {
        this.config = config;
        this.status = status;
        this.ports = ports;
        this.engine = engine;
        this.database = database;
        this.clocks = clocks;
        this.divergence = divergence;
        this.serving = serving;
        this.writes = writes;
    }

    StatusReply status() {
        return status.get().build();
    }

    /** The address at which the node serves clients, {@code host:port}. */
    String clientAddress() {
        return ports.clientAddress();
    }

    List<FrontEndGauge> frontEndGauges() {
        return ports.frontEnds().stream().flatMap(frontEnd -> frontEnd.gauges().stream()).toList();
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

    /**
     * How far the group's time (the timestamps of commands) is ahead of Unix time; see {@link
     * Clocks}.
     */
    long timeOffsetMillis() {
        return clocks.offsetMillis();
    }

    /** The node's settings, by key. */
    Map<String, String> config() {
        return config.values();
    }

    /** Waits for the outcome of an election that is in progress, for a few seconds at most. */
    void awaitElection() {
        serving.settledState().join();
    }

    /** What stops writes at a node that is ready otherwise. It completes within a few seconds. */
    CompletableFuture<Optional<WriteObstacle>> writeObstacle() {
        return writes.obstacle();
    }

    /**
     * The reason why the node is not ready for reads; empty if it is ready. Never completes
     * exceptionally, and may not complete while the node is catching up.
     */
    CompletionStage<Optional<String>> notReady() {
        // The read may have been on its way to a leader that was lost just then.
        return readProblem()
                .thenCompose(
                        problem ->
                                problem.isEmpty()
                                        ? CompletableFuture.completedFuture(problem)
                                        : serving.settledState()
                                                .thenCompose(state -> readProblem()));
    }

    private CompletionStage<Optional<String>> readProblem() {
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
