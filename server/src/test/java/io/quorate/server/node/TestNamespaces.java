package io.quorate.server.node;

import io.quorate.admin.v1.Namespace;
import io.quorate.admin.v1.NamespaceCatalog;
import io.quorate.kv.protocol.namespace.NamespaceRouter;
import io.quorate.server.catalog.LocalCatalog;
import io.quorate.server.catalog.ReplicaReports;
import io.quorate.server.replica.KvReplica;
import io.quorate.server.replica.OpenNamespaces;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Creates and moves the namespaces of {@link TestNodes} by editing their catalog. */
public final class TestNamespaces {

    private final TestNodes nodes;

    public TestNamespaces(TestNodes nodes) {
        this.nodes = nodes;
    }

    /** A part that a node has once. */
    public <T> T part(int node, Class<T> type) {
        return nodes.node(node).container().beans().getBean(type);
    }

    /** A node's running replica, also that of {@code default}. */
    public KvReplica replica(int node, String namespace) {
        if (namespace.equals(NamespaceRouter.DEFAULT)) {
            return part(node, KvReplica.class);
        }
        OpenNamespaces open = part(node, OpenNamespaces.class);
        return TestNodes.awaitPresent(() -> open.get(namespace));
    }

    public boolean runs(int node, String namespace) {
        return part(node, OpenNamespaces.class).get(namespace).isPresent();
    }

    /** Creates a namespace at the first of its nodes, and waits until it is ready. */
    public void create(String name, String engine, Integer... replicas) {
        change(
                replicas[0],
                catalog -> catalog.addNamespaces(Namespace.newBuilder()
                        .setName(name)
                        .setGroup(1 + catalog.getNamespacesCount() + catalog.getDeletedCount())
                        .setId(name.hashCode())
                        .setEngine(engine)
                        .setFounder(replicas[0])
                        .addAllNodes(List.of(replicas))
                        .setChosenReplicas(replicas.length)
                        .setHistoryVersions(10_000)
                        .setHistoryBytes(8 << 20)));
        awaitSettled(replicas[0], name);
    }

    /** Gives a namespace other nodes, at the first of them, and waits until it is there. */
    public void move(String name, Integer... replicas) {
        edit(
                replicas[0],
                name,
                namespace -> namespace
                        .addAllJoining(Stream.of(replicas)
                                .filter(node -> !namespace.getNodesList().contains(node))
                                .toList())
                        .clearNodes()
                        .addAllNodes(List.of(replicas))
                        .setChosenReplicas(replicas.length)
                        .setPhase(Namespace.Phase.MOVING));
        awaitSettled(replicas[0], name);
    }

    /** Gives up the log of a node's further namespaces, once the node reports it as lost. */
    public void replaceLog(int node) {
        TestNodes.await(() -> part(node, ReplicaReports.class).ownLog().getLost());
        change(node, catalog -> catalog.addReplaced(node));
    }

    public void edit(int node, String name, Consumer<Namespace.Builder> edit) {
        change(
                node,
                catalog -> catalog.getNamespacesBuilderList().stream()
                        .filter(each -> each.getName().equals(name))
                        .forEach(edit));
    }

    public void change(int node, Consumer<NamespaceCatalog.Builder> edit) {
        LocalCatalog catalog = part(node, LocalCatalog.class);
        catalog.change(edit)
                .thenCompose(stored -> catalog.awaitMembers())
                .toCompletableFuture()
                .join();
    }

    private void awaitSettled(int node, String name) {
        LocalCatalog catalog = part(node, LocalCatalog.class);
        TestNodes.await(() -> catalog.known(name).orElseThrow().getPhase() == Namespace.Phase.SETTLED);
        catalog.awaitMembers().toCompletableFuture().join();
    }
}
