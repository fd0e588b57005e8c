package io.quorate.cli.namespace;

import io.quorate.admin.v1.ListNamespacesRequest;
import io.quorate.admin.v1.NamespaceLog;
import io.quorate.admin.v1.NamespaceOverview;
import io.quorate.admin.v1.NamespaceStatus;
import io.quorate.api.NodeId;
import io.quorate.cli.command.Endpoints;
import io.quorate.cli.command.Warning;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.client.KvAdmin;
import io.quorate.kv.client.KvClientException;
import io.quorate.server.placement.RunningQuorum;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** What commands about the whole cluster tell of its further namespaces. */
public record FurtherNamespaces(Endpoints endpoints, PrintWriter err) {
    /** Empty if the cluster cannot have any namespaces. */
    public static NamespaceOverview overview(KvAdmin admin) {
        try {
            return admin.namespaces()
                    .list(ListNamespacesRequest.newBuilder()
                            .setMayBeOutdated(true)
                            .build());
        } catch (KvClientException e) {
            if (e.code().equals(KvErrorCode.UNIMPLEMENTED)) {
                return NamespaceOverview.getDefaultInstance();
            }
            throw e;
        }
    }

    /** Throws a {@link KvClientException} if the cluster does not say. */
    public List<String> names() {
        try (KvAdmin admin = KvAdmin.create(endpoints.configForPart(1))) {
            return overview(admin).getNamespacesList().stream()
                    .map(each -> each.getEntry().getName())
                    .sorted()
                    .toList();
        }
    }

    /** What a node reports of the log of its namespaces; nothing unless it runs. */
    public static NamespaceLog logOf(KvAdmin admin, NodeId node) {
        return logOf(overview(admin), node);
    }

    private static NamespaceLog logOf(NamespaceOverview overview, NodeId node) {
        return overview.getNodesList().stream()
                .filter(each -> each.getNode() == node.value() && each.getUp())
                .map(each -> each.getRoom().getLog())
                .findFirst()
                .orElse(NamespaceLog.getDefaultInstance());
    }

    /** The namespaces that a node could not get back from a majority of their other replicas. */
    public static List<String> dependingOn(KvAdmin admin, NodeId node) {
        return RunningQuorum.allOf(overview(admin)).stream()
                .filter(quorum -> quorum.needs(Set.of(node.value())))
                .map(RunningQuorum::namespace)
                .toList();
    }

    /** Waits until a node that has lost its disk votes again in each namespace that has other replicas. */
    public void awaitRebuilt(NodeId node, Duration timeout) throws InterruptedException {
        if (isKnownToHaveNone()) {
            return;
        }
        err.println("node " + node + " gets its namespaces back from their other replicas");
        try (NamespaceClient client = new NamespaceClient(endpoints, err)) {
            NamespaceOverview rebuilt = client.await(
                    timeout,
                    overview -> logOf(overview, node).getLost()
                            ? List.of("node " + node + " has yet to begin a new log")
                            : lacking(overview, node)
                                    .filter(each -> each.getEntry().getNodesCount() > 1)
                                    .map(NamespaceText::progress)
                                    .toList(),
                    "the node is replaced, and goes on trying; 'quorate namespace list' shows how far it is");
            lacking(rebuilt, node)
                    .forEach(
                            each -> Warning.print(
                                    err,
                                    "namespace "
                                            + each.getEntry().getName()
                                            + " had no other replica; restore it from a backup, or salvage the node's old files"));
        }
    }

    private boolean isKnownToHaveNone() {
        try {
            return names().isEmpty();
        } catch (KvClientException e) {
            return false;
        }
    }

    private static Stream<NamespaceStatus> lacking(NamespaceOverview overview, NodeId node) {
        return overview.getNamespacesList().stream()
                .filter(each -> each.getEntry().getReady()
                        && each.getEntry().getNodesList().contains(node.value()))
                .filter(each -> each.getReplicasList().stream()
                        .noneMatch(replica -> replica.getNode() == node.value()
                                && replica.getState().getVotes()));
    }
}
