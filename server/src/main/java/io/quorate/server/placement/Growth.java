package io.quorate.server.placement;

import io.quorate.admin.v1.Namespace;
import io.quorate.admin.v1.NamespaceCatalog;
import io.quorate.admin.v1.NamespaceCatalogOrBuilder;
import io.quorate.admin.v1.NamespaceNode;
import io.quorate.admin.v1.NamespaceOrBuilder;
import io.quorate.admin.v1.ReplicaState;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Finds further nodes for the namespaces that have fewer replicas than they should, since they were created or restored
 * in a smaller cluster. A namespace should have the number that an operator has chosen, or else three. Its functions
 * are pure.
 *
 * <p>Invariant: a namespace keeps its nodes, and grows only to an odd number of them.
 *
 * @param nodes the members of the cluster
 */
record Growth(List<NamespaceNode> nodes) {

    static final int USUAL_REPLICAS = 3;

    /** Whether a namespace grows now. */
    sealed interface Outlook {
        record Grows(List<Integer> after) implements Outlook {}

        record Stays(String why) implements Outlook {}
    }

    static int wantedReplicas(NamespaceOrBuilder namespace) {
        return namespace.getChosenReplicas() == 0 ? USUAL_REPLICAS : namespace.getChosenReplicas();
    }

    static boolean isShort(NamespaceOrBuilder namespace) {
        return namespace.getNodesCount() < wantedReplicas(namespace);
    }

    /** Enters the new nodes of all namespaces that can grow. Each counts for the room of the next. */
    void enter(NamespaceCatalog.Builder catalog) {
        for (int i = 0; i < catalog.getNamespacesCount(); i++) {
            if (outlook(catalog, catalog.getNamespaces(i)) instanceof Outlook.Grows grows) {
                NamespaceEdits.replan(catalog.getNamespacesBuilder(i), grows.after());
            }
        }
    }

    boolean isDue(NamespaceCatalog catalog) {
        return catalog.getNamespacesList().stream()
                .anyMatch(namespace -> outlook(catalog, namespace) instanceof Outlook.Grows);
    }

    Outlook outlook(NamespaceCatalogOrBuilder catalog, Namespace namespace) {
        int next = namespace.getNodesCount() + 2;
        if (!isShort(namespace)) {
            return new Outlook.Stays("its further replicas have yet to catch up");
        }
        if (next > nodes.size()) {
            return new Outlook.Stays("it grows once the cluster has %d nodes; add a node, or choose --replicas %d"
                    .formatted(next, namespace.getNodesCount()));
        }
        if (!isSettledAndLed(namespace)) {
            return new Outlook.Stays("it grows once it is ready");
        }
        if (awaitsUpgrade()) {
            return new Outlook.Stays("it grows once all nodes are upgraded");
        }
        return place(catalog, namespace, next);
    }

    /** Whether a member would let an operator choose a number of replicas, and not record it. */
    boolean awaitsUpgrade() {
        return nodes.stream().anyMatch(node -> node.hasRoom() && !node.getRoom().getRecordsChosenReplicas());
    }

    /** Replicas join through the group's leader. An entry that a restore left behind has none. */
    private boolean isSettledAndLed(Namespace namespace) {
        return namespace.getPhase() == Namespace.Phase.SETTLED
                && !namespace.getEnding()
                && nodes.stream()
                        .filter(NamespaceNode::getUp)
                        .map(node -> node.getReplicasOrDefault(namespace.getGroup(), ReplicaState.getDefaultInstance()))
                        .anyMatch(ReplicaState::getLeading);
    }

    private Outlook place(NamespaceCatalogOrBuilder catalog, Namespace namespace, int replicas) {
        SortedMap<Integer, String> unfit = unfitNodes(namespace);
        List<NamespaceNode> fit = nodes.stream()
                .filter(node -> !unfit.containsKey(node.getNode()))
                .toList();
        Sites sites = new Sites(catalog, fit, catalog.getDrainedList());
        List<Integer> after = sites.find(namespace, replicas);
        if (after.size() == replicas) {
            return new Outlook.Grows(after);
        }
        List<String> reasons = new ArrayList<>(sites.obstacles(namespace, after));
        reasons.addAll(unfit.values());
        return new Outlook.Stays(
                "it grows once %d nodes can have it, but %s".formatted(replicas, String.join(", ", reasons)));
    }

    /** The nodes that could not run a new replica even if they had room, each with the reason. */
    private SortedMap<Integer, String> unfitNodes(Namespace namespace) {
        SortedMap<Integer, String> unfit = new TreeMap<>();
        for (NamespaceNode node : nodes) {
            int id = node.getNode();
            if (namespace.getNodesList().contains(id)) {
                continue;
            }
            if (!node.getRoom().getLog().getProblem().isEmpty()) {
                unfit.put(id, "node " + id + " runs no further namespace");
            }
            NamespaceChecks.lack(namespace, node, nodes).ifPresent(why -> unfit.put(id, why));
        }
        return unfit;
    }
}
