package io.quorate.server.node;

import io.quorate.api.ConsensusEngine;
import io.quorate.api.ConsensusError;
import io.quorate.api.Transport;
import io.quorate.runtime.digest.DivergenceMark;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.digest.DivergenceMonitor;
import io.quorate.server.frontend.FrontEnds;
import io.quorate.server.group.Handover;
import io.quorate.server.kv.Watches;
import io.quorate.server.lifecycle.StopSignal;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes a running node out of service before it is closed: after a failure, a divergence, a normal
 * stop or a kill.
 */
@Singleton
public final class Shutdown {
    private static final Logger LOG = LoggerFactory.getLogger(Shutdown.class);

    private final NodeConfig config;
    private final ConsensusEngine engine;
    private final Transport transport;
    private final FrontEnds frontEnds;
    private final Watches watches;
    private final StopSignal signal;
    private volatile boolean killed;

    Shutdown(
            NodeConfig config,
            ConsensusEngine engine,
            Transport transport,
            FrontEnds frontEnds,
            Watches watches,
            StopSignal signal,
            DivergenceMonitor divergence) {
        this.config = config;
        this.engine = engine;
        this.transport = transport;
        this.frontEnds = frontEnds;
        this.watches = watches;
        this.signal = signal;
        divergence.onDivergence(this::leaveAfter);
    }

    /**
     * Arranges for the node to stop serving clients when one of its components fails. Call it once
     * the node has started.
     *
     * @return completes when the node has stopped serving
     */
    public CompletionStage<NodeStop> onFailure() {
        signal.handle(this::stopServing);
        return signal.stopped().thenApply(NodeStop::new);
    }

    private void stopServing() {
        frontEnds.reportNotServing();
        watches.close();
    }

    /**
     * Stops this replica because its state has diverged, and marks its data so that the node
     * refuses to start on that data again.
     */
    private void leaveAfter(ConsensusError.Diverged divergence) {
        LOG.error("node {}: {}", config.self(), new NodeStop(divergence).message());
        stopServing();
        try {
            new DivergenceMark(config.dataDirectory()).set(divergence);
        } catch (IOException e) {
            LOG.error("node {} cannot record that it has diverged", config.self(), e);
        }
        try {
            transferLeadership();
            engine.close();
        } finally {
            signal.raise(divergence);
        }
    }

    /** Lets another voter lead, if this node leads and was not killed. */
    public void transferLeadership() {
        if (!killed && engine.status().membership().members().size() > 1) {
            Handover.from(config.self(), engine);
        }
    }

    /** Cuts all connections to peers and clients, as a crash does. */
    void kill() {
        killed = true;
        transport.close();
        frontEnds.kill();
    }
}
