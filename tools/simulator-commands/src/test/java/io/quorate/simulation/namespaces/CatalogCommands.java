package io.quorate.simulation.namespaces;

import io.quorate.admin.v1.CreateNamespaceRequest;
import io.quorate.admin.v1.DeleteNamespaceRequest;
import io.quorate.admin.v1.MovePlan;
import io.quorate.admin.v1.Namespace;
import io.quorate.admin.v1.NamespaceCatalog;
import io.quorate.admin.v1.PlanMovesRequest;
import io.quorate.admin.v1.UpdateNamespaceRequest;
import io.quorate.api.NodeId;
import io.quorate.server.placement.MovePlans;
import io.quorate.server.placement.NamespaceEdits;
import io.quorate.testkit.sim.SimRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/** Random changes of the catalog: the server's own, and plans that its placement would not choose. */
final class CatalogCommands {

    static final int NAMESPACES_MAX = 3;

    /** A node that is in no cluster. */
    private static final int DEAD_NODE = 9;

    private final NamespaceWorld world;
    private final SimRandom random;

    /** The plan of each group before its last change. */
    private final Map<Integer, List<Integer>> earlier = new TreeMap<>();

    CatalogCommands(NamespaceWorld world, SimRandom random) {
        this.world = world;
        this.random = random;
    }

    boolean isDead(int node) {
        return node == DEAD_NODE || world.folder(NodeId.of(node)).isGivenUp();
    }

    void create(NamespaceCatalog.Builder catalog) {
        int count = catalog.getNamespacesCount();
        if (count >= NAMESPACES_MAX) {
            return;
        }
        create(
                catalog,
                IntStream.iterate(1, number -> number + 1)
                        .mapToObj(number -> "namespace-" + number)
                        .filter(name -> catalog.getNamespacesList().stream()
                                .noneMatch(each -> each.getName().equals(name)))
                        .findFirst()
                        .orElseThrow(),
                anySize());
        if (random.chance(0.2)) {
            moveAnywhere(catalog.getNamespacesBuilder(count));
        }
    }

    void create(NamespaceCatalog.Builder catalog, String name, int replicas) {
        int id = 1 + catalog.getNamespacesCount() + catalog.getDeletedCount();
        CreateNamespaceRequest.Builder request =
                CreateNamespaceRequest.newBuilder().setReplicas(replicas);
        request.getNamespaceBuilder().setName(name).setId(id).setEngine(random.chance(0.5) ? "raft" : "paxos");
        new NamespaceEdits(world.reports()).create(catalog, request.build(), 0);
    }

    int anySize() {
        return random.chance(world.favoursSingleReplicas ? 0.8 : 0.05) ? 1 : random.chance(0.75) ? 3 : 5;
    }

    void delete(NamespaceCatalog.Builder catalog, Namespace entry, boolean force) {
        new NamespaceEdits(world.reports())
                .delete(
                        catalog,
                        DeleteNamespaceRequest.newBuilder()
                                .setForce(force)
                                .setName(entry.getName())
                                .setId(entry.getId())
                                .build());
    }

    void resize(NamespaceCatalog.Builder catalog, Namespace entry, int replicas) {
        new NamespaceEdits(world.reports())
                .update(
                        catalog,
                        UpdateNamespaceRequest.newBuilder()
                                .setName(entry.getName())
                                .setId(entry.getId())
                                .setReplicas(replicas)
                                .build());
    }

    /** Rebalances, and now and then drains a node instead of the one before. */
    void rebalance(NamespaceCatalog.Builder catalog, NodeId node) {
        NamespaceCatalog read = catalog.build();
        PlanMovesRequest.Builder request = PlanMovesRequest.newBuilder().addAllUndrain(read.getDrainedList());
        if (random.chance(0.5)) {
            request.addDrain(node.value());
        }
        MovePlans plans = new MovePlans(world.reports());
        MovePlan plan = plans.plan(read, request.build());
        plans.start(catalog, read, plan);
    }

    /** Goes back to the plan before, or moves some replicas, now and then to a dead node. */
    void moveAnywhere(Namespace.Builder entry) {
        if (earlier.containsKey(entry.getGroup()) && random.chance(0.4)) {
            replan(entry, earlier.get(entry.getGroup()));
            return;
        }
        List<Integer> nodes = new ArrayList<>(entry.getNodesList());
        do {
            nodes.remove(/* index */ random.below(nodes.size()));
        } while (!nodes.isEmpty() && random.chance(0.3));
        if (random.chance(0.1) && !nodes.contains(DEAD_NODE)) {
            nodes.add(DEAD_NODE);
        }
        replan(entry, fill(nodes, entry.getNodesCount(), node -> false));
    }

    /** The nodes of a namespace, with others in place of some, as far as there are any. */
    List<Integer> without(List<Integer> nodes, IntPredicate isAvoided) {
        return fill(nodes.stream().filter(node -> !isAvoided.test(node)).toList(), nodes.size(), isAvoided);
    }

    private List<Integer> fill(List<Integer> kept, int size, IntPredicate isAvoided) {
        List<Integer> free = new ArrayList<>(world.nodes().stream()
                .map(NodeId::value)
                .filter(node -> !kept.contains(node) && !isAvoided.test(node))
                .toList());
        SortedSet<Integer> nodes = new TreeSet<>(kept);
        while (nodes.size() < size && !free.isEmpty()) {
            nodes.add(free.remove(/* index */ random.below(free.size())));
        }
        return List.copyOf(nodes);
    }

    void replan(Namespace.Builder entry, List<Integer> nodes) {
        if (!nodes.equals(entry.getNodesList())) {
            earlier.put(entry.getGroup(), List.copyOf(entry.getNodesList()));
            if (entry.getReady()) {
                NamespaceEdits.replan(entry, nodes);
            } else {
                entry.clearNodes().addAllNodes(nodes);
            }
        }
    }
}
