package io.quorate.server.catalog;

import com.google.common.collect.Maps;
import io.quorate.admin.v1.NamespaceLog;
import io.quorate.admin.v1.ReplicaState;
import io.quorate.api.NodeId;
import io.quorate.server.lifecycle.Replicated;
import io.quorate.server.peer.PeerDirectory;
import io.quorate.server.peer.v1.NamespaceInfo;
import jakarta.inject.Singleton;
import java.util.Map;
import java.util.function.Supplier;

/** What all nodes have last reported of their replicas of namespaces. Thread-safe. */
@Singleton
@Replicated
public final class ReplicaReports {

    private final NodeId self;
    private final PeerDirectory peers;
    private volatile Supplier<Map<Integer, ReplicaState>> own = Map::of;
    private volatile NamespaceLog ownLog = NamespaceLog.getDefaultInstance();

    public ReplicaReports(NodeId self, PeerDirectory peers) {
        this.self = self;
        this.peers = peers;
    }

    /** Sets the source for this node. It must not block. */
    public void setOwn(Supplier<Map<Integer, ReplicaState>> source) {
        own = source;
    }

    public void setOwnLog(NamespaceLog log) {
        if (!log.equals(ownLog)) {
            ownLog = log;
            peers.announceChange();
        }
    }

    public NamespaceLog ownLog() {
        return ownLog;
    }

    /** Whether a node is this one, or has reported within the last seconds. */
    public boolean isUp(NodeId node) {
        return node.equals(self) || peers.recent(node).isPresent();
    }

    /** A node's replicas by group, however old its report is. */
    public Map<Integer, ReplicaState> of(NodeId node) {
        return node.equals(self)
                ? own.get()
                : Maps.transformValues(
                        peers.latest(node).map(info -> info.getNamespacesMap()).orElse(Map.of()),
                        NamespaceInfo::getState);
    }
}
