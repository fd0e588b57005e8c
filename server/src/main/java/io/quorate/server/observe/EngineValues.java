package io.quorate.server.observe;

import io.quorate.api.BackupStatus;
import io.quorate.api.ConsensusEngine;
import io.quorate.api.EngineStatus;
import io.quorate.api.PeerLink;
import io.quorate.api.Transport;
import io.quorate.kv.health.NodeHealth;
import io.quorate.kv.v1.StatusReply;
import io.quorate.micrometer.MeterSource;
import io.quorate.server.backup.BackupValues;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The values of the engine's meters, read once for each scrape. Guarded by {@link Metrics}. */
final class EngineValues implements MeterSource {

    private final ConsensusEngine engine;
    private final Optional<Transport> transport;
    private final BackupValues backups;
    private StatusReply node = StatusReply.getDefaultInstance();
    private EngineStatus status;
    private List<PeerLink> links = List.of();
    private Optional<BackupStatus> backup = Optional.empty();

    /** @param transport empty on a standalone node */
    EngineValues(ConsensusEngine engine, Optional<Transport> transport, BackupValues backups) {
        this.backups = backups;
        this.engine = engine;
        this.transport = transport;
        this.status = engine.status();
    }

    /**
     * Reads the engine's status, the transport's links and the backups' status again.
     *
     * @param ofNode the node's status reply, which supplies the counters and the health
     */
    void refresh(StatusReply ofNode) {
        node = ofNode;
        status = engine.status();
        links = transport.map(Transport::links).orElse(List.of());
        backup = backups.status();
    }

    @Override
    public EngineStatus status() {
        return status;
    }

    @Override
    public Map<String, Long> counters() {
        return node.getCountersMap();
    }

    @Override
    public List<PeerLink> links() {
        return links;
    }

    @Override
    public Optional<BackupStatus> backupStatus() {
        return backup;
    }

    @Override
    public boolean isRunning() {
        return NodeHealth.of(node) == NodeHealth.RUNNING;
    }
}
