package io.quorate.server.replica;

import io.quorate.api.ConsensusEngine;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.EngineContext;
import io.quorate.api.Transport;
import io.quorate.kv.protocol.KvFrontEnd;
import io.quorate.runtime.digest.DivergenceMark;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.digest.DivergenceMonitor;
import io.quorate.server.frontend.HealthReports;
import io.quorate.server.group.Consensus;
import io.quorate.server.group.KvGroup;
import io.quorate.server.group.LeadershipHandover;
import io.quorate.server.kv.Watches;
import io.quorate.server.lifecycle.StopSignal;
import io.quorate.server.status.OpenPorts;
import java.io.IOException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes a running replica out of service before it is closed: after a failure, a divergence, a normal stop or a kill.
 */
public final class Shutdown {
    private static final Logger LOG = LoggerFactory.getLogger(Shutdown.class);

    private final NodeConfig config;
    private final ConsensusEngine engine;
    private final Consensus consensus;
    private final Transport transport;
    private final HealthReports health;
    private final OpenPorts ports;
    private final Watches watches;
    private final StopSignal signal;
    private volatile boolean killed;

    Shutdown(
            KvGroup group,
            Consensus consensus,
            HealthReports health,
            OpenPorts ports,
            StopSignal signal,
            DivergenceMonitor divergence) {
        this.config = group.node().config();
        this.engine = group.engine();
        this.consensus = consensus;
        this.transport = group.node().transport();
        this.health = health;
        this.ports = ports;
        this.watches = group.watches();
        this.signal = signal;
        divergence.onDivergence(this::leaveAfter);
    }

    /**
     * Arranges for the replica to stop serving clients when one of its components fails. Call it once the replica has
     * started.
     *
     * @param executor may block
     * @return completes when the replica has stopped serving
     */
    public CompletionStage<ConsensusError> onFailure(Executor executor) {
        signal.handle(this::stopServing, executor);
        return signal.stopped();
    }

    private void stopServing() {
        health.stop();
        watches.close();
    }

    /**
     * Stops this replica because its state has diverged, and marks its data so that the node refuses to start on that
     * data again.
     */
    private void leaveAfter(ConsensusError.Diverged divergence) {
        LOG.error("node {}: {}", config.self(), divergence.message());

        stopServing();
        try {
            record(divergence);
        } catch (IOException | ConsensusException e) {
            LOG.error("node {} cannot record that it has diverged", config.self(), e);
        }
        try {
            transferLeadership();
            engine.close();
        } finally {
            signal.raise(divergence);
        }
    }

    private void record(ConsensusError.Diverged divergence) throws IOException {
        try {
            new DivergenceMark(config.dataDirectory()).set(divergence);
        } finally {
            consensus.snapshots().ifPresent(store -> store.withholdUpTo(Long.MAX_VALUE));
        }
        // The log that namespaces share serves repairs even while this replica is not open.
        EngineContext context = consensus.group().orElseThrow().context();
        if (context.host().isPresent()) {
            DivergenceMark.in(context.storage(), context.group()).set(divergence);
        }
    }

    /** Lets another voter lead, if this node leads and was not killed. */
    public void transferLeadership() {
        if (!killed && engine.status().membership().members().size() > 1) {
            LeadershipHandover.from(config.self(), engine);
        }
    }

    /** Cuts all connections to peers and clients, as a crash does. */
    public void kill() {
        killed = true;
        transport.close();
        ports.frontEnds().forEach(KvFrontEnd::kill);
    }
}
