package io.quorate.server.placement;

import static io.quorate.server.placement.NamespaceChecks.invalid;

import com.google.common.collect.Iterables;
import com.google.common.collect.Maps;
import io.quorate.admin.v1.CreateNamespaceRequest;
import io.quorate.admin.v1.DeleteNamespaceRequest;
import io.quorate.admin.v1.Namespace;
import io.quorate.admin.v1.NamespaceCatalog;
import io.quorate.admin.v1.NamespaceCatalogOrBuilder;
import io.quorate.admin.v1.NamespaceNode;
import io.quorate.admin.v1.NamespaceOrBuilder;
import io.quorate.admin.v1.UpdateNamespaceRequest;
import io.quorate.api.ReplicaNode;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.server.catalog.Tombstones;
import java.util.List;
import java.util.stream.Stream;

/**
 * Creates, changes and deletes the entries of a catalog. The edits are pure, change nothing more if they are repeated,
 * and refuse with a {@link KvFailure}.
 *
 * @param nodes the members of the cluster
 */
public record NamespaceEdits(List<NamespaceNode> nodes) {

    private static final long HISTORY_VERSIONS = 25_000;
    private static final long HISTORY_BYTES = 16 << 20;

    /** Adds a namespace. The request must name the engine. */
    public void create(NamespaceCatalog.Builder catalog, CreateNamespaceRequest request, long nowMillis) {
        Namespace wanted = withDefaults(request.getNamespace());
        dropInterruptedRestore(catalog, wanted);
        if (isCreated(catalog, wanted)) {
            return;
        }
        int usual = nodes.size() < Growth.USUAL_REPLICAS ? 1 : Growth.USUAL_REPLICAS;
        int replicas = request.getReplicas() == 0 ? usual : request.getReplicas();
        Namespace numbered = wanted.toBuilder().setGroup(nextGroup(catalog)).build();
        NamespaceChecks.requireReplicas(replicas);
        NamespaceChecks.requireQuota(wanted.getQuotaBytes());
        NamespaceChecks.requireEngine(wanted, nodes);
        NamespaceChecks.requireHistory(wanted, nodes);
        NamespaceChecks.requirePorts(numbered, catalog, nodes);
        List<Integer> placed = sites(catalog).place(numbered, Math.max(0, request.getExpectedBytes()), replicas);
        catalog.addNamespaces(numbered.toBuilder()
                .clearReady()
                .clearJoining()
                .clearLeaving()
                .clearNodes()
                .addAllNodes(placed)
                .setChosenReplicas(request.getReplicas())
                .setFounder(placed.get(numbered.getGroup() % placed.size()))
                .setPhase(Namespace.Phase.FOUNDING)
                .setCreatedMillis(nowMillis));
    }

    /** A restore takes the place of one that still waits for its backup, and so has no data. */
    private void dropInterruptedRestore(NamespaceCatalog.Builder catalog, Namespace wanted) {
        for (Namespace other : List.copyOf(catalog.getNamespacesList())) {
            if (wanted.hasRestore()
                    && other.hasRestore()
                    && other.getPhase() == Namespace.Phase.FOUNDING
                    && other.getName().equals(wanted.getName())
                    && other.getId() != wanted.getId()) {
                Tombstones.delete(catalog, other.getId());
            }
        }
    }

    private static Namespace withDefaults(Namespace given) {
        return given.toBuilder()
                .setHistoryVersions(given.getHistoryVersions() == 0 ? HISTORY_VERSIONS : given.getHistoryVersions())
                .setHistoryBytes(given.getHistoryBytes() == 0 ? HISTORY_BYTES : given.getHistoryBytes())
                .build();
    }

    /** Whether an earlier attempt of the same request has succeeded. */
    private static boolean isCreated(NamespaceCatalog.Builder catalog, Namespace wanted) {
        NamespaceChecks.requireName(wanted.getName());
        if (wanted.getId() == 0) {
            throw invalid("a new namespace needs a random ID that is not 0");
        }
        if (catalog.getDeletedMap().containsValue(wanted.getId())) {
            throw invalid("namespace " + wanted.getName() + " was created, and has been deleted since");
        }
        for (Namespace other : catalog.getNamespacesList()) {
            boolean hasName = other.getName().equals(wanted.getName());
            boolean hasId = other.getId() == wanted.getId();
            if (hasName && hasId) {
                return true;
            }
            if (hasName || hasId) {
                throw invalid("namespace %s exists already%s; see 'quorate namespace describe %1$s'"
                        .formatted(other.getName(), hasId ? " with this ID" : ""));
            }
        }
        return false;
    }

    /** The nodes' groups count too, since the catalog may come from an older backup. */
    int nextGroup(NamespaceCatalog.Builder catalog) {
        int highest = Stream.of(
                        catalog.getNamespacesList().stream().map(Namespace::getGroup),
                        catalog.getDeletedMap().keySet().stream(),
                        nodes.stream().flatMap(node -> node.getReplicasMap().keySet().stream()))
                .flatMap(groups -> groups)
                .reduce(0, Math::max);
        if (highest >= ReplicaNode.GROUP_MAX) {
            throw invalid("this cluster has created " + highest + " namespaces, and can create no more");
        }
        return highest + 1;
    }

    public void update(NamespaceCatalog.Builder catalog, UpdateNamespaceRequest request) {
        Namespace.Builder namespace =
                catalog.getNamespacesBuilder(indexOf(catalog, request.getName(), request.getId()));
        if (request.hasQuotaBytes()) {
            NamespaceChecks.requireQuota(request.getQuotaBytes());
            namespace.setQuotaBytes(request.getQuotaBytes());
        }
        if (request.getPortsCount() > 0) {
            namespace.putAllPorts(request.getPortsMap());
            Maps.filterValues(request.getPortsMap(), port -> port == 0).keySet().forEach(namespace::removePorts);
            NamespaceChecks.requirePorts(namespace, catalog, nodes);
        }
        if (request.hasReplicas() && request.getReplicas() != namespace.getNodesCount()) {
            NamespaceChecks.requireReplicas(request.getReplicas());
            List<Integer> after = sites(catalog).resize(namespace.build(), request.getReplicas());
            NamespaceChecks.requireSupport(namespace, after, nodes);
            replan(namespace, after);
        }
        if (request.hasReplicas()) {
            namespace.setChosenReplicas(request.getReplicas());
        }
    }

    /** Gives a namespace other nodes. One that is not ready keeps its nodes, since its founder must not change. */
    public static void replan(Namespace.Builder namespace, List<Integer> after) {
        if (!namespace.getReady()) {
            throw invalid(notReady(namespace));
        }
        List<Integer> before = List.copyOf(namespace.getNodesList());
        List<Integer> joining = after.stream()
                .filter(node ->
                        !before.contains(node) || namespace.getJoiningList().contains(node))
                .toList();
        List<Integer> leaving = Stream.concat(before.stream(), namespace.getLeavingList().stream())
                .filter(node -> !after.contains(node))
                .sorted()
                .toList();
        namespace
                .clearNodes()
                .addAllNodes(after)
                .clearJoining()
                .addAllJoining(joining)
                .clearLeaving()
                .addAllLeaving(leaving)
                .setPhase(Namespace.Phase.MOVING);
    }

    static String notReady(NamespaceOrBuilder namespace) {
        return "namespace " + namespace.getName() + " is not ready, and so cannot move; wait until it is, or delete it";
    }

    /** Deletes a namespace, or asks its group to end; see {@link Deletion}. */
    public void delete(NamespaceCatalog.Builder catalog, DeleteNamespaceRequest request) {
        if (!catalog.getDeletedMap().containsValue(request.getId())) {
            int index = indexOf(catalog, request.getName(), request.getId());
            new Deletion(catalog.getNamespaces(index), nodes).enter(catalog, index, request.getForce());
        }
    }

    /**
     * Lets a node give up the log that it has lost, and get its replicas from the others. A node with a sound log
     * withdraws that.
     */
    public void replaceLog(NamespaceCatalog.Builder catalog, int node) {
        if (nodes.stream().anyMatch(each -> each.getNode() == node)
                && !catalog.getReplacedList().contains(node)) {
            catalog.addReplaced(node);
        }
    }

    static int indexOf(NamespaceCatalogOrBuilder catalog, String name, long id) {
        NamespaceChecks.requireName(name);
        int index = Iterables.indexOf(
                catalog.getNamespacesList(), each -> each.getName().equals(name));
        if (index < 0) {
            throw invalid("there is no namespace " + name + "; 'quorate namespace list' shows all");
        }
        if (catalog.getNamespaces(index).getId() != id) {
            throw invalid(
                    "namespace " + name + " has another ID: it was deleted and created again; nothing was changed");
        }
        return index;
    }

    private Sites sites(NamespaceCatalog.Builder catalog) {
        return new Sites(catalog, nodes, catalog.getDrainedList());
    }
}
