package io.quorate.runtime.core;

import io.quorate.api.ConsensusError;
import io.quorate.api.Membership;
import io.quorate.api.MembershipChange;
import io.quorate.api.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Checks that a membership change leaves enough reachable voters to form a quorum. */
public final class VotesLeft {

    private VotesLeft() {}

    /**
     * The error for a change that would stop the cluster: it removes voters, is not forced, and leaves no quorum of
     * responsive voters. Empty if the change is safe. New voters count as responsive, because the leader waits for them
     * to catch up.
     *
     * @param now the membership before the change
     * @param responds tests whether a current voter has recently responded to the leader
     * @param canDecide tests whether the given responsive nodes form a quorum of the new voters
     */
    public static Optional<ConsensusError> refusal(
            Membership now,
            MembershipChange change,
            Predicate<NodeId> responds,
            Predicate<Predicate<NodeId>> canDecide) {
        List<NodeId> left = new Membership(0, change.members()).voters();
        if (change.forced() || left.containsAll(now.voters())) {
            return Optional.empty();
        }
        List<NodeId> unresponsive = new ArrayList<>(left);
        unresponsive.removeIf(voter -> !now.voters().contains(voter) || responds.test(voter));
        if (unresponsive.isEmpty() || canDecide.test(voter -> !unresponsive.contains(voter))) {
            return Optional.empty();
        }
        return Optional.of(new ConsensusError.Invalid("the cluster would stop: of the voters that are left, "
                + left
                + ", too many do not answer: "
                + unresponsive
                + "; start these again first, or remove them instead"));
    }
}
