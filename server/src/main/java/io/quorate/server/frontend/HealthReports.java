package io.quorate.server.frontend;

import io.quorate.api.ConsensusEngine;
import io.quorate.kv.protocol.KvFrontEnd;
import io.quorate.kv.protocol.ServingState;
import io.quorate.kv.protocol.WriteObstacle;
import io.quorate.server.status.OpenPorts;
import io.quorate.server.status.ServingCheck;
import io.quorate.server.thread.Scheduler;
import io.quorate.server.writable.WriteCheck;
import jakarta.inject.Singleton;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Reports to the front ends whether this node serves clients, for the health checks of their
 * protocols.
 */
@Singleton
final class HealthReports {

    /**
     * The interval of polls. Polling is needed, because the engine emits no event when a leader
     * stops responding.
     */
    private static final long PERIOD_MILLIS = 500;

    private final ConsensusEngine engine;
    private final ServingCheck check;
    private final WriteCheck writes;
    private final OpenPorts ports;
    private final Scheduler scheduler;

    private boolean stopped;

    HealthReports(
            ConsensusEngine engine,
            ServingCheck check,
            WriteCheck writes,
            OpenPorts ports,
            Scheduler scheduler) {
        this.engine = engine;
        this.check = check;
        this.writes = writes;
        this.ports = ports;
        this.scheduler = scheduler;
    }

    void start() {
        engine.addListener(
                event -> {
                    switch (event.kind()) {
                        case STARTED, LEADER_CHANGED, MEMBERSHIP_CHANGED, FAILED, CLOSED ->
                                scheduler.after(0, this::update);
                        default -> {}
                    }
                });
        scheduler.every(PERIOD_MILLIS, this::update);
        writes.onChange(this::update);
    }

    ServingState state() {
        return check.state();
    }

    CompletableFuture<Optional<WriteObstacle>> writeObstacle(String protocol) {
        return writes.obstacle(protocol);
    }

    CompletableFuture<ServingState> settledState() {
        return check.settledState();
    }

    /** Reports permanently that the node is not serving. */
    synchronized void stop() {
        stopped = true;
        check.stop();
        ports.frontEnds().forEach(KvFrontEnd::tellNotServing);
    }

    private synchronized void update() {
        if (!stopped) {
            writes.poll();
            ServingState state = state();
            if (state == ServingState.ELECTING) {
                // Writes wait for an election, so the checks keep their answer until its outcome.
                return;
            }
            boolean serving = state.isServing();
            for (String protocol : ports.protocols()) {
                ports.frontEnd(protocol)
                        .orElseThrow()
                        .setServing(serving && writes.passes(protocol));
            }
        }
    }
}
