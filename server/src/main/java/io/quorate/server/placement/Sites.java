package io.quorate.server.placement;

import com.google.common.collect.Maps;
import io.quorate.admin.v1.Namespace;
import io.quorate.admin.v1.NamespaceCatalogOrBuilder;
import io.quorate.admin.v1.NamespaceNode;
import io.quorate.admin.v1.NodeRoom;
import io.quorate.admin.v1.ReplicaState;
import io.quorate.api.NodeId;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.server.placement.moves.PlacedGroup;
import io.quorate.server.placement.moves.Placement;
import io.quorate.server.placement.moves.Site;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The catalog and the nodes' reports, in the terms of {@link Placement}. */
final class Sites {

    /** A replica's data is on the disk twice: in its store, and in a snapshot. */
    private static final int COPIES = 2;

    private final List<NamespaceNode> nodes;
    private final List<PlacedGroup> groups;
    private final List<Site> sites;

    Sites(NamespaceCatalogOrBuilder catalog, List<NamespaceNode> nodes, Collection<Integer> drained) {
        this.nodes = nodes;
        this.groups = catalog.getNamespacesList().stream().map(this::placed).toList();
        this.sites = nodes.stream()
                .map(node -> site(node, drained.contains(node.getNode())))
                .toList();
    }

    static long bytes(Namespace namespace, List<NamespaceNode> nodes) {
        return nodes.stream()
                .mapToLong(node -> bytesAt(node, namespace.getGroup()))
                .max()
                .orElse(0);
    }

    private static long bytesAt(NamespaceNode node, int group) {
        return node.getReplicasOrDefault(group, ReplicaState.getDefaultInstance())
                .getBytes();
    }

    private PlacedGroup placed(Namespace namespace) {
        return new PlacedGroup(
                namespace.getGroup(),
                bytes(namespace, nodes),
                ReplicaHeap.of(namespace),
                ids(namespace.getNodesList()),
                Set.copyOf(ids(namespace.getJoiningList())),
                !namespace.getReady());
    }

    private Site site(NamespaceNode node, boolean isDrained) {
        NodeId id = NodeId.of(node.getNode());
        NodeRoom room = node.getRoom();
        long coming = groups.stream()
                .filter(group -> group.joining().contains(id))
                .mapToLong(group -> group.bytes() - bytesAt(node, group.group()))
                .sum();
        long free = room.hasDiskBytes() ? room.getDiskBytes() / COPIES - coming : Long.MAX_VALUE;
        return new Site(
                id,
                room.getZone(),
                isDrained ? Site.State.DRAINED : state(node),
                free,
                ReplicaHeap.limitOf(room.getHeapBytes()));
    }

    private static Site.State state(NamespaceNode node) {
        if (!node.getUp() || !node.hasRoom()) {
            return Site.State.DOWN;
        }
        return node.getRoom().getDiskFull() ? Site.State.FULL : Site.State.OPEN;
    }

    /** The nodes for a new namespace; refuses if there are too few. */
    List<Integer> place(Namespace namespace, long bytes, int replicas) {
        List<PlacedGroup> all = new ArrayList<>(groups);
        all.add(new PlacedGroup(namespace.getGroup(), bytes, ReplicaHeap.of(namespace), List.of(), Set.of(), false));
        return resize(all, namespace, replicas);
    }

    /** As {@link #place}, for a namespace of the catalog. */
    List<Integer> resize(Namespace namespace, int replicas) {
        return resize(groups, namespace, replicas);
    }

    /** As {@link #resize}, but returns fewer nodes if too few have room. */
    List<Integer> find(Namespace namespace, int replicas) {
        return numbers(Placement.resize(sites, groups, namespace.getGroup(), replicas));
    }

    private List<Integer> resize(List<PlacedGroup> all, Namespace namespace, int replicas) {
        List<Integer> found = numbers(Placement.resize(sites, all, namespace.getGroup(), replicas));
        if (found.size() < replicas) {
            // A node that has just started reports in a moment, so the caller should try again.
            long down = sites.stream()
                    .filter(site -> site.state() == Site.State.DOWN
                            && !found.contains(site.node().value()))
                    .count();
            throw KvFailure.answer(
                    found.size() + down >= replicas ? KvErrorCode.UNAVAILABLE : KvErrorCode.INVALID_OPERATION,
                    lack(namespace, replicas, found),
                    false);
        }
        return found;
    }

    /** Explains why no other nodes than these can have a replica. */
    String lack(Namespace namespace, int replicas, List<Integer> found) {
        String reasons = String.join(", ", obstacles(namespace, found));
        return "namespace %s needs %d nodes, and %s; add a node, or give it fewer replicas"
                .formatted(
                        namespace.getName(), replicas, reasons.isEmpty() ? "the cluster has " + sites.size() : reasons);
    }

    /** For each node but these, why it cannot have a replica. */
    List<String> obstacles(Namespace namespace, List<Integer> found) {
        return sites.stream()
                .filter(site -> !found.contains(site.node().value()))
                .map(site -> "node " + site.node() + " " + whyNot(site, namespace))
                .toList();
    }

    private String whyNot(Site site, Namespace namespace) {
        return switch (site.state()) {
            case DRAINED -> "is drained";
            case DOWN -> "is down";
            case FULL -> "has a full disk";
            case OPEN ->
                groups.stream()
                                                .filter(group -> group.nodes().contains(site.node()))
                                                .mapToLong(PlacedGroup::heapBytes)
                                                .sum()
                                        + ReplicaHeap.of(namespace)
                                > site.heapBytes()
                        ? "has no heap left for a replica with this history"
                        : "has too little room";
        };
    }

    /** The new nodes of the namespaces that should move, by group. */
    Map<Integer, List<Integer>> rebalance() {
        return Maps.transformValues(Placement.rebalance(sites, groups), Sites::numbers);
    }

    private static List<NodeId> ids(List<Integer> numbers) {
        return numbers.stream().map(NodeId::of).toList();
    }

    private static List<Integer> numbers(List<NodeId> ids) {
        return ids.stream().map(NodeId::value).toList();
    }
}
