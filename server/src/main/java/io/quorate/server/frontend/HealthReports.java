package io.quorate.server.frontend;

import io.quorate.api.ConsensusEngine;
import io.quorate.kv.protocol.KvFrontEnd;
import io.quorate.kv.protocol.ServingState;
import io.quorate.server.status.OpenPorts;
import io.quorate.server.status.ServingCheck;
import io.quorate.server.thread.Scheduler;
import jakarta.inject.Singleton;
import java.util.IdentityHashMap;
import java.util.Map;

/**
 * Tells the front ends whether this node serves clients, for the health checks of their protocols.
 */
@Singleton
final class HealthReports {

    /** No event tells that a leader has fallen silent. */
    private static final long PERIOD_MILLIS = 500;

    private final ConsensusEngine engine;
    private final ServingCheck check;
    private final OpenPorts ports;
    private final Scheduler scheduler;

    /** What each front end was told last. */
    private final Map<KvFrontEnd, Boolean> told = new IdentityHashMap<>();

    HealthReports(
            ConsensusEngine engine, ServingCheck check, OpenPorts ports, Scheduler scheduler) {
        this.engine = engine;
        this.check = check;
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
    }

    ServingState state() {
        return check.state();
    }

    /** Reports that the node does not serve, for good. */
    void stop() {
        check.stop();
        update();
    }

    private synchronized void update() {
        Boolean serves = state().isServing();
        for (KvFrontEnd frontEnd : ports.frontEnds()) {
            if (serves.equals(told.put(frontEnd, serves))) {
                continue;
            }
            if (serves) {
                frontEnd.tellServing();
            } else {
                frontEnd.tellNotServing();
            }
        }
    }
}
