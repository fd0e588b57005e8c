package io.quorate.runtime.node;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.ProposalResult;
import io.quorate.runtime.group.Group;
import java.util.concurrent.CompletionStage;

/**
 * A group of a {@link NestedNode}. Its owner, the server, has its own sessions and its own log of events, and moves its
 * own replicas.
 */
final class HostedServerGroup extends HostedGroup {

    private final Group group;
    private final Bytes blank;

    /** @param blank the state machine's command that changes nothing */
    HostedServerGroup(Plan plan, Bytes blank) {
        super(plan);
        this.blank = blank;
        this.group = builder().build();
        adopt(group, group);
    }

    @Override
    Group group() {
        return group;
    }

    @Override
    void startGroup() {
        group.start();
    }

    @Override
    CompletionStage<ProposalResult> proposeBlank() {
        return engine().propose(blank);
    }

    @Override
    void failRequests(ConsensusError why) {
        group.stopFor(why);
    }
}
