package io.quorate.paxos.core;

import static io.quorate.runtime.Invariant.check;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.EngineEvent;
import io.quorate.api.NodeId;
import io.quorate.paxos.core.PaxosMessage.Accepted;
import io.quorate.paxos.core.PaxosMessage.LeadNow;
import io.quorate.paxos.core.PaxosMessage.Nack;
import io.quorate.paxos.core.PaxosMessage.ProbeReply;
import io.quorate.paxos.core.PaxosMessage.Promise;
import io.quorate.paxos.core.PaxosMessage.Values;
import io.quorate.runtime.Effects;
import io.quorate.runtime.core.HeartbeatPace;
import io.quorate.runtime.core.IdleTicks;
import io.quorate.runtime.core.LeasePromise;
import io.quorate.runtime.core.Priority;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The role of this node: it follows, prepares (phase 1) or leads (phase 2). Every change of role happens here:
 *
 * <ul>
 *   <li>to prepare: a prepare quorum has granted its probe, or the leader has sent {@link LeadNow}
 *   <li>to lead: a prepare quorum has promised its ballot, and this node has all the previously accepted values that it
 *       must propose again
 *   <li>to follow another node: that node proposes in a ballot not below the one promised here
 *   <li>to follow no leader: a higher ballot is promised, or this node cannot continue to prepare or lead
 * </ul>
 *
 * <p>Invariant: a node that leads has promised no ballot but its own.
 */
final class Roles {

    private final NodeState node;
    private final KnownLeader leader;
    private final Support support;
    private final LeasePromise leasePromise;
    private final HeartbeatPace pace;
    private final ElectionTimer timer;
    private final PreparePhase preparing;
    private final LeadershipTransfer transfer;
    private final PriorityTakeover takeover;
    private final MemberChange memberChange;
    private final Reads reads;

    /** The proposer role; null while this node does not lead. */
    private @Nullable Proposer proposer;

    Roles(
            NodeState node,
            KnownLeader leader,
            Support support,
            LeasePromise leasePromise,
            HeartbeatPace pace,
            ElectionTimer timer,
            PreparePhase preparing,
            LeadershipTransfer transfer,
            PriorityTakeover takeover,
            MemberChange memberChange,
            Reads reads) {
        this.node = node;
        this.leader = leader;
        this.support = support;
        this.leasePromise = leasePromise;
        this.pace = pace;
        this.timer = timer;
        this.preparing = preparing;
        this.transfer = transfer;
        this.takeover = takeover;
        this.memberChange = memberChange;
        this.reads = reads;
    }

    boolean isCandidate() {
        return preparing.isRunning();
    }

    // ---- changes ----

    /** Follows this leader, or none, from any previous role. */
    void follow(Optional<NodeId> newLeader, String why, Effects<PaxosMessage> effects) {
        boolean changed = !leader.id().equals(newLeader);
        Proposer ended = proposer;
        proposer = null;
        leader.becomes(newLeader);
        preparing.end();
        timer.restart();
        if (ended != null) {
            effects.endLeases();
            effects.abandonProposals(new ConsensusError.LeadershipLost(why));
            memberChange.end(why, effects);
            ended.end(leader.notLeader(), effects);
        }
        if (changed) {
            reads.leaderIsGone(effects);
            effects.event(EngineEvent.Kind.LEADER_CHANGED, node.learner().decided(), why);
        }
        transfer.leaderIs(newLeader, why, effects);
    }

    private void stepDown(String why, Effects<PaxosMessage> effects) {
        follow(Optional.empty(), why, effects);
    }

    /**
     * Promises a new ballot of this node, and starts phase 1.
     *
     * @param released the ballot of the leader that is transferring leadership to this node, or {@link Ballot#NONE}
     */
    private void prepare(long released, Effects<PaxosMessage> effects) {
        long ballot = timer.nextBallot();
        check(
                support.isAllowed(node.self(), released),
                "leases are kept: ballot %d during the lease promise to ballot %d",
                ballot,
                node.acceptor().promised());
        stepDown("campaigns with ballot " + Ballot.text(ballot), effects);
        timer.observeBallot(ballot);
        node.acceptor().promise(ballot, effects);
        timer.onElection();
        effects.event(
                EngineEvent.Kind.ROLE_CHANGED,
                node.learner().decided(),
                "candidate with ballot " + Ballot.text(ballot));
        preparing.begin(ballot, released, effects);
    }

    /** Advances phase 1, and starts to lead once it is complete. */
    void leadIfPrepared(Effects<PaxosMessage> effects) {
        switch (preparing.advance(proposer != null, effects)) {
            case OPEN -> {}
            case WON -> lead(preparing.running().orElseThrow(), effects);
            case OVERTAKEN -> stepDown("other members were chosen after it", effects);
            case REMOVED -> stepDown("does not vote any more", effects);
        }
    }

    private void lead(Candidate won, Effects<PaxosMessage> effects) {
        long promised = node.acceptor().promised();
        check(
                promised == won.ballot() && node.acceptor().isPromiseDurable(),
                "own ballots are durable first: leads %d with a promise of %d",
                won.ballot(),
                promised);
        preparing.end();
        List<Value> plan = won.plan(node.acceptor());
        long now = node.clock().now();
        if (proposer != null) {
            proposer.leadership().enter(won, plan, now);
            node.learner().observeDecided(won.base());
            return;
        }
        Leadership started = new Leadership(won, node, leasePromise);
        started.enter(won, plan, now);
        proposer = new Proposer(node, started, transfer, takeover, memberChange, reads, pace);
        leader.becomes(started);
        transfer.leaderIs(leader.id(), "the node leads again", effects);
        node.learner().observeDecided(won.base());
        effects.event(
                EngineEvent.Kind.LEADER_CHANGED,
                node.learner().decided(),
                "leads with ballot "
                        + Ballot.text(won.ballot())
                        + " from slot "
                        + (won.base() + 1)
                        + " on, "
                        + (started.nextSlot() - won.base() - 1)
                        + " slots to finish");
    }

    // ---- time ----

    /**
     * Handles a tick.
     *
     * @param installing whether this node is receiving a snapshot
     */
    void onTick(boolean installing, Effects<PaxosMessage> effects) {
        Proposer leading = proposer;
        if (leading != null) {
            tickLeader(leading, installing, effects);
        } else if (preparing.isRunning()) {
            tickPreparing(effects);
        } else if (timer.onTick(effects)) {
            prepare(Ballot.NONE, effects);
        }
    }

    private void tickLeader(Proposer leading, boolean installing, Effects<PaxosMessage> effects) {
        leading.leadership().tickLease(node.clock().now());
        if (leading.leadership().isComplete()) {
            timer.onLeaderWorks();
        }
        if (!leading.reachesQuorum(timer.timeoutTicks())) {
            stepDown("cannot reach a quorum", effects);
        } else if (leading.takePrepareDue() || (!preparing.isRunning() && !installing && leading.isStuck())) {
            prepare(Ballot.NONE, effects);
        } else {
            leading.onTick(effects);
            if (leading.isOverdue()) {
                stepDown("does not vote any more", effects);
            } else {
                tickPreparing(effects);
            }
        }
    }

    private void tickPreparing(Effects<PaxosMessage> effects) {
        if (!preparing.onTick(2 * timer.timeoutTicks(), effects)) {
            stepDown("won no quorum in time", effects);
        }
    }

    /** Whether phase 1 runs, or proposals or reads are in flight. */
    boolean hasWork() {
        return preparing.isRunning() || (proposer != null && proposer.hasWork());
    }

    /** The number of upcoming ticks in which the current role has nothing to do, unless a message arrives. */
    long quietTicks() {
        if (preparing.isRunning()) {
            return 0;
        }
        return proposer != null ? proposer.quietTicks() : timer.quietTicks();
    }

    /** See {@link io.quorate.runtime.ProtocolCore#maySkipTicks}, for a role without work. */
    boolean maySkipTicks() {
        PaxosConfig config = node.config();
        return proposer != null
                ? IdleTicks.mayLeaderSkip(config.leasePercent() > 0, config.priority())
                : leader.id().isPresent() && IdleTicks.mayFollowerSkip(leader.silence(), config.heartbeatTicks());
    }

    void onTicksSkipped(long count) {
        if (proposer != null) {
            proposer.onTicksSkipped(count);
        }
    }

    boolean isNextTickUrgent() {
        return proposer != null && proposer.leadership().isNextTickUrgent();
    }

    // ---- hints of the host ----

    void onPeerAlive(NodeId peer) {
        if (proposer != null) {
            proposer.leadership().peers().onAlive(peer, node.clock().now());
        } else {
            leader.onAlive();
            timer.restart();
        }
    }

    void onLeaderDown(Effects<PaxosMessage> effects) {
        if (proposer == null) {
            timer.onLeaderDown();
            stepDown("has no connection to its leader", effects);
        }
    }

    void onCampaign(int round, Effects<PaxosMessage> effects) {
        if (leader.id().isEmpty()
                && !preparing.isRunning()
                && Priority.takesTurn(round, node.config().priority())
                && timer.expire(effects)) {
            prepare(Ballot.NONE, effects);
        }
    }

    // ---- messages ----

    void onProbeReply(NodeId from, ProbeReply reply, Effects<PaxosMessage> effects) {
        if (timer.onProbeReply(from, reply)) {
            prepare(Ballot.NONE, effects);
        }
    }

    void onPromise(NodeId from, Promise promise, Effects<PaxosMessage> effects) {
        if (proposer != null && promise.ballot() == proposer.leadership().ballot()) {
            proposer.leadership().onPromise(from, promise, effects);
        }
        preparing.onPromise(from, promise, effects);
        leadIfPrepared(effects);
    }

    void onValues(NodeId from, Values values, Effects<PaxosMessage> effects) {
        if (preparing.onValues(from, values)) {
            leadIfPrepared(effects);
            preparing.fetch(effects);
        }
    }

    void onAccepted(NodeId from, Accepted accepted, Effects<PaxosMessage> effects) {
        if (proposer != null && accepted.ballot() == proposer.leadership().ballot()) {
            proposer.onAccepted(from, accepted, effects);
        }
    }

    /** Handles a voter's report that it has promised a higher ballot than the one this node leads or prepares with. */
    void onNack(Nack nack, Effects<PaxosMessage> effects) {
        timer.observeBallot(nack.promised());
        if (proposer != null && nack.ballot() == proposer.leadership().ballot()) {
            if (proposer.isRemoved()) {
                stepDown("does not vote any more", effects);
            } else if (!proposer.willPrepareAgain()) {
                proposer.prepareAgainIn(timer.drawPause());
            }
        } else if (isPreparing(nack.ballot())) {
            stepDown("meets ballot " + Ballot.text(nack.promised()), effects);
        }
    }

    private boolean isPreparing(long ballot) {
        return preparing.running().map(Candidate::ballot).orElse(Ballot.NONE) == ballot && ballot != Ballot.NONE;
    }

    /** Starts phase 1 at once, if the current leader is transferring leadership to this node. */
    void onLeadNow(NodeId from, LeadNow request, Effects<PaxosMessage> effects) {
        if (node.isVoter() && node.mayLead() && leader.is(from, request.ballot()) && !preparing.isRunning()) {
            transfer.accepted(from, request.requested());
            prepare(request.ballot(), effects);
        }
    }

    // ---- proposals, and the end of a batch ----

    void onProposed(long id, Bytes command, Effects<PaxosMessage> effects) {
        if (proposer == null) {
            effects.refuse(id, leader.notLeader());
        } else {
            proposer.submit(id, command, effects);
        }
    }

    /**
     * Called when chosen values were learned from other nodes. If this node leads, those values may show that a leader
     * with a higher ballot has replaced it.
     */
    void onLearned() {
        if (proposer != null) {
            proposer.onLearned();
        }
    }

    /**
     * Called after the last input of a batch.
     *
     * @return false if this node has just stepped down because a later leader exists
     */
    boolean batchEnded(Effects<PaxosMessage> effects) {
        Proposer leading = proposer;
        if (leading == null) {
            return true;
        }
        if (leading.checkOvertaken()) {
            stepDown("another leader came after it", effects);
            return false;
        }
        leading.batchEnded(effects);
        Configuration chosen = leading.leadership().chosenNext().orElse(null);
        if (chosen != null && chosen.isVoter(node.self()) && !preparing.isRunning()) {
            preparing.beginUnder(chosen, leading.leadership().ballot(), effects);
            leadIfPrepared(effects);
        }
        return true;
    }

    /**
     * Called when a new configuration may have been decided. A candidate continues phase 1; a leader steps down if
     * another node proposed that configuration.
     */
    void followMembers(Effects<PaxosMessage> effects) {
        if (proposer == null) {
            leadIfPrepared(effects);
        } else if (proposer.isUnderOldMembers()) {
            stepDown("other members were chosen after it", effects);
        }
    }

    void checkInvariants() {
        Leadership leading = proposer == null ? null : proposer.leadership();
        check(leader.isOwn(leading), "prepared before proposing: reads and proposals differ");
        if (leading != null) {
            check(
                    !preparing.isRunning() || isPreparing(leading.ballot()),
                    "prepared before proposing: prepares another one than it leads");
            leading.checkInvariants(node.acceptor());
        }
    }
}
