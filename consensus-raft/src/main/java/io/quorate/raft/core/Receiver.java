package io.quorate.raft.core;

import static io.quorate.runtime.Invariant.check;

import io.quorate.api.NodeId;
import io.quorate.runtime.Effects;
import java.util.Optional;

/**
 * Handles each message that a node receives. It compares the terms, so that roles see only messages of the node's own
 * term.
 */
final class Receiver implements RaftMessage.Handler {

    private final RaftNode node;
    private final Voting voting;

    Receiver(RaftNode node) {
        this.node = node;
        this.voting = new Voting(node);
    }

    void onReceived(NodeId from, RaftMessage message, Effects<RaftMessage> effects) {
        if (message.term() > node.term() && !voting.ignoresTermOf(message)) {
            node.enterTerm(message.term(), effects);
        }
        message.dispatch(this, from, effects);
    }

    @Override
    public void onPreVote(NodeId from, RaftMessage.PreVote request, Effects<RaftMessage> effects) {
        voting.onPreVote(from, request, effects);
    }

    @Override
    public void onPreVoteReply(NodeId from, RaftMessage.PreVoteReply reply, Effects<RaftMessage> effects) {
        node.role().onPreVoteReply(from, reply, effects);
    }

    @Override
    public void onRequestVote(NodeId from, RaftMessage.RequestVote request, Effects<RaftMessage> effects) {
        voting.onRequestVote(from, request, effects);
    }

    @Override
    public void onRequestVoteReply(NodeId from, RaftMessage.RequestVoteReply reply, Effects<RaftMessage> effects) {
        // A vote from an older term does not count in this one.
        if (reply.term() == node.term()) {
            node.role().onRequestVoteReply(from, reply, effects);
        }
    }

    @Override
    public void onAppendEntries(NodeId from, RaftMessage.AppendEntries append, Effects<RaftMessage> effects) {
        if (append.term() < node.term()) {
            // Reject the stale request. Its sender may since have become the leader of this node's
            // term, so reply with 0 instead of the request's replication session and sequence
            // number. Otherwise the sender could mistake this rejection for a reply to a request of
            // the newer term.
            new RaftMessage.AppendEntriesReply(node.term(), false, append.prevLogIndex(), 0, 0, 0, 0, 0, 0)
                    .sendTo(from, effects);
            return;
        }
        following(from, effects).onAppendEntries(from, append, effects);
    }

    /** Makes this node a follower of its term's leader, and returns that role. */
    private Follower following(NodeId leader, Effects<RaftMessage> effects) {
        check(!(node.role() instanceof Leader), "two leaders in one term");
        if (node.role() instanceof Follower follower) {

            follower.onLeaderContact(leader, effects);
            check(follower.leader().equals(Optional.of(leader)), "two leaders in one term");

            return follower;
        }
        node.follow(Optional.of(leader), effects);
        return (Follower) node.role();
    }

    @Override
    public void onAppendEntriesReply(NodeId from, RaftMessage.AppendEntriesReply reply, Effects<RaftMessage> effects) {
        if (reply.term() == node.term()) {
            node.role().onAppendEntriesReply(from, reply, effects);
        }
    }

    @Override
    public void onInstallSnapshot(NodeId from, RaftMessage.InstallSnapshot install, Effects<RaftMessage> effects) {
        if (install.term() == node.term()) {
            following(from, effects);
        }
    }

    @Override
    public void onTimeoutNow(NodeId from, RaftMessage.TimeoutNow message, Effects<RaftMessage> effects) {
        if (message.term() == node.term()
                && node.role() instanceof Follower
                && node.eligibility().acceptsTransfer()) {
            node.takeoverPause().onReceived(from, message.requested(), node.now());
            node.elect(true, effects);
        }
    }

    @Override
    public void onReadIndex(NodeId from, RaftMessage.ReadIndex request, Effects<RaftMessage> effects) {
        if (node.role() instanceof Leader leader) {
            leader.onReadIndex(from, request, effects);
        } else {
            new RaftMessage.ReadIndexReply(node.term(), request.bootCount(), request.id(), false, 0)
                    .sendTo(from, effects);
        }
    }

    @Override
    public void onReadIndexReply(NodeId from, RaftMessage.ReadIndexReply reply, Effects<RaftMessage> effects) {
        node.role().onReadIndexReply(from, reply, effects);
    }
}
