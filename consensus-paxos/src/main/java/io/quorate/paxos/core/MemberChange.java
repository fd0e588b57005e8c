package io.quorate.paxos.core;

import io.quorate.api.ConsensusError;
import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.MembershipChange;
import io.quorate.api.NodeId;
import io.quorate.runtime.Effects;
import io.quorate.runtime.core.CatchUpWatch;
import io.quorate.runtime.core.VotesLeft;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Runs a membership change on the leader, from the request until an accept quorum of the new voters knows the new
 * configuration. New voters join as learners, and are promoted when they have caught up.
 *
 * <p>Invariant: a member counts for a change only if it has answered a message that was sent after the request. An
 * earlier answer may be of any age, since a core that sleeps counts no ticks.
 */
final class MemberChange {

    /** How many election timeouts a leader waits for new members to catch up. */
    private static final long CATCH_UP_TIMEOUTS = 20;

    /** @param seq the sequence number of the first message after the request */
    private record Request(
            long id, MembershipChange change, String quorum, long seq, long deadline, CatchUpWatch catchUp) {

        List<Member> members() {
            return change.members();
        }

        boolean isMetBy(Configuration configuration) {
            return members().equals(configuration.members())
                    && quorum.equals(configuration.quorums().name());
        }

        Configuration under(long version) {
            return Configuration.of(version, version, members(), quorum);
        }
    }

    private final PaxosConfig config;
    private final Configuration.QuorumRule rule;
    private final Duration tick;
    private @Nullable Request request;

    MemberChange(PaxosConfig config, Configuration.QuorumRule rule, Duration tick) {
        this.config = config;
        this.rule = rule;
        this.tick = tick;
    }

    private long timeoutTicks() {
        return CATCH_UP_TIMEOUTS * config.electionTicks();
    }

    void begin(long id, MembershipChange change, Leadership leading, long now, Effects<PaxosMessage> effects) {
        Configuration current = leading.configuration();
        List<NodeId> voters = new Membership(0, change.members()).voters();
        Request wanted = new Request(
                id, change, rule.among(voters), leading.nextSeq(), now + timeoutTicks(), new CatchUpWatch());
        Optional<ConsensusError> refusal = refusal(wanted, leading, now);
        if (refusal.isPresent()) {
            effects.refuse(id, refusal.get());
        } else if (wanted.isMetBy(current)) {
            effects.complete(id);
        } else {
            request = wanted;
            leading.heartbeat(effects);
        }
    }

    private Optional<ConsensusError> refusal(Request wanted, Leadership leading, long now) {
        MembershipChange change = wanted.change();
        if (request != null || leading.isFenced()) {
            return Optional.of(new ConsensusError.Overloaded("membership changes", 1));
        }
        if (!leading.isComplete()) {
            return Optional.of(new ConsensusError.NotLeader(Optional.empty()));
        }
        Configuration current = leading.configuration();
        if (change.expectedVersion() != current.version()) {
            return Optional.of(new ConsensusError.StaleMembership(change.expectedVersion(), current.version()));
        }
        try {
            Configuration.of(
                    current.version(),
                    current.version(),
                    withLearners(current, wanted.members()),
                    current.quorums().name());
            return tooFewLeft(wanted, current, inContact(leading, now));
        } catch (IllegalArgumentException e) {
            return Optional.of(new ConsensusError.Invalid(String.valueOf(e.getMessage())));
        }
    }

    private long inContact(Leadership leading, long now) {
        return leading.peers().inContact(leading.configuration(), now, config.electionTicks());
    }

    /** @param responding the bit mask of the voters of {@code current} that respond */
    private static Optional<ConsensusError> tooFewLeft(Request wanted, Configuration current, long responding) {
        Quorums left = wanted.under(current.version()).quorums();
        return VotesLeft.refusal(
                current.membership(),
                wanted.change(),
                voter -> (responding & current.quorums().bit(voter)) != 0,
                isReachable -> hasBothQuorums(left, isReachable));
    }

    private static boolean hasBothQuorums(Quorums left, Predicate<NodeId> isReachable) {
        long mask = 0;
        for (NodeId voter : left.voters()) {
            mask |= isReachable.test(voter) ? left.bit(voter) : 0;
        }
        return left.canPrepare(mask) && left.canAccept(mask);
    }

    /** The current members, plus the new voters as learners. */
    private static List<Member> withLearners(Configuration current, List<Member> wanted) {
        List<Member> members = new ArrayList<>(current.members());
        for (Member member : wanted) {
            if (member.isVoter() && !current.contains(member.id())) {
                members.add(new Member(member.id(), member.address(), member.clientAddress(), Member.Role.LEARNER));
            }
        }
        return new Membership(current.version(), members).members();
    }

    /**
     * Takes the next step of the change, if one is possible.
     *
     * @param ownDecided the decided position of this node itself
     */
    void advance(Leadership leading, long ownDecided, long now, Effects<PaxosMessage> effects) {
        Request wanted = request;
        if (wanted == null) {
            return;
        }
        Configuration governing = leading.chosenNext().orElse(leading.configuration());
        if (wanted.isMetBy(governing)) {
            if (leading.peers().isKnownToQuorum(governing, ownDecided)) {
                request = null;
                effects.complete(wanted.id());
            }
        } else if (now >= wanted.deadline()) {
            request = null;
            Duration timeout = tick.multipliedBy(timeoutTicks());
            effects.giveUp(wanted.id(), new ConsensusError.Timeout(timeout));
        } else if (!leading.isFenced() && leading.isComplete()) {
            propose(wanted, leading, now, effects);
        }
    }

    private void propose(Request wanted, Leadership leading, long now, Effects<PaxosMessage> effects) {
        Configuration current = leading.configuration();
        List<Member> first = withLearners(current, wanted.members());
        long answered = inContact(leading, now) & leading.peers().acknowledged(current, wanted.seq());
        if (tooFewLeft(wanted, current, answered).isPresent()) {
            refuseIfSilent(wanted, leading, now, effects);
        } else if (!first.equals(current.members())) {
            leading.propose(first, current.quorums().name(), now, effects);
        } else if (wanted.change().forced() || areVotersReady(wanted, leading, now)) {
            leading.propose(wanted.members(), wanted.quorum(), now, effects);
        }
    }

    /**
     * Ends the wait for the voters that will remain, once too many have been silent for an election timeout. A change
     * that has added its learners has had an effect, and so waits for its deadline.
     */
    private void refuseIfSilent(Request wanted, Leadership leading, long now, Effects<PaxosMessage> effects) {
        Configuration current = leading.configuration();
        Optional<ConsensusError> refusal = tooFewLeft(wanted, current, inContact(leading, now));
        if (current.version() == wanted.change().expectedVersion() && refusal.isPresent()) {
            request = null;
            effects.refuse(wanted.id(), refusal.get());
        }
    }

    private boolean areVotersReady(Request wanted, Leadership leading, long now) {
        Configuration current = leading.configuration();
        long goal = wanted.catchUp().goal(leading.committed(), tick.toNanos() * now);
        return leading.peers()
                .areReady(current, wanted.under(current.version()), goal, wanted.seq(), now, config.electionTicks());
    }

    /** Whether a change is running. */
    boolean isRunning() {
        return request != null;
    }

    /** Aborts the change, because this node has stopped leading. */
    void end(String why, Effects<PaxosMessage> effects) {
        if (request != null) {
            effects.giveUp(request.id(), new ConsensusError.LeadershipLost(why));
            request = null;
        }
    }
}
