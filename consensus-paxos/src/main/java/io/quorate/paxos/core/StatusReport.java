package io.quorate.paxos.core;

import io.quorate.api.EngineStatus;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.runtime.CoreStatus;
import io.quorate.runtime.core.Priority;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Builds the status of a node, as data and as text. */
final class StatusReport {

    private final NodeState node;
    private final KnownLeader leader;
    private final ElectionTimer timer;
    private final PreparePhase preparing;
    private final CatchUp catchUp;

    StatusReport(NodeState node, KnownLeader leader, ElectionTimer timer, PreparePhase preparing, CatchUp catchUp) {
        this.node = node;
        this.leader = leader;
        this.timer = timer;
        this.preparing = preparing;
        this.catchUp = catchUp;
    }

    CoreStatus status() {
        List<EngineStatus.Peer> peers = new ArrayList<>();
        Configuration shown = shown();
        for (Member member : shown.members()) {
            if (!member.id().equals(node.self())) {
                peers.add(peer(member.id()));
            }
        }
        return new CoreStatus(
                role(),
                leader.own().isPresent(),
                leader.id(),
                node.acceptor().promised(),
                node.learner().decided(),
                shown.membership(),
                peers);
    }

    String quorum() {
        return shown().quorums().rule();
    }

    private EngineStatus.Peer peer(NodeId id) {
        Leadership leading = leader.own().orElse(null);
        if (leading != null) {
            Peers peers = leading.peers();
            return new EngineStatus.Peer(
                    id, peers.decidedOf(id), peers.silence(id, node.clock().now()));
        }
        boolean leads = leader.id().equals(Optional.of(id));
        return new EngineStatus.Peer(id, -1, leads ? leader.silence() : -1);
    }

    private Configuration shown() {
        return leader.own()
                .map(leading -> leading.chosenNext().orElse(leading.configuration()))
                .orElse(node.configurations().current());
    }

    private String role() {
        Leadership leading = leader.own().orElse(null);
        if (leading != null) {
            return leading.isComplete() ? "leader" : "recovering";
        }
        if (preparing.isRunning()) {
            return "preparing";
        }
        return timer.isProbing() ? "probing" : node.isVoter() ? "follower" : "learner";
    }

    String explain() {
        Learner learner = node.learner();
        StringBuilder text = new StringBuilder("node " + node.self() + " is " + role());
        text.append(" in ballot ").append(Ballot.text(node.acceptor().promised()));
        text.append(", decided ").append(learner.decided());
        text.append("; ").append(awaited());
        if (learner.isBehind()) {
            text.append("; slot ").append(learner.firstMissing());
            text.append(" is missing of ").append(learner.known());
            text.append(catchUp.isInstalling() ? ", a snapshot is being received" : "");
        }
        return text.append("; quorum ").append(shown().quorums().name()).toString();
    }

    /** Describes what the node is waiting for. */
    private String awaited() {
        Leadership leading = leader.own().orElse(null);
        if (leading != null) {
            return leading.stuck();
        }
        if (preparing.running().isPresent()) {
            return "no promise yet from nodes " + preparing.running().get().silent();
        }
        if (timer.isProbing()) {
            return "no grant yet from nodes " + timer.silent();
        }
        String leads = leader.id().map(id -> "node " + id + " leads").orElse("nobody leads");
        return leads + (!Priority.mayLead(node.config().priority()) ? ", and this node never does" : "");
    }
}
