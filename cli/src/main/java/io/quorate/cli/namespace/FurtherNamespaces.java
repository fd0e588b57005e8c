package io.quorate.cli.namespace;

import io.quorate.admin.v1.ListNamespacesRequest;
import io.quorate.admin.v1.NamespaceOverview;
import io.quorate.admin.v1.NamespaceStatus;
import io.quorate.api.NodeId;
import io.quorate.cli.command.Endpoints;
import io.quorate.cli.command.Warning;
import io.quorate.kv.client.KvAdmin;
import io.quorate.kv.client.KvClientException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** What commands about the whole cluster tell of its further namespaces. */
public record FurtherNamespaces(Endpoints endpoints, PrintWriter err) {
    /** None also if the cluster cannot have any, or does not say. */
    public List<String> names() {
        try (KvAdmin admin = KvAdmin.create(endpoints.configForPart(1))) {
            return admin
                    .namespaces()
                    .list(ListNamespacesRequest.newBuilder().setMayBeOutdated(true).build())
                    .getNamespacesList()
                    .stream()
                    .map(each -> each.getEntry().getName())
                    .sorted()
                    .toList();
        } catch (KvClientException e) {
            return List.of();
        }
    }

    /**
     * Waits until a node that has lost its disk votes again in each namespace that has other
     * replicas.
     */
    public void awaitRebuilt(NodeId node, Duration timeout) throws InterruptedException {
        if (names().isEmpty()) {
            return;
        }
        err.println("node " + node + " gets its namespaces back from their other replicas");
        try (NamespaceClient client = new NamespaceClient(endpoints, err)) {
            NamespaceOverview rebuilt =
                    client.await(
                            timeout,
                            overview ->
                                    lacking(overview, node)
                                            .filter(each -> each.getEntry().getNodesCount() > 1)
                                            .map(NamespaceText::progress)
                                            .toList(),
                            "the node is replaced, and goes on trying; 'quorate namespace list' shows how far it is");
            lacking(rebuilt, node)
                    .forEach(
                            each ->
                                    Warning.print(
                                            err,
                                            "namespace "
                                                    + each.getEntry().getName()
                                                    + " had no other replica; restore it from a backup, or salvage the node's old files"));
        }
    }

    private static Stream<NamespaceStatus> lacking(NamespaceOverview overview, NodeId node) {
        return overview.getNamespacesList().stream()
                .filter(
                        each ->
                                each.getEntry().getReady()
                                        && each.getEntry().getNodesList().contains(node.value()))
                .filter(
                        each ->
                                each.getReplicasList().stream()
                                        .noneMatch(
                                                replica ->
                                                        replica.getNode() == node.value()
                                                                && replica.getState().getVotes()));
    }
}
