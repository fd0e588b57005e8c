package io.quorate.paxos.core;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.NodeId;
import io.quorate.paxos.core.PaxosMessage.Accepted;
import io.quorate.paxos.core.PaxosMessage.LeadNow;
import io.quorate.runtime.Effects;
import io.quorate.runtime.core.HeartbeatPace;

/**
 * The work of this node while it leads: it proposes, keeps the others informed, and notices when it
 * cannot continue. {@link Roles} then decides on the next role.
 */
final class Proposer {

    private final NodeState node;
    private final Leadership leadership;
    private final LeadershipTransfer transfer;
    private final PriorityTakeover takeover;
    private final MemberChange memberChange;
    private final Reads reads;
    private final HeartbeatPace pace;

    /** When to prepare again, since a voter has promised a higher ballot; 0 if none has. */
    private long prepareAgainAt;

    /** When to step down, if this node is removed; 0 if it is not. */
    private long leaveAt;

    /** Whether a new voter was asked to lead since the last heartbeat. */
    private boolean hasAsked;

    /** Whether something was learned that was not looked at yet. */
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

    /** Whether enough voters answer; always while members come into force. */
    boolean reachesQuorum() {
        return leadership.chosenNext().isPresent()
                || leadership.reachesQuorum(node.clock().now(), node.config().electionTicks());
    }

    /**
     * Whether it is time to prepare again, with a quorum that was in touch all the while. Says so
     * once.
     */
    boolean takePrepareDue() {
        if (prepareAgainAt == 0 || node.clock().now() < prepareAgainAt) {
            return false;
        }
        prepareAgainAt = 0;
        return leadership.reachesQuorum(node.clock().now(), node.config().electionTicks() / 2);
    }

    /** Whether this node lacks decided slots that no peer in reach has. */
    boolean isStuck() {
        long now = node.clock().now();
        int patience = node.config().electionTicks();
        return node.learner().decided() < leadership.floor()
                && now % (4L * patience) == 0
                && !leadership.peers().isKnown(leadership.floor(), now, patience);
    }

    /** Whether this node does not vote under the members that are chosen. */
    boolean isRemoved() {
        return leadership.chosenNext().map(next -> !next.isVoter(node.self())).orElse(false);
    }

    /** Whether this node is removed, and has waited long enough for a successor. */
    boolean isOverdue() {
        return leaveAt != 0 && node.clock().now() >= leaveAt;
    }

    /**
     * Checks the slots that were learned since the last call: whether another value was chosen than
     * this leader proposed.
     */
    boolean checkOvertaken() {
        boolean overtaken = learnedMeanwhile && !leadership.learned(node.acceptor());
        learnedMeanwhile = false;
        return overtaken;
    }

    /** Whether other members are decided than this leader works under or has proposed. */
    boolean isUnderOldMembers() {
        long version = node.configurations().current().version();
        boolean own =
                leadership.proposedNext().map(next -> next.version() == version).orElse(false);
        return version > leadership.configuration().version() && !own;
    }

    /** Whether it leads on, and is about to prepare again above a higher promise. */
    boolean willPrepareAgain() {
        return prepareAgainAt != 0;
    }

    /** A voter has promised a higher ballot. If no rival shows, this node prepares above it. */
    void prepareAgainIn(long ticks) {
        prepareAgainAt = node.clock().now() + ticks;
    }

    // ---- time ----

    void onTick(Effects<PaxosMessage> effects) {
        long now = node.clock().now();
        int heartbeat = pace.intervalTicks(now);
        if (now % heartbeat == 0) {
            leadership.heartbeat(effects);
            leadership.resend(now, heartbeat, effects);
            leadership.teach(node.acceptor(), effects);
            transfer.askAgain(leadership.ballot(), effects);
        }
        if (isRemoved()) {
            leave(now, effects);
        } else if (!memberChange.isRunning()) {
            takeover.onTick(leadership, effects);
        }
    }

    /** How many of the next ticks do nothing, if no message comes. */
    long quietTicks() {
        long now = node.clock().now();
        int heartbeat = pace.intervalTicks(now);
        return isChanging() ? 0 : heartbeat - 1 - now % heartbeat;
    }

    /** Whether the ballot, the leader or the members are about to change. */
    private boolean isChanging() {
        return willPrepareAgain()
                || leadership.chosenNext().isPresent()
                || takeover.hasSuccessor()
                || memberChange.isRunning();
    }

    private boolean hasWork() {
        return isChanging()
                || transfer.isRunning()
                || !leadership.isSettled()
                || !leadership.reads().isEmpty();
    }

    /**
     * A leader that is removed stays until enough of the new voters know that they vote, and asks
     * one of these to lead. If none of them leads in time, it steps down.
     */
    private void leave(long now, Effects<PaxosMessage> effects) {
        if (leaveAt == 0) {
            leaveAt = now + 4L * node.config().electionTicks();
        } else if (now < leaveAt && now % node.config().heartbeatTicks() == 0) {
            hasAsked = false;
            askSuccessor(effects);
        }
    }

    /** Asks one of the new voters to lead, as soon as enough of them know that they vote. */
    private void askSuccessor(Effects<PaxosMessage> effects) {
        Configuration chosen = leadership.chosenNext().orElseThrow();
        if (hasAsked || !leadership.peers().canLetGo(chosen, node.learner().decided())) {
            return;
        }
        leadership.endLeases(effects);
        leadership
                .peers()
                .successor(chosen, node.clock().now(), node.config().electionTicks())
                .ifPresent(
                        id -> {
                            hasAsked = true;
                            effects.send(id, new LeadNow(leadership.ballot(), false));
                        });
    }

    // ---- proposals and answers to them ----

    void submit(long id, Bytes command, Effects<PaxosMessage> effects) {
        leadership.submit(id, command);
        assign(effects);
    }

    private void assign(Effects<PaxosMessage> effects) {
        if (!transfer.isRunning()) {
            long waitingBytes = node.acceptor().waitingBytes();
            leadership.assign(waitingBytes, node.clock().now(), effects);
        }
    }

    void onAccepted(NodeId from, Accepted accepted, Effects<PaxosMessage> effects) {
        node.learner().heardOf(accepted.decided());
        leadership.accepted(from, accepted, node.clock().now(), node.acceptor(), effects);
        if (!accepted.mayLead()) {
            transfer.declined(from, effects);
        }
    }

    /** Something was learned from others, or may have been. */
    void onLearned() {
        learnedMeanwhile = true;
    }

    // ---- the end of a batch ----

    void batchEnded(Effects<PaxosMessage> effects) {
        Learner learner = node.learner();
        memberChange.advance(leadership, learner.decided(), node.clock().now(), effects);
        leadership.proposedNext().ifPresent(next -> node.configurations().hear(next, effects));
        assign(effects);
        if (hasWork()) {
            pace.busy(node.clock().now());
        }
        leadership.startReads(learner.decided());
        leadership.flush(node.acceptor(), effects);
        leadership.countOwn(node.acceptor());
        learner.heardOf(leadership.committed());
        if (transfer.isRunning() && leadership.isSettled() && !learner.isBehind()) {
            leadership.endLeases(effects);
            transfer.proposalsAreChosen(leadership, effects);
        }
        leadership.releaseReads((reader, position) -> reads.answer(reader, position, effects));
        if (isRemoved()) {
            askSuccessor(effects);
        }
    }

    /** This node leads no more: refuses all that still wait for it. */
    void end(ConsensusError notLeader, Effects<PaxosMessage> effects) {
        leadership.refuseWaiting(notLeader, effects);
        leadership.reads().drain().forEach(reader -> reads.answer(reader, -1, effects));
    }
}
