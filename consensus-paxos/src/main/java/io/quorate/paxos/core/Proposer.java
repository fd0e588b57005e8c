package io.quorate.paxos.core;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.NodeId;
import io.quorate.paxos.core.PaxosMessage.Accepted;
import io.quorate.paxos.core.PaxosMessage.LeadNow;
import io.quorate.runtime.Effects;
import io.quorate.runtime.core.HeartbeatPace;

/**
 * The proposer role, while this node leads: it proposes values, sends heartbeats, and detects when it cannot continue
 * to lead. {@link Roles} then picks the next role.
 */
final class Proposer {

    private final NodeState node;
    private final Leadership leadership;
    private final LeadershipTransfer transfer;
    private final PriorityTakeover takeover;
    private final MemberChange memberChange;
    private final Reads reads;
    private final HeartbeatPace pace;

    /** The tick from which the heartbeat intervals count: the last before skipped ones, or 0. */
    private long resumedAt;

    /**
     * The tick at which to run phase 1 again, because a voter has promised a higher ballot; 0 if no such run is
     * scheduled.
     */
    private long prepareAgainAt;

    /** The tick at which to step down, if this node was removed from the voters; otherwise 0. */
    private long leaveAt;

    /** Whether {@link LeadNow} was sent to a new voter since the last heartbeat. */
    private boolean sentLeadNow;

    /** Whether values were learned from other nodes that {@link #checkOvertaken} has not checked yet. */
    private boolean learnedMeanwhile = true;

    Proposer(
            NodeState node,
            Leadership leadership,
            LeadershipTransfer transfer,
            PriorityTakeover takeover,
            MemberChange memberChange,
            Reads reads,
            HeartbeatPace pace) {
        this.node = node;
        this.leadership = leadership;
        this.transfer = transfer;
        this.takeover = takeover;
        this.memberChange = memberChange;
        this.reads = reads;
        this.pace = pace;
        pace.busy(node.clock().now());
    }

    Leadership leadership() {
        return leadership;
    }

    // ---- whether it can continue ----

    /** Whether an accept quorum is alive. Always true while a chosen configuration is taking effect. */
    boolean reachesQuorum(long timeoutTicks) {
        return leadership.chosenNext().isPresent()
                || leadership.isQuorumAlive(node.clock().now(), timeoutTicks);
    }

    /**
     * Whether phase 1 is due again, and a quorum has stayed in contact. Returns true at most once for each
     * {@link #prepareAgainIn}.
     */
    boolean takePrepareDue() {
        if (prepareAgainAt == 0 || node.clock().now() < prepareAgainAt) {
            return false;
        }
        prepareAgainAt = 0;
        return leadership.reachesQuorum(node.clock().now(), node.contactTicks() / 2);
    }

    /**
     * Whether this leader must run phase 1 again to learn a slot: it lacks one of the slots that were decided before
     * its phase 2 began, and no reachable peer is known to have all of them. The check runs only once every four
     * election timeouts.
     */
    boolean isStuck() {
        long now = node.clock().now();
        int electionTicks = node.config().electionTicks();
        return node.learner().firstMissing() <= leadership.floor()
                && node.learner().firstMissing() == node.learner().decided() + 1
                && now % (4L * electionTicks) == 0
                && !leadership.peers().isKnown(leadership.floor(), now, electionTicks);
    }

    /** Whether this node does not vote in the newly chosen configuration. */
    boolean isRemoved() {
        return leadership.chosenNext().map(next -> !next.isVoter(node.self())).orElse(false);
    }

    /** Whether this node was removed from the voters, and the deadline for a successor to take over has passed. */
    boolean isOverdue() {
        return leaveAt != 0 && node.clock().now() >= leaveAt;
    }

    /**
     * Whether a slot learned since the last call holds another value than this leader proposed, which means that a
     * later leader exists.
     */
    boolean checkOvertaken() {
        boolean overtaken = learnedMeanwhile && !leadership.learned(node.acceptor());
        learnedMeanwhile = false;
        return overtaken;
    }

    /** Whether a configuration newer than this leader's is decided, and this leader did not propose it. */
    boolean isUnderOldMembers() {
        long version = node.configurations().current().version();
        boolean own =
                leadership.proposedNext().map(next -> next.version() == version).orElse(false);
        return version > leadership.configuration().version() && !own;
    }

    /** Whether this node is still leading, but will run phase 1 again because a voter has promised a higher ballot. */
    boolean willPrepareAgain() {
        return prepareAgainAt != 0;
    }

    /**
     * Schedules a new phase 1, because a voter has promised a higher ballot. The phase runs only if no other node
     * becomes leader first.
     */
    void prepareAgainIn(long ticks) {
        prepareAgainAt = node.clock().now() + ticks;
    }

    // ---- time ----

    void onTick(Effects<PaxosMessage> effects) {
        long now = node.clock().now();
        int heartbeat = pace.intervalTicks(now);
        if ((now - resumedAt) % heartbeat == 0) {
            leadership.heartbeat(effects);
            leadership.probe(now, heartbeat + node.clock().roundTripTicks(), effects);
            leadership.sendConfiguration(node.acceptor(), effects);
            transfer.resendLeadNow(leadership.ballot(), effects);
            handOverIfDiskStalled(now);
        }
        if (isRemoved()) {
            leave(now, effects);
        } else if (!memberChange.isRunning()) {
            takeover.onTick(leadership, effects);
        }
    }

    /**
     * A leader decides without its stalled disk, until a backlog or a change of the members needs it. It hands over
     * then, or once that disk counts as hung, if the other voters can decide and elect without it. Otherwise it stays,
     * and still serves reads.
     */
    private void handOverIfDiskStalled(long now) {
        Acceptor acceptor = node.acceptor();

        Peers peers = leadership.peers();
        Configuration configuration = leadership.chosenNext().orElse(leadership.configuration());
        // The learner hands a configuration on only once it is durable here.
        boolean isBlocked = acceptor.isBacklogged() || node.learner().decided() < configuration.version();
        boolean mustLeave = acceptor.isDiskHung() || (acceptor.isDiskStalled() && isBlocked);
        if (mustLeave
                && peers.canElect(configuration, now, node.contactTicks())
                && !isRemoved()
                && !transfer.isRunning()) {
            peers.successor(configuration, now, node.contactTicks()).ifPresent(transfer::begin);
        }
    }

    /** The number of upcoming ticks in which the proposer has nothing to do, unless a message arrives. */
    long quietTicks() {
        long now = node.clock().now();
        int heartbeat = pace.intervalTicks(now);
        return isChanging() ? 0 : Math.min(heartbeat - 1 - (now - resumedAt) % heartbeat, leadership.quietTicks());
    }

    void onTicksSkipped(long count) {
        resumedAt = node.clock().now();
        leadership.onTicksSkipped(count);
    }

    /** Whether the ballot, the leader or the members are about to change. */
    private boolean isChanging() {
        return willPrepareAgain()
                || leadership.chosenNext().isPresent()
                || takeover.hasSuccessor()
                || memberChange.isRunning();
    }

    boolean hasWork() {
        return isChanging()
                || transfer.isRunning()
                || !leadership.isSettled()
                || leadership.peers().hasBacklog()
                || leadership.hasReads();
    }

    /**
     * A removed leader keeps leading until an accept quorum of the new voters knows the new configuration, and then
     * transfers leadership to one of them. If none takes over in time, it steps down.
     */
    private void leave(long now, Effects<PaxosMessage> effects) {
        if (leaveAt == 0) {
            leaveAt = now + 4L * node.contactTicks();
        } else if (now < leaveAt && now % node.config().heartbeatTicks() == 0) {
            sentLeadNow = false;
            transferToSuccessor(effects);
        }
    }

    /**
     * Sends {@link LeadNow} to one of the new voters, as soon as an accept quorum of them knows the new configuration.
     */
    private void transferToSuccessor(Effects<PaxosMessage> effects) {
        Configuration chosen = leadership.chosenNext().orElseThrow();
        if (sentLeadNow
                || !leadership.peers().isKnownToQuorum(chosen, node.learner().decided())) {
            return;
        }
        leadership.endLeases(effects);
        leadership
                .peers()
                .successor(chosen, node.clock().now(), node.contactTicks())
                .ifPresent(id -> {
                    sentLeadNow = true;
                    effects.send(id, new LeadNow(leadership.ballot(), false));
                });
    }

    // ---- proposals and replies ----

    void submit(long id, Bytes command, Effects<PaxosMessage> effects) {
        leadership.submit(id, command);
        assign(effects);
    }

    private void assign(Effects<PaxosMessage> effects) {
        if (!transfer.isRunning() && !node.acceptor().isBacklogged()) {
            leadership.assign(node.clock().now(), effects);
        }
    }

    void onAccepted(NodeId from, Accepted accepted, Effects<PaxosMessage> effects) {
        node.learner().observeDecided(accepted.decided());
        leadership.accepted(from, accepted, node.clock().now(), node.acceptor(), effects);
        if (!accepted.mayLead()) {
            transfer.declined(from, effects);
        }
    }

    /** Called when values may have been learned from other nodes. */
    void onLearned() {
        learnedMeanwhile = true;
    }

    // ---- the end of a batch ----

    void batchEnded(Effects<PaxosMessage> effects) {
        Learner learner = node.learner();
        memberChange.advance(leadership, learner.decided(), node.clock().now(), effects);
        leadership.proposedNext().ifPresent(next -> node.configurations().registerMembers(next, effects));
        assign(effects);
        if (hasWork()) {
            pace.busy(node.clock().now());
        }
        if (transfer.isRunning()) {
            leadership.announcePromptly();
        }
        leadership.startReads();
        leadership.flush(node.acceptor(), effects);
        leadership.countOwn(node.acceptor());
        leadership.followers().sendEarlyCommits(node.clock().now(), effects);
        learner.observeDecided(leadership.committed());
        // A learner may stay behind for as long as its state machine or its disk is stalled.
        if (transfer.isRunning()
                && leadership.isSettled()
                && (!learner.isBehind()
                        || learner.isApplyStalled()
                        || node.acceptor().isDiskStalled())) {
            leadership.endLeases(effects);
            transfer.proposalsAreChosen(leadership, effects);
        }
        leadership.releaseReads(learner.decided(), (reader, position) -> reads.finish(reader, position, effects));
        if (isRemoved()) {
            transferToSuccessor(effects);
        }
    }

    /** Refuses all waiting proposals and reads, because this node has stopped leading. */
    void end(ConsensusError notLeader, Effects<PaxosMessage> effects) {
        leadership.refuseWaiting(notLeader, effects);
        leadership.drainReads().forEach(reader -> reads.finish(reader, -1, effects));
    }
}
