package io.quorate.runtime.group;

import io.quorate.api.ConsensusEngine;
import io.quorate.api.EngineStatus;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import io.quorate.runtime.generation.Generation;
import io.quorate.runtime.generation.Generations;
import java.util.List;
import java.util.Optional;

/**
 * A group as one replica sees it. The fields mean what they do in {@link EngineStatus}.
 *
 * @param generation the engine that serves; empty if it cannot be changed
 */
public record GroupView(
        NodeId node,
        Optional<NodeId> leader,
        long epoch,
        long decided,
        Membership membership,
        List<EngineStatus.Peer> peers,
        Optional<Generation> generation) {

    /** The view of this engine's replica. */
    static GroupView of(ConsensusEngine engine, Generations generations) {
        EngineStatus status = engine.status();
        return new GroupView(
                status.node(),
                status.leader(),
                status.epoch(),
                status.decided(),
                status.membership(),
                status.peers(),
                generations.generation());
    }

    /** Whether the membership is decided. An engine shows a new one earlier, by its position. */
    boolean isMembershipDecided() {
        return membership.version() - generation.map(Generation::versions).orElse(0L) <= decided;
    }

    /** What the replica knows of another member; empty for itself. */
    public Optional<EngineStatus.Peer> peer(NodeId id) {
        return peers.stream().filter(peer -> peer.id().equals(id)).findFirst();
    }
}
