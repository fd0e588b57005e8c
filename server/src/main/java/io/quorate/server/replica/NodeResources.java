package io.quorate.server.replica;

import io.quorate.api.Transport;
import io.quorate.runtime.generation.Engines;
import io.quorate.runtime.history.HistoryGate;
import io.quorate.server.audit.AuditWriter;
import io.quorate.server.credentials.NodeCredentials;
import io.quorate.server.disk.DiskMonitor;
import io.quorate.server.peer.PeerConnections;
import io.quorate.server.users.UserThreads;
import jakarta.inject.Singleton;
import java.util.Optional;

/**
 * What a node has once, and lends to each of its replicas.
 *
 * @param history empty on a standalone node
 */
@Singleton
public record NodeResources(
        Transport transport,
        Optional<HistoryGate> history,
        Engines engines,
        DiskMonitor disk,
        NodeCredentials credentials,
        PeerConnections connections,
        AuditWriter audit,
        UserThreads userThreads) {}
