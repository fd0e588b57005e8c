package io.quorate.raft.core;

import io.quorate.api.Bytes;
import io.quorate.api.NodeId;
import io.quorate.runtime.Effects;
import java.util.List;

/**
 * The messages between nodes. Names are those of the paper; {@code candidateId} and {@code
 * leaderId} are the sender, which the transport vouches for.
 */
public sealed interface RaftMessage {

    /** Leaves at once: it says nothing that the sender must still know after a crash. */
    sealed interface SentAtOnce extends RaftMessage {
        @Override
        default void sendTo(NodeId to, Effects<RaftMessage> effects) {
            effects.send(to, this);
        }
    }

    /** Leaves when every record that the sender has written before is durable. */
    sealed interface SentWhenDurable extends RaftMessage {
        @Override
        default void sendTo(NodeId to, Effects<RaftMessage> effects) {
            effects.sendWhenDurable(to, this);
        }
    }

    /** The sender's term, except for {@link PreVote} and a granted {@link PreVoteReply}. */
    long term();

    /** Sends this message, as its type demands: at once or when all records are durable. */
    void sendTo(NodeId to, Effects<RaftMessage> effects);

    /** Calls the encoder's method for this type of message. */
    Bytes encode(Encoder encoder);

    /** Calls the handler's method for this type of message. */
    void dispatch(Handler handler, NodeId from, Effects<RaftMessage> effects);

    /** Asks whether an election in {@code term} could be won. Changes nothing. */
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
     * Answers a {@link PreVote}.
     *
     * @param term if granted, the term in the question; otherwise the sender's own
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
     * Asks for a vote.
     *
     * @param transfer whether the leader itself asked for this election
     */
    record RequestVote(long term, long lastLogIndex, long lastLogTerm, boolean transfer)
            implements SentWhenDurable {
        @Override
        public Bytes encode(Encoder encoder) {
            return encoder.encode(this);
        }

        @Override
        public void dispatch(Handler handler, NodeId from, Effects<RaftMessage> effects) {
            handler.onRequestVote(from, this, effects);
        }
    }

    /** Answers a {@link RequestVote}. */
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
     * Entries, or a heartbeat.
     *
     * @param session which of this leader's replications to this peer it belongs to
     * @param sequence grows with each message of this leader
     */
    record AppendEntries(
            long term,
            long prevLogIndex,
            long prevLogTerm,
            long leaderCommit,
            List<Entry> entries,
            long session,
            long sequence)
            implements SentAtOnce {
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

        /** The index of the last entry that this message vouches for. */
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
     * Answers {@link AppendEntries}. One that confirms only durable entries in a durable term may
     * also leave at once.
     *
     * @param success whether the logs matched
     * @param prevLogIndex that of the request
     * @param matchIndex on success, the last index up to which the logs are known to match
     * @param conflictIndex otherwise an index from which the leader can search downwards for a
     *     match
     * @param conflictTerm the sender's term there
     * @param session that of the request; 0 if the request was of an older term
     * @param sequence that of the request; 0 if the request was of an older term
     * @param promiseMillis how long the sender helps no rival, from the request on; see {@link
     *     io.quorate.runtime.core.LeasePromise}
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
            long promiseMillis)
            implements SentWhenDurable {
        @Override
        public Bytes encode(Encoder encoder) {
            return encoder.encode(this);
        }

        @Override
        public void dispatch(Handler handler, NodeId from, Effects<RaftMessage> effects) {
            handler.onAppendEntriesReply(from, this, effects);
        }
    }

    /** Announces a snapshot. Its bytes travel separately. */
    record InstallSnapshot(long term, long lastIncludedIndex, long lastIncludedTerm)
            implements RaftMessage {
        /** With the snapshot itself, which the receiver fetches. */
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

    /** The leader asks the receiver to start an election at once, and to lead. */
    record TimeoutNow(long term) implements SentAtOnce {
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
     * Asks the leader for the index that must be applied before the read.
     *
     * @param life the sender's life; together with {@code id} never used twice
     */
    record ReadIndex(long term, long life, long id) implements SentWhenDurable {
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
     * Answers {@link ReadIndex}.
     *
     * @param confirmed whether the sender was sure to lead
     */
    record ReadIndexReply(long term, long life, long id, boolean confirmed, long index)
            implements SentAtOnce {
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

        void onRequestVoteReply(
                NodeId from, RequestVoteReply message, Effects<RaftMessage> effects);

        void onAppendEntries(NodeId from, AppendEntries message, Effects<RaftMessage> effects);

        void onAppendEntriesReply(
                NodeId from, AppendEntriesReply message, Effects<RaftMessage> effects);

        void onInstallSnapshot(NodeId from, InstallSnapshot message, Effects<RaftMessage> effects);

        void onTimeoutNow(NodeId from, TimeoutNow message, Effects<RaftMessage> effects);

        void onReadIndex(NodeId from, ReadIndex message, Effects<RaftMessage> effects);

        void onReadIndexReply(NodeId from, ReadIndexReply message, Effects<RaftMessage> effects);
    }
}
