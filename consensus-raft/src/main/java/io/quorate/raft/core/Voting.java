package io.quorate.raft.core;

import static io.quorate.runtime.Invariant.check;

import io.quorate.api.EngineEvent;
import io.quorate.api.NodeId;
import io.quorate.runtime.Effects;
import java.util.Optional;

/** Decides whether a candidate gets this node's vote, and whether this node adopts the candidate's term. */
final class Voting {

    private final RaftNode node;
    private final Terms terms;

    Voting(RaftNode node) {
        this.node = node;
        this.terms = node.terms();
    }

    /** Whether this node keeps its current term even if the message carries a newer term. */
    boolean ignoresTermOf(RaftMessage message) {
        if (message instanceof RaftMessage.PreVote) {
            return true;
        }
        if (message instanceof RaftMessage.PreVoteReply reply) {
            return reply.voteGranted();
        }
        return message instanceof RaftMessage.RequestVote request && !request.transfer() && isSticky();
    }

    /** Leader stickiness (§4.2.3 of the dissertation): a node in contact with a leader does not help to replace it. */
    private boolean isSticky() {
        return (node.config().elections().checkQuorum() && node.role().hasLiveLeader()) || hasLeasePromise();
    }

    private boolean hasLeasePromise() {
        return node.leasePromise().holds(node.now());
    }

    void onPreVote(NodeId from, RaftMessage.PreVote request, Effects<RaftMessage> effects) {
        boolean granted = request.term() > terms.current()
                && !node.role().hasLiveLeader()
                && !hasLeasePromise()
                && node.log().isUpToDate(request.lastLogTerm(), request.lastLogIndex());
        if (granted && node.role() instanceof Follower follower) {
            follower.preVoted();
        } else if (granted && node.role() instanceof Candidate candidate) {
            boolean hasNewerLog = request.lastLogTerm() != node.log().lastTerm()
                    || request.lastLogIndex() != node.log().lastIndex();
            candidate.onPreVoted(from, hasNewerLog, effects);
        }
        noteIfOlder(request.lastLogTerm(), request.lastLogIndex());
        long term = granted ? request.term() : terms.current();
        new RaftMessage.PreVoteReply(term, granted).sendTo(from, effects);
    }

    private void noteIfOlder(long lastTerm, long lastIndex) {
        if (!node.log().isUpToDate(lastTerm, lastIndex)) {
            node.eligibility().onOlderCandidate();
        }
    }

    void onRequestVote(NodeId from, RaftMessage.RequestVote request, Effects<RaftMessage> effects) {
        if (request.term() > terms.current()) {
            return;
        }
        noteIfOlder(request.lastLogTerm(), request.lastLogIndex());
        // RequestVote, receiver implementation (figure 2).
        boolean free = terms.votedFor().isEmpty() || terms.votedFor().equals(Optional.of(from));
        boolean bound = hasLeasePromise() && !request.transfer();
        boolean granted = request.term() == terms.current()
                && !bound
                && free
                && node.log().isUpToDate(request.lastLogTerm(), request.lastLogIndex());
        if (granted && terms.votedFor().isEmpty()) {
            terms.vote(from, effects);
            if (node.role() instanceof Candidate) {
                // A pre-vote that went on would depose the node that has just got this vote.
                node.follow(Optional.empty(), effects);
            }
            if (node.role() instanceof Follower follower) {
                follower.voted();
            }
            effects.event(
                    EngineEvent.Kind.VOTED,
                    node.commitIndex(),
                    "votes for node " + from + " in term " + terms.current());
        }
        if (!node.log().isUpToDate(request.lastLogTerm(), request.lastLogIndex())
                && request.term() == terms.current()
                && node.role() instanceof Follower follower) {
            // This node's log is more up to date than the candidate's, so this node should start
            // its own election soon instead of backing off.
            node.resetBackoff();
            follower.shortenTimeout();
        }
        check(
                !granted || terms.hasVotedFor(from),
                "node %d gets a vote in term %d that is recorded for another node",
                from.value(),
                terms.current());
        new RaftMessage.RequestVoteReply(terms.current(), granted).sendTo(from, effects);
    }
}
