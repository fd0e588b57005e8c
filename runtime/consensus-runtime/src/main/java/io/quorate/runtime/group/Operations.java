package io.quorate.runtime.group;

import io.quorate.api.ConsensusEngine;
import io.quorate.api.ConsensusException;
import io.quorate.api.Membership;
import io.quorate.api.MembershipChange;
import io.quorate.api.NodeId;
import io.quorate.runtime.generation.EngineChange;
import io.quorate.runtime.generation.Generation;
import io.quorate.runtime.generation.SwitchableEngine;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * What only a group's leader can do. Stages fail with a {@link ConsensusException}, as those of {@link ConsensusEngine}
 * and {@link SwitchableEngine#changeEngine} do.
 */
public interface Operations {

    /** The members, their progress and the engine, as the leader sees them. */
    CompletionStage<GroupView> view();

    CompletionStage<Membership> changeMembers(MembershipChange change);

    /**
     * Lets another voter lead, and completes with the new leader if it is known.
     *
     * @param target empty for the voter with the longest log
     */
    CompletionStage<Optional<NodeId>> transferLeadership(Optional<NodeId> target);

    CompletionStage<Generation> changeEngine(EngineChange change);
}
