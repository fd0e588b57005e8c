package io.quorate.bench.cluster;

import io.quorate.api.ConsensusEngine;
import io.quorate.api.EngineStatus;
import io.quorate.api.PeerLink;
import io.quorate.api.Replica;
import io.quorate.kv.v1.LinkStatus;
import io.quorate.kv.v1.StatusReply;

/**
 * The status that a node reports about itself.
 *
 * @param leading whether the node believes that it is the leader
 * @param decided the highest position that the node knows to be decided
 * @param logSyncs how often the node has synced its log; 0 if the engine does not count that
 * @param sentBytes what its transport has sent to its peers
 * @param explanation the status in words
 */
public record NodeStatus(
        boolean leading,
        long epoch,
        long decided,
        long applied,
        long logSyncs,
        long sentBytes,
        String explanation) {

    private static final String LOG_SYNCS = "log_syncs";

    public static NodeStatus of(Replica replica) {
        ConsensusEngine engine = replica.engine();
        EngineStatus status = engine.status();
        return new NodeStatus(
                status.leading(),
                status.epoch(),
                status.decided(),
                status.applied(),
                engine.counters().getOrDefault(LOG_SYNCS, 0L),
                replica.links().stream().mapToLong(PeerLink::wireBytes).sum(),
                engine.explain());
    }

    public static NodeStatus of(StatusReply reply) {
        return new NodeStatus(
                reply.getLeading(),
                reply.getEpoch(),
                reply.getDecided(),
                reply.getApplied(),
                reply.getCountersOrDefault(LOG_SYNCS, 0),
                reply.getLinksList().stream().mapToLong(LinkStatus::getWireBytes).sum(),
                "node " + reply.getNode() + " " + reply.getExplanation());
    }
}
