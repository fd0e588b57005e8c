package io.quorate.server.status;

import io.quorate.api.Member;
import io.quorate.kv.v1.ClusterHealthReply;
import io.quorate.kv.v1.StatusReply;
import java.util.Optional;
import java.util.function.Function;

/** The engine's part of the status, which differs between a member and a standalone node. */
public interface EngineReport extends StatusPart {

    /**
     * A partial status, with only the log positions, the leader, the epoch, the members and the links to peers. It is
     * cheap enough to be sampled every second.
     */
    StatusReply progress();

    /**
     * The health of the whole cluster.
     *
     * @param clientAddress returns the address at which a member serves clients; empty if unknown
     * @throws io.quorate.api.ConsensusException with {@link io.quorate.api.ConsensusError.NotLeader} if this node is in
     *     a cluster and is not its leader
     */
    ClusterHealthReply clusterHealth(Function<Member, String> clientAddress);

    /** The reason why there is no leader, if too few voters are up. */
    Optional<String> missingVoters();
}
