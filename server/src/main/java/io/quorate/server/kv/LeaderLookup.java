package io.quorate.server.kv;

import io.quorate.api.ConsensusEngine;
import io.quorate.api.EngineStatus;
import io.quorate.api.Member;
import java.util.Optional;

/** Finds out whether another node leads. On the leader, that costs one volatile read. */
final class LeaderLookup {
    private final ConsensusEngine engine;

    /** Whether this node leads. Only a hint: the engine refuses the proposals of a former leader. */
    private volatile boolean leads;

    LeaderLookup(ConsensusEngine engine) {
        this.engine = engine;
        // A standalone engine leads from the start, and sends no event for that.
        this.leads = engine.status().leading();
        engine.addListener(event ->
                leads = event.leader().isPresent() && event.leader().get().equals(event.node()));
    }

    /** The leader, if it is known and is not this node. */
    Optional<Member> otherLeader() {
        if (leads) {
            return Optional.empty();
        }
        EngineStatus status = engine.status();
        return status.leader().filter(leader -> !leader.equals(status.node())).flatMap(status.membership()::member);
    }
}
