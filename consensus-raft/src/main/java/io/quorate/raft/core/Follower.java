package io.quorate.raft.core;

import static io.quorate.runtime.Invariant.check;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.EngineEvent;
import io.quorate.api.MembershipChange;
import io.quorate.api.NodeId;
import io.quorate.api.ReadMode;
import io.quorate.raft.core.RaftMessage.AppendEntries;
import io.quorate.raft.core.RaftMessage.AppendEntriesReply;
import io.quorate.runtime.Effects;
import io.quorate.runtime.core.ForwardedReads;
import io.quorate.runtime.core.IdleTicks;
import java.util.Optional;

/**
 * The follower role: it accepts entries from a leader, and starts an election if no message from a leader arrives
 * within the election timeout (§5.2). Learners and non-members are followers that never start an election.
 */
final class Follower implements Role {

    private final RaftNode node;
    private final RaftLog log;
    private final ForwardedReads forwardedReads;
    private Optional<NodeId> leader;
    private long silentTicks;

    /**
     * The ticks that count toward the election timeout. Unlike {@link #silentTicks}, they also restart when the leader
     * is merely known to be alive.
     */
    private long elapsedTicks;

    private long timeoutTicks;
    private boolean hasVoted;

    /** The ticks that {@link #preVoted} has added to the election timeout. */
    private long grantedTicks;

    private boolean hasYielded;

    /** The entries up to here match the leader's, and are committed once they are durable on this node. */
    private long earlyCommit;

    Follower(RaftNode node, Optional<NodeId> leader) {
        this.node = node;
        this.log = node.log();
        this.leader = leader;
        this.forwardedReads = new ForwardedReads(node.self());
        this.timeoutTicks = node.drawElectionTimeout();
    }

    @Override
    public String name() {
        return node.configuration().isVoter(node.self()) ? "follower" : "learner";
    }

    @Override
    public Optional<NodeId> leader() {
        return leader;
    }

    @Override
    public boolean hasLiveLeader() {
        return leader.isPresent() && elapsedTicks < node.contactTicks();
    }

    @Override
    public long silentTicks() {
        return silentTicks;
    }

    @Override
    public void onTick(Effects<RaftMessage> effects) {
        expireReads(effects);
        if (hasVoted && leader.isEmpty() && !node.terms().isDurable()) {
            // Do not count this tick toward the election timeout: the candidate is waiting for this
            // node's vote to be synced, and a new election would wait for the same disk.
            return;
        }
        silentTicks++;
        elapsedTicks++;
        if (elapsedTicks < timeoutTicks) {
            return;
        }
        if (node.eligibility().mayCampaign()) {
            node.campaign(effects);
        } else {
            forgetLeader(effects);
        }
    }

    void forgetLeader(Effects<RaftMessage> effects) {
        if (leader.isPresent()) {
            refuseReads(effects);
            leader = Optional.empty();
            node.reportLeader("has no contact with a leader", effects);
        }
    }

    @Override
    public void onPeerAlive(NodeId peer, Effects<RaftMessage> effects) {
        elapsedTicks = 0;
    }

    @Override
    public long quietTicks() {
        long most = 2L * node.config().timing().heartbeatTicks();
        return forwardedReads.isEmpty() ? Math.min(most, timeoutTicks - elapsedTicks - 1) : 0;
    }

    @Override
    public boolean hasWork() {
        return !forwardedReads.isEmpty();
    }

    @Override
    public boolean maySkipTicks() {
        return leader.isPresent()
                && IdleTicks.mayFollowerSkip(silentTicks, node.config().timing().heartbeatTicks());
    }

    /** Resets the election timer, since a message of any kind has arrived from this term's leader. */
    void onLeaderContact(NodeId from, Effects<RaftMessage> effects) {
        silentTicks = 0;
        elapsedTicks = 0;
        if (leader.isEmpty()) {
            leader = Optional.of(from);
            node.onLeaderKnown(from, effects);
            timeoutTicks = node.drawElectionTimeout();
            node.reportLeader("follows node " + from, effects);
        }
    }

    /** Resets the election timer, since this node has granted its vote (§5.2). */
    void voted() {
        hasVoted = true;
        silentTicks = 0;
        elapsedTicks = 0;
        timeoutTicks = node.drawElectionTimeout();
    }

    /** Draws a new random election timeout, and uses it if it is shorter than the current one. */
    void shortenTimeout() {
        timeoutTicks = Math.min(timeoutTicks, node.drawElectionTimeout());
    }

    /**
     * Extends the election timeout after granting a pre-vote, so that the pre-candidate has time to sync its own vote;
     * {@link RaftNode#syncTicks} estimates that time from this node's last sync. Otherwise all nodes with slow disks
     * would become candidates of the same term. For the same reason, the timeout lasts until the pre-candidate's
     * request for a vote can have arrived. Only the first pre-vote extends it, so a pre-candidate that never receives
     * the reply cannot delay this node forever.
     */
    void preVoted() {
        if (grantedTicks == 0) {
            long missingTicks = elapsedTicks + node.roundTripTicks() - timeoutTicks;
            grantedTicks = node.syncTicks() + Math.max(0, missingTicks);
            timeoutTicks += grantedTicks;
        }
    }

    /** Handles AppendEntries: steps 2 to 5 of the receiver implementation in figure 2 of the Raft paper. */
    void onAppendEntries(NodeId from, AppendEntries append, Effects<RaftMessage> effects) {
        node.leasePromise().make(node.now());
        long prev = append.prevLogIndex();
        checkCommitted(prev, append.prevLogTerm());
        boolean matches = prev <= node.commitIndex() || log.matches(prev, append.prevLogTerm());
        if (!matches) {
            reject(from, append, effects);
            return;
        }
        for (Entry entry : append.entries()) {
            append(entry, effects);
        }
        long verified = append.verifiedIndex();
        // §5.3: never commit beyond the entries that this message has shown to match.
        node.commitTo(Math.min(append.leaderCommit(), verified), effects);
        earlyCommit = Math.max(earlyCommit, Math.min(append.early().positionFor(node.bootId()), verified));
        commitEarly(effects);
        long match = Math.max(verified, node.commitIndex());
        check(match <= log.lastIndex(), "confirms entry %d of %d", match, log.lastIndex());
        if (append.entries().isEmpty() && mayReplyAtOnce()) {
            effects.send(from, confirmation(append, Math.min(match, log.durableIndex())));
        } else {
            confirmation(append, match).sendTo(from, effects);
        }
    }

    @Override
    public void onDurable(Effects<RaftMessage> effects) {
        commitEarly(effects);
    }

    private void commitEarly(Effects<RaftMessage> effects) {
        node.commitTo(Math.min(earlyCommit, log.durableIndex()), effects);
    }

    /**
     * Whether the reply to a heartbeat need not wait for a sync, if it confirms only what is durable already. False
     * after the stall timeout, so that a node with a dead disk confirms no leader.
     */
    private boolean mayReplyAtOnce() {
        return node.terms().isDurable()
                && node.journal().stalledTicks() <= node.config().timing().stallTicks();
    }

    private AppendEntriesReply confirmation(AppendEntries append, long match) {
        return new AppendEntriesReply(
                node.term(),
                true,
                append.prevLogIndex(),
                match,
                0,
                0,
                append.session(),
                append.sequence(),
                node.leasePromise().millis(),
                node.eligibility().claim(append.leaderCommit()),
                node.isFarFromVoters() ? node.bootId() : 0);
    }

    /**
     * Checks that the leader's entry at {@code index} matches this node's, if that one is committed. A committed entry
     * is the same on every node.
     */
    private void checkCommitted(long index, long term) {
        boolean comparable = index > log.baseIndex() && index <= node.commitIndex();
        check(
                !comparable || log.term(index) == term,
                "entry %d is committed, and the leader has another one there, of term %d",
                index,
                term);
    }

    private void append(Entry entry, Effects<RaftMessage> effects) {
        long index = entry.index();
        checkCommitted(index, entry.term());
        if (index <= node.commitIndex() || log.matches(index, entry.term())) {
            return;
        }
        // §5.3: only a conflicting entry is truncated, with all that follow it.
        if (index <= log.lastIndex()) {
            effects.event(
                    EngineEvent.Kind.CONFLICT,
                    index,
                    "term "
                            + node.term()
                            + " replaces entries "
                            + index
                            + " to "
                            + log.lastIndex()
                            + " of term "
                            + log.term(index));
            node.truncateFrom(index, effects);
        }
        node.add(entry, effects);
    }

    /**
     * Rejects the entries. The reply names an index where the logs may match, so that the leader can skip an entire
     * term (end of §5.3).
     */
    private void reject(NodeId from, AppendEntries append, Effects<RaftMessage> effects) {
        long below = Math.min(append.prevLogIndex() - 1, log.lastIndex());
        long index = log.lastOfTermAtMost(append.prevLogTerm(), below);
        new AppendEntriesReply(
                        node.term(),
                        false,
                        append.prevLogIndex(),
                        0,
                        index,
                        log.term(index),
                        append.session(),
                        append.sequence(),
                        node.leasePromise().millis(),
                        node.eligibility().claim(append.leaderCommit()),
                        0)
                .sendTo(from, effects);
    }

    @Override
    public void onProposed(long id, Bytes command, Effects<RaftMessage> effects) {
        effects.refuse(id, node.notLeader());
    }

    @Override
    public void onMembershipRequested(long id, MembershipChange change, Effects<RaftMessage> effects) {
        effects.refuse(id, node.notLeader());
    }

    @Override
    public void onTransferRequested(long id, NodeId target, Effects<RaftMessage> effects) {
        effects.refuse(id, node.notLeader());
    }

    // ---- reads: the leader supplies the read index (§6.4 of the dissertation) ----

    @Override
    public void onReadRequested(long id, ReadMode mode, Effects<RaftMessage> effects) {
        if (leader.isEmpty()) {
            effects.refuse(id, node.notLeader());
            return;
        }
        NodeId asked = leader.get();
        forwardedReads.add(id, asked, node.term(), node.now() + node.timeoutTicks());
        RaftMessage request = new RaftMessage.ReadIndex(node.term(), node.bootCount(), id, node.isFarFromVoters());
        ask(asked, request, effects);
        Configuration configuration = node.configuration();
        if (node.isFarFromVoters()
                && !configuration.quorum().isReachedBy(voter -> voter.equals(asked) || voter.equals(node.self()))) {
            for (NodeId voter : configuration.membership().voters()) {
                if (!voter.equals(asked) && !voter.equals(node.self())) {
                    ask(voter, request, effects);
                }
            }
        }
    }

    private void ask(NodeId to, RaftMessage request, Effects<RaftMessage> effects) {
        if (node.terms().isDurable()) {
            // A ReadIndex request acknowledges no entries, so it need not wait for their sync.
            effects.send(to, request);
        } else {
            request.sendTo(to, effects);
        }
    }

    @Override
    public void onReadIndexReply(NodeId from, RaftMessage.ReadIndexReply reply, Effects<RaftMessage> effects) {
        if (reply.bootCount() != node.bootCount()) {
            return;
        }
        if (reply.confirmed()) {
            if (forwardedReads.end(reply.id())) {
                effects.releaseRead(reply.id(), reply.index());
            }
        } else if (forwardedReads.onUnconfirmed(reply.id(), from, reply.term(), reply.index(), reply.configuration())) {
            effects.refuse(reply.id(), node.notLeader());
        }
    }

    @Override
    public void batchEnded(Effects<RaftMessage> effects) {
        if (forwardedReads.hasProvisional()) {
            // Only a committed configuration is certain to be the leader's of the same index.
            Configuration committed = node.configurations().at(node.commitIndex());
            forwardedReads.release(
                    node.commitIndex(),
                    committed.index(),
                    witnesses -> committed.quorum().isReachedBy(witnesses::contains),
                    effects);
        }
    }

    private void expireReads(Effects<RaftMessage> effects) {
        for (long id : forwardedReads.expire(node.now())) {
            effects.refuse(id, new ConsensusError.Timeout(node.duration(node.timeoutTicks())));
        }
    }

    private void refuseReads(Effects<RaftMessage> effects) {
        for (long id : forwardedReads.drain()) {
            effects.refuse(id, new ConsensusError.NotLeader(Optional.empty()));
        }
    }

    @Override
    public void end(Effects<RaftMessage> effects) {
        refuseReads(effects);
    }

    /** Records that this node has ended its pre-vote for a rival's. */
    void onYielded() {
        hasYielded = true;
    }

    /**
     * True once after that. The node then skips a turn, in which it could count the rival's earlier grant and split the
     * vote; or it does not yield again after its timeout.
     */
    boolean takeYielded() {
        boolean yielded = hasYielded;
        hasYielded = false;
        return yielded;
    }
}
