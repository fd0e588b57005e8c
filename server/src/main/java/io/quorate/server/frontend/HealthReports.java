package io.quorate.server.frontend;

import io.quorate.api.ConsensusEngine;
import io.quorate.kv.protocol.KvFrontEnd;
import io.quorate.kv.protocol.ServingState;
import io.quorate.kv.protocol.WriteObstacle;
import io.quorate.server.status.OpenPorts;
import io.quorate.server.status.ServingCheck;
import io.quorate.server.thread.Scheduler;
import io.quorate.server.writable.WriteCheck;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Reports to the front ends whether this node serves clients, for the health checks of their protocols. */
public final class HealthReports {

    /** The interval of polls. Polling is needed, because the engine emits no event when a leader stops responding. */
    private static final long PERIOD_MILLIS = 500;

    /** How long a further namespace keeps up its dry runs after a health check. */
    private static final long ASKED_NANOS = TimeUnit.SECONDS.toNanos(15);

    private final ConsensusEngine engine;
    private final ServingCheck check;
    private final WriteCheck writes;
    private final OpenPorts ports;
    private final Scheduler scheduler;

    /** A further namespace has no timer, and makes dry runs only while it needs their verdicts. */
    private final boolean isNodeWide;

    private volatile long askedNanos;
    private volatile Runnable onUpdate = () -> {};
    private boolean stopped;

    public HealthReports(
            ConsensusEngine engine,
            ServingCheck check,
            WriteCheck writes,
            OpenPorts ports,
            Scheduler scheduler,
            boolean isNodeWide) {
        this.engine = engine;
        this.isNodeWide = isNodeWide;
        this.check = check;
        this.writes = writes;
        this.ports = ports;
        this.scheduler = scheduler;
        this.askedNanos = scheduler.nanoTime() - ASKED_NANOS;
    }

    void start() {
        engine.addListener(event -> {
            switch (event.kind()) {
                case STARTED, LEADER_CHANGED, MEMBERSHIP_CHANGED, FAILED, CLOSED -> scheduler.after(0, this::update);
                default -> {}
            }
        });
        if (isNodeWide) {
            scheduler.every(PERIOD_MILLIS, this::update);
        }
        writes.onChange(this::update);
    }

    /** Sets an action that runs on the scheduler: now, and with each update. */
    void onUpdate(Runnable action) {
        onUpdate = action;
        scheduler.after(0, this::update);
    }

    public ServingState state() {
        return check.state();
    }

    CompletableFuture<Optional<WriteObstacle>> writeObstacle(String protocol) {
        if (!isNodeWide) {
            askedNanos = scheduler.nanoTime();
        }
        return writes.obstacle(protocol);
    }

    CompletableFuture<ServingState> settledState() {
        return check.settledState();
    }

    /** Reports permanently that the node is not serving. */
    public synchronized void stop() {
        stopped = true;
        check.stop();
        ports.frontEnds().forEach(KvFrontEnd::tellNotServing);
    }

    private boolean needsDryRuns() {
        return isNodeWide
                || scheduler.nanoTime() - askedNanos < ASKED_NANOS
                || !ports.protocols().stream().allMatch(writes::passes);
    }

    /** For the scheduler's thread only. */
    synchronized void update() {
        onUpdate.run();
        if (!stopped) {
            if (needsDryRuns()) {
                writes.poll();
            }
            ServingState state = state();
            if (state == ServingState.ELECTING) {
                // Writes wait for an election, so the checks keep their answer until its outcome.
                return;
            }
            boolean serving = state.isServing();
            for (String protocol : ports.protocols()) {
                ports.frontEnd(protocol).orElseThrow().setServing(serving && writes.passes(protocol));
            }
        }
    }
}
