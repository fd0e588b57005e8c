package io.quorate.raft.core;

import static io.quorate.runtime.Invariant.check;

import io.quorate.api.Bytes;
import io.quorate.api.MembershipChange;
import io.quorate.api.NodeId;
import io.quorate.api.ReadMode;
import io.quorate.raft.core.RaftMessage.PreVote;
import io.quorate.raft.core.RaftMessage.RequestVote;
import io.quorate.runtime.Effects;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The candidate role (§5.2). With pre-vote, the node is first a pre-candidate: it checks whether it could win, without
 * leaving its current term (§9.6 of the dissertation).
 *
 * <p>Invariant: each voter counts once, and only with a vote that it cast in this term.
 */
final class Candidate implements Role {

    private final RaftNode node;
    private final boolean isPreVote;
    private final long ownVoteLsn;
    private final Map<NodeId, Boolean> votes = new TreeMap<>();
    private final long timeoutTicks;
    private long elapsedTicks;
    private boolean mayYield;

    private Candidate(RaftNode node, boolean isPreVote, long ownVoteLsn) {
        this.node = node;
        this.isPreVote = isPreVote;
        this.ownVoteLsn = ownVoteLsn;
        this.timeoutTicks = node.drawElectionTimeout();
    }

    /** A pre-candidate, which sends {@link PreVote}. */
    static Candidate forPreVote(RaftNode node) {
        return new Candidate(node, true, 0);
    }

    /**
     * A candidate, which sends {@link RequestVote}.
     *
     * @param ownVoteLsn the LSN of the record with the node's vote for itself
     */
    static Candidate forElection(RaftNode node, long ownVoteLsn) {
        return new Candidate(node, false, ownVoteLsn);
    }

    void requestVotes(boolean transfer, Effects<RaftMessage> effects) {
        RaftLog log = node.log();
        RaftMessage question = isPreVote
                ? new PreVote(node.term() + 1, log.lastIndex(), log.lastTerm())
                : new RequestVote(node.term(), log.lastIndex(), log.lastTerm(), transfer);
        long newTerm = isPreVote ? node.term() + 1 : node.term();
        check(log.lastTerm() < newTerm, "campaigns for term %d with an entry of term %d", newTerm, log.lastTerm());
        for (NodeId voter : node.configuration().membership().voters()) {
            if (!voter.equals(node.self())) {
                question.sendTo(voter, effects);
            }
        }
        countOwnVote(effects);
    }

    @Override
    public String name() {
        return isPreVote ? "pre-candidate" : "candidate";
    }

    @Override
    public Optional<NodeId> leader() {
        return Optional.empty();
    }

    @Override
    public boolean hasLiveLeader() {
        return false;
    }

    @Override
    public long silentTicks() {
        return Long.MAX_VALUE;
    }

    @Override
    public void onTick(Effects<RaftMessage> effects) {
        if (!node.journal().isDurable(ownVoteLsn)) {
            // No RequestVote has been sent yet, since it waits for this node's vote to be durable.
            // A new term would only wait for the same slow disk again.
            return;
        }
        elapsedTicks++;
        // In a real election, extend the timeout by this node's last sync time (capped): the
        // voters must sync their votes before they reply, and their disks are likely as slow.
        if (elapsedTicks >= timeoutTicks + (isPreVote ? 0 : node.syncTicks())) {
            node.campaign(effects);
        }
    }

    @Override
    public void onDurable(Effects<RaftMessage> effects) {
        countOwnVote(effects);
    }

    /** Gives up, since this term has a leader. Only a message of that leader makes this node follow it. */
    @Override
    public void onPeerAlive(NodeId peer, Effects<RaftMessage> effects) {
        node.follow(Optional.empty(), effects);
    }

    /** Marks a pre-vote that is likely to cross another voter's. */
    void expectRival() {
        mayYield = true;
    }

    /**
     * Of two such pre-votes that cross, one ends, or both would succeed and split the vote. Any other goes on, since
     * its rival may never reach a quorum.
     */
    void onPreVoted(NodeId rival, boolean hasNewerLog, Effects<RaftMessage> effects) {
        if (mayYield && (hasNewerLog || rival.compareTo(node.self()) < 0)) {
            node.follow(Optional.empty(), effects);
            if (node.role() instanceof Follower follower) {
                follower.onYielded();
            }
        }
    }

    private void countOwnVote(Effects<RaftMessage> effects) {
        if (!votes.containsKey(node.self()) && node.journal().isDurable(ownVoteLsn)) {
            count(node.self(), true, effects);
        }
    }

    @Override
    public void onPreVoteReply(NodeId from, RaftMessage.PreVoteReply reply, Effects<RaftMessage> effects) {
        boolean isCurrent = !reply.voteGranted() || reply.term() == node.term() + 1;
        if (isPreVote && isCurrent) {
            count(from, reply.voteGranted(), effects);
        }
    }

    @Override
    public void onRequestVoteReply(NodeId from, RaftMessage.RequestVoteReply reply, Effects<RaftMessage> effects) {
        if (!isPreVote) {
            count(from, reply.voteGranted(), effects);
        }
    }

    private void count(NodeId voter, boolean granted, Effects<RaftMessage> effects) {
        votes.putIfAbsent(voter, granted);
        JointQuorum quorum = node.configuration().quorum();
        if (quorum.isReachedBy(id -> votes.getOrDefault(id, false))) {
            win(effects);
        } else if (!quorum.isReachedBy(id -> votes.getOrDefault(id, true))) {
            node.follow(Optional.empty(), effects);
        }
    }

    private void win(Effects<RaftMessage> effects) {
        check(node.role() == this, "an election is won after it is over");
        if (isPreVote) {
            node.elect(false, effects);
        } else {
            boolean durable = node.journal().isDurable(ownVoteLsn);
            check(durable, "wins term %d, own vote %d is not durable", node.term(), ownVoteLsn);
            node.lead(effects);
        }
    }

    @Override
    public void checkInvariants() {
        check(isPreVote || node.terms().hasVotedFor(node.self()), "a candidate has voted for another node in its term");
    }

    @Override
    public void onProposed(long id, Bytes command, Effects<RaftMessage> effects) {
        effects.refuse(id, node.notLeader());
    }

    @Override
    public void onReadRequested(long id, ReadMode mode, Effects<RaftMessage> effects) {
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
}
