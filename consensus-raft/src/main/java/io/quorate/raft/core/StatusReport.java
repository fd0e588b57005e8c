package io.quorate.raft.core;

import io.quorate.api.EngineStatus;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.runtime.CoreStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Builds the status of a node, as data and as text. */
final class StatusReport {

    private StatusReport() {}

    static CoreStatus of(RaftNode node) {
        List<EngineStatus.Peer> peers = new ArrayList<>();
        for (Member member : node.configuration().membership().members()) {
            if (!member.id().equals(node.self())) {
                peers.add(peer(member.id(), node.role()));
            }
        }
        Role role = node.role();
        return new CoreStatus(
                role.name(),
                role instanceof Leader,
                role.leader(),
                node.term(),
                Math.max(node.commitIndex(), node.decisions().handed()),
                node.configuration().membership(),
                peers);
    }

    private static EngineStatus.Peer peer(NodeId id, Role role) {
        if (role instanceof Leader leader) {
            return leader.replication().status(id);
        }
        long contact = role.leader().equals(Optional.of(id)) ? role.silentTicks() : -1;
        return new EngineStatus.Peer(id, -1, contact);
    }

    /** Describes the node's role and progress, and anything that blocks it. */
    static String explain(RaftNode node) {
        Role role = node.role();
        RaftLog log = node.log();
        StringBuilder text = new StringBuilder();
        text.append("node ").append(node.self()).append(" is ").append(role.name());
        text.append(" in term ").append(node.term());
        if (!(role instanceof Leader)) {
            text.append(role.leader().map(id -> ", follows node " + id).orElse(", and has no contact with a leader"));
        }
        text.append("; committed ").append(node.commitIndex());
        text.append(" of ").append(log.lastIndex());
        if (log.durableIndex() < log.lastIndex()) {
            text.append(", durable here ").append(log.durableIndex());
        }
        if (node.configuration().isJoint()) {
            text.append("; members change");
        }
        if (!node.configuration().contains(node.self())) {
            text.append("; it is not a member");
        }
        if (node.journal().stalledTicks() > node.config().timing().electionTicksMax()) {
            text.append("; its disk makes no progress");
        }
        return text.toString();
    }
}
