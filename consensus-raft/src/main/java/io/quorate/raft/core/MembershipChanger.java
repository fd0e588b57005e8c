package io.quorate.raft.core;

import io.quorate.api.ConsensusError;
import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.MembershipChange;
import io.quorate.api.NodeId;
import io.quorate.runtime.Effects;
import io.quorate.runtime.core.CatchUpWatch;
import io.quorate.runtime.core.VotesLeft;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Runs membership changes on the leader, one at a time (§6). New voters join as learners first. When they have caught
 * up, the group moves through a joint configuration to the new one.
 *
 * <p>Invariant: at most one configuration in the log is uncommitted.
 *
 * <p>Invariant: a member counts for a change only if it has answered a message that was sent after the request. An
 * earlier answer may be of any age, since a core that sleeps counts no ticks.
 */
final class MembershipChanger {

    /** How many election timeouts a leader waits for new members to catch up. */
    private static final long CATCH_UP_TIMEOUTS = 20;

    /** @param sequence the sequence number of the first message after the request */
    private record Change(long id, MembershipChange request, long sequence, long deadlineTick, CatchUpWatch catchUp) {}

    private final RaftNode node;
    private final Leader leader;
    private @Nullable Change change;

    MembershipChanger(RaftNode node, Leader leader) {
        this.node = node;
        this.leader = leader;
    }

    void onRequested(long id, MembershipChange request, Effects<RaftMessage> effects) {
        Optional<ConsensusError> refusal = refusal(request);
        if (refusal.isPresent()) {
            effects.refuse(id, refusal.get());
            return;
        }
        if (request.members().equals(node.configuration().members())) {
            effects.complete(id);
            return;
        }
        long timeoutTicks = CATCH_UP_TIMEOUTS * node.timeoutTicks();
        long sequence = leader.replication().nextSequence();
        change = new Change(id, request, sequence, node.now() + timeoutTicks, new CatchUpWatch());
        if (!node.configuration().hasVotersOf(request.members())) {
            leader.replication().heartbeat(effects);
        }
        advance(effects);
    }

    private Optional<ConsensusError> refusal(MembershipChange request) {
        Configuration current = node.configuration();
        if (!leader.hasCommittedInTerm()) {
            return Optional.of(new ConsensusError.NotLeader(Optional.empty()));
        }
        if (isInProgress()) {
            return Optional.of(new ConsensusError.Overloaded("membership changes", 1));
        }
        if (request.expectedVersion() != current.index()) {
            return Optional.of(new ConsensusError.StaleMembership(request.expectedVersion(), current.index()));
        }
        try {
            new Configuration(current.index(), withLearners(current, request.members()), List.of());
            return tooFewLeft(current, request, leader::isReachable);
        } catch (IllegalArgumentException e) {
            return Optional.of(new ConsensusError.Invalid(String.valueOf(e.getMessage())));
        }
    }

    private static Optional<ConsensusError> tooFewLeft(
            Configuration current, MembershipChange request, Predicate<NodeId> isReachable) {
        Configuration joint = new Configuration(current.index(), request.members(), current.members());
        return VotesLeft.refusal(
                current.membership(), request, isReachable, joint.quorum().incoming()::isReachedBy);
    }

    private boolean isCommitted() {
        return node.configuration().index() <= node.commitIndex();
    }

    /** Takes the next step of a change if the configuration entry of the previous step is committed. */
    void advance(Effects<RaftMessage> effects) {
        if (!leader.hasCommittedInTerm() || !isCommitted()) {
            return;
        }
        Configuration current = node.configuration();
        if (current.isJoint()) {
            // Complete the change by appending the new configuration, even if an earlier leader
            // appended the joint one.
            leader.appendConfiguration(current.members(), List.of(), effects);
        } else if (change != null) {
            advance(change, current, effects);
        }
        if (isCommitted() && !node.configuration().isVoter(node.self())) {
            leader.leave(effects);
        }
    }

    private void advance(Change wanted, Configuration current, Effects<RaftMessage> effects) {
        List<Member> target = wanted.request().members();
        if (current.members().equals(target)) {
            change = null;
            effects.complete(wanted.id());
        } else if (current.hasVotersOf(target)) {
            leader.appendConfiguration(target, List.of(), effects);
        } else if (tooFewLeft(current, wanted.request(), id -> hasAnswered(id, wanted))
                .isPresent()) {
            refuseIfSilent(wanted, current, effects);
        } else if (!containsAllVoters(current, target)) {
            leader.appendConfiguration(withLearners(current, target), List.of(), effects);
        } else if (haveCaughtUp(current, wanted)) {
            leader.appendConfiguration(target, current.members(), effects);
        }
    }

    private boolean hasAnswered(NodeId member, Change wanted) {
        return member.equals(node.self())
                || (leader.isReachable(member) && leader.replication().ackedSequence(member) >= wanted.sequence());
    }

    /**
     * Ends the wait for the voters that will remain, once too many have been silent for an election timeout. Without
     * them, the joint configuration would have no quorum, and could not be undone.
     */
    private void refuseIfSilent(Change wanted, Configuration current, Effects<RaftMessage> effects) {
        MembershipChange request = wanted.request();
        boolean isUntouched = current.index() == request.expectedVersion();
        Optional<ConsensusError> refusal = tooFewLeft(current, request, leader::isReachable);
        if (isUntouched && refusal.isPresent()) {
            change = null;
            effects.refuse(wanted.id(), refusal.get());
        }
    }

    private static boolean containsAllVoters(Configuration current, List<Member> target) {
        for (Member member : target) {
            if (member.isVoter() && !current.contains(member.id())) {
                return false;
            }
        }
        return true;
    }

    private static List<Member> withLearners(Configuration current, List<Member> target) {
        List<Member> members = new ArrayList<>(current.members());
        for (Member member : target) {
            if (!current.contains(member.id())) {
                members.add(new Member(member.id(), member.address(), member.clientAddress(), Member.Role.LEARNER));
            }
        }
        return new Membership(0, members).members();
    }

    private boolean haveCaughtUp(Configuration current, Change wanted) {
        long goal = wanted.catchUp()
                .goal(node.commitIndex(), node.duration(node.now()).toNanos());
        for (Member member : wanted.request().members()) {
            NodeId id = member.id();
            boolean promoted = member.isVoter() && !current.isVoter(id);
            if (promoted && !(hasAnswered(id, wanted) && leader.replication().hasReached(id, goal))) {
                return false;
            }
        }
        return true;
    }

    boolean isInProgress() {
        return change != null || node.configuration().isJoint() || !isCommitted();
    }

    void onTick(Effects<RaftMessage> effects) {
        Change late = change;
        if (late != null && late.deadlineTick() <= node.now()) {
            change = null;
            long timeoutTicks = CATCH_UP_TIMEOUTS * node.timeoutTicks();
            effects.giveUp(late.id(), new ConsensusError.Timeout(node.duration(timeoutTicks)));
        }
        advance(effects);
    }

    void end(Effects<RaftMessage> effects) {
        if (change != null) {
            effects.giveUp(change.id(), new ConsensusError.LeadershipLost("the leader changed with the members"));
        }
    }
}
