package io.quorate.server.placement;

import io.quorate.admin.v1.Namespace;
import io.quorate.admin.v1.NamespaceCatalog;
import io.quorate.admin.v1.NamespaceNode;
import io.quorate.admin.v1.NamespaceOverview;
import io.quorate.admin.v1.NamespaceStatus;
import io.quorate.admin.v1.ReplicaStatus;
import io.quorate.api.ConsensusEngine;
import io.quorate.api.EngineStatus;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.server.catalog.LocalCatalog;
import io.quorate.server.catalog.ReplicaReports;
import io.quorate.server.config.ClientProtocols;
import io.quorate.server.lifecycle.Replicated;
import io.quorate.server.peer.PeerDirectory;
import io.quorate.server.peer.v1.NodeInfo;
import io.quorate.server.route.NamespaceAddresses;
import jakarta.inject.Singleton;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** Joins the catalog with what the nodes report. No method blocks. Thread-safe. */
@Singleton
@Replicated
public final class Overviews {

    private final LocalCatalog catalog;
    private final ReplicaReports reports;
    private final PeerDirectory peers;
    private final ConsensusEngine cluster;
    private final OwnRoom room;

    Overviews(
            LocalCatalog catalog, ReplicaReports reports, PeerDirectory peers, ConsensusEngine cluster, OwnRoom room) {
        this.catalog = catalog;
        this.reports = reports;
        this.peers = peers;
        this.cluster = cluster;
        this.room = room;
    }

    /** By this node's copy of the catalog, which may be outdated. */
    public NamespaceOverview known() {
        return of(catalog.known(), nodes());
    }

    /** Whether no namespace grows, since a member runs release 0.6.0 or an earlier one. */
    public boolean awaitsUpgrade() {
        return new Growth(nodes()).awaitsUpgrade();
    }

    /** The members of the cluster. */
    List<NamespaceNode> nodes() {
        EngineStatus status = cluster.status();
        return status.membership().members().stream()
                .map(member -> node(member, status))
                .toList();
    }

    private NamespaceNode node(Member member, EngineStatus status) {
        NodeId id = member.id();
        NodeInfo info = id.equals(status.node()) ? ownInfo() : peers.latest(id).orElse(NodeInfo.getDefaultInstance());
        NamespaceNode.Builder node = NamespaceNode.newBuilder()
                .setNode(id.value())
                // The last report of a stopped node expires at another moment on each peer.
                .setUp(reports.isUp(id) && peers.isConnected(id))
                .putAllAddresses(info.getFrontEnds().getAddressesMap())
                .putAddresses(ClientProtocols.MAIN, peers.clientAddress(member))
                .setPortOffset(NamespaceAddresses.offset(id, status.membership().members()))
                .putAllReplicas(reports.of(id))
                .setOwnPorts(peers.ownPorts(id));
        if (info.hasRoom()) {
            node.setRoom(info.getRoom());
        }
        return node.build();
    }

    private NodeInfo ownInfo() {
        NodeInfo.Builder info = NodeInfo.newBuilder();
        peers.describeSelf(info);
        room.addTo(info);
        return info.build();
    }

    public static NamespaceOverview of(NamespaceCatalog catalog, List<NamespaceNode> nodes) {
        NamespaceOverview.Builder overview = NamespaceOverview.newBuilder()
                .setRevision(catalog.getRevision())
                .addAllNodes(nodes)
                .addAllDrained(catalog.getDrainedList());
        Growth growth = new Growth(nodes);
        for (Namespace namespace : catalog.getNamespacesList()) {
            overview.addNamespaces(status(namespace, nodes, growth.outlook(catalog, namespace)));
        }
        return overview.build();
    }

    private static NamespaceStatus status(Namespace namespace, List<NamespaceNode> nodes, Growth.Outlook outlook) {
        List<ReplicaStatus.Builder> replicas = replicas(namespace, nodes);
        List<ReplicaStatus.Builder> running = replicas.stream()
                .filter(each -> each.getUp() && !each.getState().getEngine().isEmpty())
                .sorted(Comparator.comparingLong(each -> -each.getState().getApplied()))
                .toList();
        running.forEach(each -> each.setLag(
                running.get(0).getState().getApplied() - each.getState().getApplied()));
        NamespaceStatus.Builder status = NamespaceStatus.newBuilder()
                .setEntry(namespace)
                .setBytes(Sites.bytes(namespace, nodes))
                .setLeader(running.stream()
                        .filter(each -> each.getState().getLeading())
                        .mapToInt(ReplicaStatus.Builder::getNode)
                        .findFirst()
                        .orElse(0))
                .setEngine(
                        running.isEmpty()
                                ? namespace.getEngine()
                                : running.get(0).getState().getEngine())
                .setMoving(namespace.getPhase() != Namespace.Phase.SETTLED
                        || outlook instanceof Growth.Outlook.Grows
                        || replicas.size() > namespace.getNodesCount())
                .addAllReplicas(
                        replicas.stream().map(ReplicaStatus.Builder::build).toList());
        if (nodes.size() > 1 && Growth.wantedReplicas(namespace) > 1 && hasOneCopy(status)) {
            status.setWhyOneCopy(outlook instanceof Growth.Outlook.Stays stays ? stays.why() : "it is about to grow");
        }
        return status.setState(state(status)).build();
    }

    /** A joining replica has the data once it votes. */
    private static boolean hasOneCopy(NamespaceStatus.Builder status) {
        long copies = status.getReplicasList().stream()
                .filter(each -> each.getCourse() != ReplicaStatus.Course.JOINING
                        || each.getState().getVotes())
                .count();
        return copies == 1 && status.getEntry().getReady() && !status.getEntry().getEnding();
    }

    private static String state(NamespaceStatus.Builder status) {
        if (status.getEntry().getEnding()) {
            return "deleting";
        }
        if (!status.getEntry().getReady()) {
            return status.getEntry().hasRestore() ? "restoring" : "starting";
        }
        if (status.getLeader() == 0) {
            return "no leader";
        }
        if (status.getReplicasList().stream().anyMatch(Overviews::isMissing)) {
            return "degraded";
        }
        return status.getMoving() ? "moving" : "ready";
    }

    private static boolean isMissing(ReplicaStatus replica) {
        return replica.getCourse() == ReplicaStatus.Course.STAYING
                && !(replica.getUp() && replica.getState().getVotes());
    }

    private static List<ReplicaStatus.Builder> replicas(Namespace namespace, List<NamespaceNode> nodes) {
        int group = namespace.getGroup();
        SortedMap<Integer, ReplicaStatus.Builder> replicas = new TreeMap<>();
        Function<Integer, ReplicaStatus.Builder> blank =
                id -> ReplicaStatus.newBuilder().setNode(id).setCourse(course(namespace, id));
        Stream.concat(namespace.getNodesList().stream(), namespace.getLeavingList().stream())
                .forEach(node -> replicas.put(node, blank.apply(node)));
        for (NamespaceNode node : nodes) {
            if (replicas.containsKey(node.getNode()) || (node.getUp() && node.containsReplicas(group))) {
                ReplicaStatus.Builder replica = replicas.computeIfAbsent(node.getNode(), blank)
                        .setUp(node.getUp())
                        .setZone(node.getRoom().getZone());
                Optional.ofNullable(node.getReplicasMap().get(group)).ifPresent(replica::setState);
            }
        }
        return List.copyOf(replicas.values());
    }

    private static ReplicaStatus.Course course(Namespace namespace, int node) {
        if (!namespace.getNodesList().contains(node)) {
            return ReplicaStatus.Course.LEAVING;
        }
        return !namespace.getReady() || namespace.getJoiningList().contains(node)
                ? ReplicaStatus.Course.JOINING
                : ReplicaStatus.Course.STAYING;
    }
}
