package io.quorate.server.route;

import io.quorate.admin.v1.Namespace;
import io.quorate.admin.v1.ReplicaState;
import io.quorate.api.NodeId;
import io.quorate.server.catalog.ReplicaReports;
import io.quorate.server.lifecycle.Replicated;
import io.quorate.server.peer.PeerDirectory;
import jakarta.inject.Singleton;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;

/** Ranks the nodes that may serve a namespace, by their last reports. Thread-safe. */
@Singleton
@Replicated
final class RelayTargets {
    /** From the best to the worst. */
    private enum Prospect {
        /** This node's replica has begun to serve while the client was waiting. */
        OWN,
        LEADS,
        VOTES,
        /** The report may be outdated. */
        DOUBTFUL,
        NONE
    }

    private final NodeId self;
    private final ReplicaReports reports;
    private final ServedReplicas replicas;
    private final Set<NodeId> nodes = new CopyOnWriteArraySet<>();

    RelayTargets(NodeId self, PeerDirectory peers, ReplicaReports reports, ServedReplicas replicas) {
        this.self = self;
        this.reports = reports;
        this.replicas = replicas;
        nodes.add(self);
        peers.onReport((peer, info) -> nodes.add(peer));
    }

    List<NodeId> of(Namespace namespace, String protocol) {
        Map<Prospect, List<NodeId>> ranked = new EnumMap<>(Prospect.class);
        for (NodeId node : nodes) {
            ranked.computeIfAbsent(prospect(node, namespace, protocol), same -> new ArrayList<>())
                    .add(node);
        }
        ranked.remove(Prospect.NONE);
        return ranked.values().stream().flatMap(List::stream).toList();
    }

    /** Whether this node's replica takes writes; without one that serves, whether another leads. */
    boolean takeWrites(Namespace namespace, String protocol) {
        return servingHere(namespace, protocol)
                .map(ServedReplica::takesWrites)
                .orElseGet(
                        () -> nodes.stream().anyMatch(node -> prospect(node, namespace, protocol) == Prospect.LEADS));
    }

    private Optional<ServedReplica> servingHere(Namespace namespace, String protocol) {
        return replicas.get(namespace.getId(), protocol).filter(ServedReplica::isServing);
    }

    private Prospect prospect(NodeId node, Namespace namespace, String protocol) {
        if (node.equals(self)) {
            return servingHere(namespace, protocol).isPresent() ? Prospect.OWN : Prospect.NONE;
        }
        ReplicaState state = reports.of(node).get(namespace.getGroup());
        if (state == null) {
            return namespace.getNodesList().contains(node.value()) ? Prospect.DOUBTFUL : Prospect.NONE;
        }
        if (!reports.isUp(node) || !state.getVotes()) {
            return Prospect.DOUBTFUL;
        }
        return state.getLeading() ? Prospect.LEADS : Prospect.VOTES;
    }
}
