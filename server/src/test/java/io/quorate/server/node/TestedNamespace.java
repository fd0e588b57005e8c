package io.quorate.server.node;

import static org.assertj.core.api.Assertions.catchThrowable;

import io.quorate.admin.v1.ReplicaState;
import io.quorate.api.ConsensusError;
import io.quorate.api.NodeId;
import io.quorate.kv.client.KvClient;
import io.quorate.kv.protocol.namespace.NamespaceRouter;
import io.quorate.server.catalog.ReplicaReports;
import io.quorate.server.replica.KvReplica;
import io.quorate.server.replica.OpenNamespaces;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The namespace that a test takes as its parameter: {@code default}, or the cluster's only further one. They differ in
 * where their files are, and in that a failure of {@code default} stops its node.
 */
public record TestedNamespace(String name) {

    boolean isDefault() {
        return name.equals(NamespaceRouter.DEFAULT);
    }

    /** Gives it a replica at each of the first nodes. */
    public void create(TestNodes nodes, int count, String engine) {
        if (!isDefault()) {
            new TestNamespaces(nodes)
                    .create(
                            name,
                            engine,
                            IntStream.rangeClosed(1, count).boxed().toArray(Integer[]::new));
        }
    }

    public KvClient client(String... addresses) {
        return KvClient.create(TestNodes.patient(List.of(addresses)).inNamespace(name));
    }

    KvReplica replica(TestNodes nodes, int node) {
        return new TestNamespaces(nodes).replica(node, name);
    }

    /** Waits until a node leads it, and returns that node. Each running node must have a replica. */
    int awaitLeader(TestNodes nodes) {
        nodes.ids().forEach(node -> replica(nodes, node));
        return TestNodes.awaitPresent(() -> nodes.ids().stream()
                .filter(node -> replica(nodes, node).engine().status().leading())
                .findFirst());
    }

    /** Until a node runs its own replica, it relays reads to another. */
    void awaitReplica(Node node) {
        OpenNamespaces open = node.container().beans().getBean(OpenNamespaces.class);
        TestNodes.await(() -> isDefault() || open.get(name).isPresent());
    }

    /** The folder with a replica's store and marks. */
    Path folder(Path ofNode) {
        return isDefault() ? ofNode : ofNode.resolve("namespaces/1");
    }

    Path log(Path ofNode) {
        return ofNode.resolve(isDefault() ? "consensus" : "namespaces/log");
    }

    /** Waits until a replica fails. */
    static ConsensusError failureOf(KvReplica replica) {
        return replica.shutdown()
                .onFailure(Runnable::run)
                .toCompletableFuture()
                .orTimeout(1, TimeUnit.MINUTES)
                .join();
    }

    /** Does for a failed replica what a supervisor would. A node restarts its further ones itself. */
    void restart(TestNodes nodes, int node, KvReplica failed) {
        if (isDefault()) {
            nodes.stop(node);
            nodes.start(node);
        }
        TestNodes.await(() -> !replica(nodes, node).equals(failed));
    }

    /** Starts a node whose replica cannot run, and returns why. */
    String refusalAtStart(TestNodes nodes, int node) {
        if (isDefault()) {
            return String.valueOf(catchThrowable(() -> nodes.start(node)));
        }
        nodes.start(node);
        TestNodes.await(() -> !problem(nodes, node).isEmpty());
        return problem(nodes, node);
    }

    /** What a node reports as wrong with its further replica. */
    static String problem(TestNodes nodes, int node) {
        return new TestNamespaces(nodes)
                .part(node, ReplicaReports.class).of(NodeId.of(node)).values().stream()
                        .map(ReplicaState::getProblem)
                        .collect(Collectors.joining());
    }
}
