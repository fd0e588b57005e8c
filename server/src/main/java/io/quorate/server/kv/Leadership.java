package io.quorate.server.kv;

import io.quorate.api.ConsensusEngine;
import io.quorate.api.EngineStatus;
import io.quorate.api.Member;
import java.util.Optional;

/** Finds out whether another node leads, at the cost of one volatile read while this one does. */
final class Leadership {
    private final ConsensusEngine engine;

    /** Only a hint: a proposal at a node that no longer leads is refused by the engine. */
    private volatile boolean leads;

    Leadership(ConsensusEngine engine) {
        this.engine = engine;
        // A standalone engine leads from the start, and sends no event for that.
        this.leads = engine.status().leading();
        engine.addListener(
                event ->
                        leads =
                                event.leader().isPresent()
                                        && event.leader().get().equals(event.node()));
    }

    /** The leader, if it is known and is not this node. */
    Optional<Member> otherLeader() {
        if (leads) {
            return Optional.empty();
        }
        EngineStatus status = engine.status();
        return status.leader()
                .filter(leader -> !leader.equals(status.node()))
                .flatMap(status.membership()::member);
    }
}
