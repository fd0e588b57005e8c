package io.quorate.server.placement;

import com.google.common.base.Joiner;
import io.quorate.admin.v1.Namespace;
import io.quorate.admin.v1.NamespaceCatalog;
import io.quorate.admin.v1.NamespaceNode;
import io.quorate.admin.v1.ReplicaState;
import io.quorate.admin.v1.UnconfirmedDeletion;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.server.catalog.Tombstones;
import java.util.List;
import java.util.stream.Stream;

/**
 * Chooses how a namespace is deleted. Its name is free only once none of its replicas can acknowledge a write, unless
 * the operator accepts that risk.
 *
 * @param nodes the members of the cluster; those count as up that have just answered
 */
record Deletion(Namespace entry, List<NamespaceNode> nodes) {
    /** @param index that of the entry */
    void enter(NamespaceCatalog.Builder catalog, int index, boolean force) {
        boolean neverServed = !entry.getReady() || entry.getGroup() <= catalog.getRestoredGroups();
        if (neverServed) {
            Tombstones.delete(catalog, entry.getId());
        } else if (force && entry.getEnding()) {
            deleteUnconfirmed(catalog);
        } else if (canDecide()) {
            catalog.getNamespacesBuilder(index).setEnding(true);
        } else if (force || !mayServeElsewhere()) {
            deleteUnconfirmed(catalog);
        } else {
            throw KvFailure.answer(
                    KvErrorCode.INVALID_OPERATION,
                    "namespace %s cannot confirm its deletion, since these nodes do not answer: %s. They may still acknowledge writes and grant locks, which are then lost. Start them; or make sure that they are stopped, and add --force"
                            .formatted(entry.getName(), Joiner.on(", ").join(absent())),
                    false);
        }
    }

    private void deleteUnconfirmed(NamespaceCatalog.Builder catalog) {
        catalog.putUnconfirmed(
                entry.getGroup(),
                UnconfirmedDeletion.newBuilder()
                        .setId(entry.getId())
                        .addAllAbsent(absent())
                        .build());
        Tombstones.delete(catalog, entry.getId());
    }

    /** The nodes that may be its members. */
    private List<Integer> holders() {
        return Stream.concat(entry.getNodesList().stream(), entry.getLeavingList().stream())
                .toList();
    }

    private Stream<NamespaceNode> present() {
        return nodes.stream().filter(node -> node.getUp() && holders().contains(node.getNode()));
    }

    private List<Integer> absent() {
        return holders().stream()
                .filter(id -> present().noneMatch(node -> node.getNode() == id))
                .toList();
    }

    /** The present nodes whose replica runs, or is about to. */
    private Stream<NamespaceNode> working() {
        return present()
                .filter(node -> !stateAt(node).getEngine().isEmpty()
                        || stateAt(node).getProblem().isEmpty());
    }

    private ReplicaState stateAt(NamespaceNode node) {
        return node.getReplicasOrDefault(entry.getGroup(), ReplicaState.getDefaultInstance());
    }

    /** During a move it is a guess, but then the group itself has the last word. */
    private boolean canDecide() {
        long voters = working()
                .filter(node ->
                        stateAt(node).getVotes() || !entry.getJoiningList().contains(node.getNode()))
                .count();
        return 2 * voters > holders().size() - entry.getJoiningCount();
    }

    /** Only a settled group with the engine's own settings is known to need a majority of its nodes. */
    private boolean mayServeElsewhere() {
        boolean needsMajority =
                entry.getPhase() == Namespace.Phase.SETTLED && !entry.getEnding() && entry.getSettingsCount() == 0;
        return !absent().isEmpty()
                && (!needsMajority || 2 * (working().count() + absent().size()) > entry.getNodesCount());
    }
}
