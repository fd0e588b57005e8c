package io.quorate.server.namespace;

import io.quorate.api.ConsensusEngine;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import io.quorate.kv.v1.ConcernStatus;
import io.quorate.kv.v1.StatusReply;
import io.quorate.runtime.support.FolderConcern;
import io.quorate.server.replica.KvReplica;
import io.quorate.server.status.ConcernKind;
import io.quorate.server.status.OpenPorts;
import io.quorate.server.status.StatusFilter;
import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;

/**
 * Makes a status that of a further namespace: it adds the name, gives the members their real addresses, and leaves out
 * the concerns that only the node's own status should have.
 */
final class NamespaceReport implements StatusFilter {

    private static final Set<String> OF_THE_NODE =
            Set.of(ConcernKind.DISK_LOW.word(), ConcernKind.DISK_CHECK.word(), FolderConcern.KIND);

    private final String name;
    private final ConsensusEngine cluster;
    private final OpenPorts ports;
    private final Path nodeFolder;

    NamespaceReport(String name, KvReplica ofDefault) {
        this.name = name;
        this.cluster = ofDefault.engine();
        this.ports = ofDefault.ports();
        this.nodeFolder = ofDefault.home().config().dataDirectory();
    }

    @Override
    public void adapt(StatusReply.Builder status) {
        status.setNamespaceName(name)
                .clearDataBytes()
                .setConfiguredEngine(status.getEngine())
                .setExplanation(withoutPaths(status.getExplanation()));
        ports.page().ifPresent(page -> status.setPage(page + "/namespaces/" + name + "/"));
        Membership nodes = cluster.status().membership();
        status.getMembersBuilderList()
                .forEach(member ->
                        nodes.member(NodeId.of(member.getNode())).ifPresent(node -> member.setAddress(node.address())));
        List<ConcernStatus> own = status.getConcernsList().stream()
                .filter(concern -> !OF_THE_NODE.contains(concern.getKind()))
                .map(this::named)
                .toList();
        status.clearConcerns().addAllConcerns(own);
        if (status.hasBackup()) {
            status.getBackupBuilder().setProblem(withoutPaths(status.getBackup().getProblem()));
        }
    }

    private ConcernStatus named(ConcernStatus concern) {
        String problem = withoutPaths(concern.getProblem());
        String mention = "namespace " + name;
        return concern.toBuilder()
                .setRemedy(withoutPaths(concern.getRemedy()))
                .setProblem(problem.contains(mention) ? problem : "in " + mention + ", " + problem)
                .build();
    }

    private String withoutPaths(String text) {
        return text.replace(nodeFolder + File.separator, "");
    }
}
