package io.quorate.server.status;

import io.quorate.admin.status.MemberReport;
import io.quorate.api.Member;
import io.quorate.kv.v1.ClusterHealthReply;
import io.quorate.kv.v1.StatusReply;
import io.quorate.runtime.group.Group;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.peer.PeerDirectory;
import java.util.Optional;
import java.util.function.Function;

/** The engine's part of the status of a node in a cluster. */
public final class ReplicatedReport implements EngineReport {
    private final NodeConfig config;
    private final MemberReport member;
    private final PeerDirectory peers;
    private final OwnHealth health;

    public ReplicatedReport(NodeConfig config, Group group, PeerDirectory peers, OwnHealth health) {

        this.config = config;
        this.member = new MemberReport(group, group.context().transport()::links, peers::clientAddress);
        this.peers = peers;
        this.health = health;
    }

    @Override
    public void addTo(StatusReply.Builder reply) {
        member.addTo(reply);
        reply.setTransport(config.transport()).setStorage(config.storage()).setConfiguredEngine(config.engine());
    }

    @Override
    public StatusReply progress() {
        return member.progress();
    }

    @Override
    public ClusterHealthReply clusterHealth(Function<Member, String> clientAddress) {
        return member.clusterHealth(
                clientAddress, node -> node.equals(config.self()) ? health.needsPerson() : peers.needsPerson(node));
    }

    @Override
    public Optional<String> missingVoters() {
        return member.missingVoters();
    }
}
