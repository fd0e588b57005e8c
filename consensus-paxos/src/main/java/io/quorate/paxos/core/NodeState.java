package io.quorate.paxos.core;

import io.quorate.api.NodeId;
import io.quorate.runtime.core.Priority;

/** The state that the parts of a node share: its identity, settings and time, and its stored and learned slots. */
record NodeState(
        NodeId self,
        PaxosConfig config,
        Clock clock,
        Acceptor acceptor,
        Learner learner,
        Configurations configurations) {

    /**
     * The shortest election timeout over the present links, which is also the longest silence of a peer that counts as
     * in contact.
     */
    int contactTicks() {
        return config.electionTicks() + clock.roundTripTicks();
    }

    /** Whether this node seeks and accepts leadership, if it votes. */
    boolean mayLead() {
        return Priority.mayLead(config.priority())
                && !learner.isApplyStalled()
                && !acceptor.isDiskStalled()
                && !learner.isJoining();
    }

    /** Whether this node votes, as far as it knows. */
    boolean isVoter() {
        return configurations.current().isVoter(self);
    }
}
