package io.quorate.raft.core;

import io.quorate.api.Bytes;
import io.quorate.api.NodeId;
import io.quorate.runtime.Effects;
import io.quorate.runtime.core.EarlyCommit;
import java.util.List;

/**
 * The messages between nodes. The names follow the paper; {@code candidateId} and {@code leaderId} are omitted, since
 * the transport authenticates the sender.
 */
public sealed interface RaftMessage {

    /** A message that is sent at once, since it promises nothing that the sender must remember after a crash. */
    sealed interface SentAtOnce extends RaftMessage {
        @Override
        default void sendTo(NodeId to, Effects<RaftMessage> effects) {
            effects.send(to, this);
        }
    }

    /** A message that is sent only when all records that the sender has written before are durable. */
    sealed interface SentWhenDurable extends RaftMessage {
        @Override
        default void sendTo(NodeId to, Effects<RaftMessage> effects) {
            effects.sendWhenDurable(to, this);
        }
    }

    /**
     * The sender's term. In a {@link PreVote} and a granted {@link PreVoteReply}, it is instead the term of the
     * proposed election.
     */
    long term();

    /** Sends this message, as its type demands: at once or when all records are durable. */
    void sendTo(NodeId to, Effects<RaftMessage> effects);

    /** Calls the encoder's method for this type of message. */
    Bytes encode(Encoder encoder);

    /** Calls the handler's method for this type of message. */
    void dispatch(Handler handler, NodeId from, Effects<RaftMessage> effects);

    /** Checks whether the sender could win an election in {@code term}. Changes no state on the receiver. */
    record PreVote(long term, long lastLogIndex, long lastLogTerm) implements SentWhenDurable {
        @Override
        public Bytes encode(Encoder encoder) {
            return encoder.encode(this);
        }

        @Override
        public void dispatch(Handler handler, NodeId from, Effects<RaftMessage> effects) {
            handler.onPreVote(from, this, effects);
        }
    }

    /**
     * The reply to a {@link PreVote}.
     *
     * @param term if granted, the term in the request; otherwise the sender's own
     */
    record PreVoteReply(long term, boolean voteGranted) implements SentAtOnce {
        @Override
        public Bytes encode(Encoder encoder) {
            return encoder.encode(this);
        }

        @Override
        public void dispatch(Handler handler, NodeId from, Effects<RaftMessage> effects) {
            handler.onPreVoteReply(from, this, effects);
        }
    }

    /**
     * A candidate's request for a vote (§5.2).
     *
     * @param transfer whether the leader triggered this election with {@link TimeoutNow}
     */
    record RequestVote(long term, long lastLogIndex, long lastLogTerm, boolean transfer) implements SentWhenDurable {
        @Override
        public Bytes encode(Encoder encoder) {
            return encoder.encode(this);
        }

        @Override
        public void dispatch(Handler handler, NodeId from, Effects<RaftMessage> effects) {
            handler.onRequestVote(from, this, effects);
        }
    }

    /** The reply to a {@link RequestVote}. */
    record RequestVoteReply(long term, boolean voteGranted) implements SentWhenDurable {
        @Override
        public Bytes encode(Encoder encoder) {
            return encoder.encode(this);
        }

        @Override
        public void dispatch(Handler handler, NodeId from, Effects<RaftMessage> effects) {
            handler.onRequestVoteReply(from, this, effects);
        }
    }

    /**
     * Replicates entries (§5.3). Without entries it is a heartbeat.
     *
     * @param session identifies the leader's replication session with this peer
     * @param sequence increases with each message of this leader
     * @param early what the receiver may commit beyond {@code leaderCommit}, once it is durable there
     */
    record AppendEntries(
            long term,
            long prevLogIndex,
            long prevLogTerm,
            long leaderCommit,
            List<Entry> entries,
            long session,
            long sequence,
            EarlyCommit early)
            implements SentAtOnce {

        /** Creates the message without an early commit. */
        public AppendEntries(
                long term,
                long prevLogIndex,
                long prevLogTerm,
                long leaderCommit,
                List<Entry> entries,
                long session,
                long sequence) {
            this(term, prevLogIndex, prevLogTerm, leaderCommit, entries, session, sequence, EarlyCommit.NONE);
        }

        /**
         * Checks that the entries are consecutive.
         *
         * @throws IllegalArgumentException if they are not
         */
        public AppendEntries {
            entries = List.copyOf(entries);
            long index = prevLogIndex;
            long newest = prevLogTerm;
            for (Entry entry : entries) {
                if (entry.index() != index + 1 || entry.term() < newest || entry.term() > term) {
                    throw new IllegalArgumentException(
                            "entry " + entry + " after " + index + "@" + newest + " in " + term);
                }
                index = entry.index();
                newest = entry.term();
            }
        }

        /** The index up to which the receiver's log matches the leader's once it has accepted this message. */
        long verifiedIndex() {
            return prevLogIndex + entries.size();
        }

        @Override
        public Bytes encode(Encoder encoder) {
            return encoder.encode(this);
        }

        @Override
        public void dispatch(Handler handler, NodeId from, Effects<RaftMessage> effects) {
            handler.onAppendEntries(from, this, effects);
        }
    }

    /**
     * The reply to {@link AppendEntries}. It waits until the sender's records are durable, unless it answers a
     * heartbeat: it then needs only a durable term, and confirms only durable entries.
     *
     * @param success whether the logs matched
     * @param prevLogIndex copied from the request
     * @param matchIndex on success, the last index up to which the logs are known to match
     * @param conflictIndex on failure, an index from which the leader can search downwards for a match
     * @param conflictTerm the term of the sender's entry at {@code conflictIndex}
     * @param session copied from the request; 0 if the request was of an older term
     * @param sequence copied from the request; 0 if the request was of an older term
     * @param promiseMillis how long after the request the sender will not vote for another candidate; see
     *     {@link io.quorate.runtime.core.LeasePromise}
     * @param priority the sender's priority, by which the leader decides whether to transfer leadership to it; or
     *     {@link #NO_CLAIM}
     * @param boot the number that an {@link EarlyCommit} for the sender must name; 0 if it takes none
     */
    record AppendEntriesReply(
            long term,
            boolean success,
            long prevLogIndex,
            long matchIndex,
            long conflictIndex,
            long conflictTerm,
            long session,
            long sequence,
            long promiseMillis,
            int priority,
            long boot)
            implements SentWhenDurable {

        /**
         * The {@code priority} of a sender that makes no claim to leadership, because it is not ready to lead or runs
         * an older release.
         */
        public static final int NO_CLAIM = -1;

        /** Creates a reply whose priority is {@link #NO_CLAIM}, and that names no boot. */
        public AppendEntriesReply(
                long term,
                boolean success,
                long prevLogIndex,
                long matchIndex,
                long conflictIndex,
                long conflictTerm,
                long session,
                long sequence,
                long promiseMillis) {
            this(
                    term,
                    success,
                    prevLogIndex,
                    matchIndex,
                    conflictIndex,
                    conflictTerm,
                    session,
                    sequence,
                    promiseMillis,
                    NO_CLAIM,
                    0);
        }

        @Override
        public Bytes encode(Encoder encoder) {
            return encoder.encode(this);
        }

        @Override
        public void dispatch(Handler handler, NodeId from, Effects<RaftMessage> effects) {
            handler.onAppendEntriesReply(from, this, effects);
        }
    }

    /** Announces a snapshot. The host transfers its bytes separately. */
    record InstallSnapshot(long term, long lastIncludedIndex, long lastIncludedTerm) implements RaftMessage {
        /** Sends this message as an offer of the snapshot, which the receiver then fetches. */
        @Override
        public void sendTo(NodeId to, Effects<RaftMessage> effects) {
            effects.sendSnapshot(to, this);
        }

        @Override
        public Bytes encode(Encoder encoder) {
            return encoder.encode(this);
        }

        @Override
        public void dispatch(Handler handler, NodeId from, Effects<RaftMessage> effects) {
            handler.onInstallSnapshot(from, this, effects);
        }
    }

    /**
     * Makes the receiver start an election at once, for a leadership transfer.
     *
     * @param requested whether the transfer was requested, by an operator or because of a full disk; false if the
     *     protocol itself started it
     */
    record TimeoutNow(long term, boolean requested) implements SentAtOnce {

        /** Creates the message with {@code requested} set to true. */
        public TimeoutNow(long term) {
            this(term, true);
        }

        @Override
        public Bytes encode(Encoder encoder) {
            return encoder.encode(this);
        }

        @Override
        public void dispatch(Handler handler, NodeId from, Effects<RaftMessage> effects) {
            handler.onTimeoutNow(from, this, effects);
        }
    }

    /**
     * A follower's request for the read index: the index that it must apply before it serves a read. If the follower's
     * term and boot count are durable already, it sends the request without waiting for its log to sync.
     *
     * <p>A follower that is no quorum with its leader may ask the other voters too. Their refusals show their terms.
     *
     * @param bootCount the sender's boot count, which makes {@code id} unique across restarts
     * @param takesProvisional whether the sender can confirm a read index itself
     */
    record ReadIndex(long term, long bootCount, long id, boolean takesProvisional) implements SentWhenDurable {
        @Override
        public Bytes encode(Encoder encoder) {
            return encoder.encode(this);
        }

        @Override
        public void dispatch(Handler handler, NodeId from, Effects<RaftMessage> effects) {
            handler.onReadIndex(from, this, effects);
        }
    }

    /**
     * The reply to {@link ReadIndex}.
     *
     * @param confirmed whether a majority confirmed the sender as leader, and {@code index} is committed
     * @param index the read index; if it is not confirmed, a provisional one, or 0 for a refusal
     * @param configuration with a provisional index, the index of the leader's configuration
     */
    record ReadIndexReply(long term, long bootCount, long id, boolean confirmed, long index, long configuration)
            implements SentAtOnce {

        /** Creates a reply that is not provisional. */
        public ReadIndexReply(long term, long bootCount, long id, boolean confirmed, long index) {
            this(term, bootCount, id, confirmed, index, 0);
        }

        @Override
        public Bytes encode(Encoder encoder) {
            return encoder.encode(this);
        }

        @Override
        public void dispatch(Handler handler, NodeId from, Effects<RaftMessage> effects) {
            handler.onReadIndexReply(from, this, effects);
        }
    }

    /** Turns each type of message into bytes. */
    interface Encoder {
        Bytes encode(PreVote message);

        Bytes encode(PreVoteReply message);

        Bytes encode(RequestVote message);

        Bytes encode(RequestVoteReply message);

        Bytes encode(AppendEntries message);

        Bytes encode(AppendEntriesReply message);

        Bytes encode(InstallSnapshot message);

        Bytes encode(TimeoutNow message);

        Bytes encode(ReadIndex message);

        Bytes encode(ReadIndexReply message);
    }

    /** Handles each type of message. */
    interface Handler {
        void onPreVote(NodeId from, PreVote message, Effects<RaftMessage> effects);

        void onPreVoteReply(NodeId from, PreVoteReply message, Effects<RaftMessage> effects);

        void onRequestVote(NodeId from, RequestVote message, Effects<RaftMessage> effects);

        void onRequestVoteReply(NodeId from, RequestVoteReply message, Effects<RaftMessage> effects);

        void onAppendEntries(NodeId from, AppendEntries message, Effects<RaftMessage> effects);

        void onAppendEntriesReply(NodeId from, AppendEntriesReply message, Effects<RaftMessage> effects);

        void onInstallSnapshot(NodeId from, InstallSnapshot message, Effects<RaftMessage> effects);

        void onTimeoutNow(NodeId from, TimeoutNow message, Effects<RaftMessage> effects);

        void onReadIndex(NodeId from, ReadIndex message, Effects<RaftMessage> effects);

        void onReadIndexReply(NodeId from, ReadIndexReply message, Effects<RaftMessage> effects);
    }
}
