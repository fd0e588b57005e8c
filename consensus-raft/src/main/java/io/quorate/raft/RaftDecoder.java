package io.quorate.raft;

import com.google.protobuf.CodedInputStream;
import io.quorate.api.Bytes;
import io.quorate.raft.core.RaftMessage;
import io.quorate.raft.core.RaftMessage.AppendEntriesReply;
import io.quorate.raft.core.RaftMessage.InstallSnapshot;
import io.quorate.raft.core.RaftMessage.PreVote;
import io.quorate.raft.core.RaftMessage.PreVoteReply;
import io.quorate.raft.core.RaftMessage.ReadIndex;
import io.quorate.raft.core.RaftMessage.ReadIndexReply;
import io.quorate.raft.core.RaftMessage.RequestVote;
import io.quorate.raft.core.RaftMessage.RequestVoteReply;
import io.quorate.raft.core.RaftMessage.TimeoutNow;
import io.quorate.raft.v1.AppendReply;
import io.quorate.raft.v1.PreVoteRequest;
import io.quorate.raft.v1.RaftEnvelope;
import io.quorate.raft.v1.ReadIndexRequest;
import io.quorate.raft.v1.ReadIndexResponse;
import io.quorate.raft.v1.SnapshotOffer;
import io.quorate.raft.v1.VoteReply;
import io.quorate.raft.v1.VoteRequest;
import io.quorate.runtime.core.Priority;
import java.io.IOException;

/** Decodes and validates the messages of {@link RaftEncoder}. It does not trust the peer's bytes. */
final class RaftDecoder {

    /** Terms, indexes and counters are at most this, so that sums never overflow. */
    private static final long NUMBER_MAX = 1L << 60;

    private RaftDecoder() {}

    /**
     * Reads a message.
     *
     * @throws IllegalArgumentException if the bytes are not a valid message
     */
    static RaftMessage decode(Bytes bytes) {
        if (bytes.isEmpty() || bytes.get(0) != RaftCodec.VERSION) {
            throw new IllegalArgumentException(
                    bytes.isEmpty()
                            ? "an empty message"
                            : "a message of format " + bytes.get(0) + ", not " + RaftCodec.VERSION);
        }
        byte[] array = bytes.toByteArray();
        try {
            if (AppendWire.isAppend(array, 1)) {
                return AppendWire.decode(array, 1);
            }
            return message(RaftEnvelope.parseFrom(CodedInputStream.newInstance(array, 1, array.length - 1)));
        } catch (IOException e) {
            throw new IllegalArgumentException("no message: " + e.getMessage(), e);
        }
    }

    private static RaftMessage message(RaftEnvelope envelope) {
        return switch (envelope.getBodyCase()) {
            case PRE_VOTE -> preVote(envelope.getPreVote());
            case PRE_VOTE_REPLY -> {
                VoteReply reply = envelope.getPreVoteReply();
                yield new PreVoteReply(number(reply.getTerm()), reply.getVoteGranted());
            }
            case REQUEST_VOTE -> requestVote(envelope.getRequestVote());
            case REQUEST_VOTE_REPLY -> {
                VoteReply reply = envelope.getRequestVoteReply();
                yield new RequestVoteReply(number(reply.getTerm()), reply.getVoteGranted());
            }
            case APPEND_ENTRIES -> throw new IllegalArgumentException("entries, and something beside them");
            case APPEND_ENTRIES_REPLY -> appendReply(envelope.getAppendEntriesReply());
            case INSTALL_SNAPSHOT -> install(envelope.getInstallSnapshot());
            case TIMEOUT_NOW ->
                new TimeoutNow(
                        number(envelope.getTimeoutNow().getTerm()),
                        !envelope.getTimeoutNow().getAutomatic());
            case READ_INDEX -> readIndex(envelope.getReadIndex());
            case READ_INDEX_REPLY -> readIndexReply(envelope.getReadIndexReply());
            case BODY_NOT_SET -> throw new IllegalArgumentException("a message of no known kind");
        };
    }

    private static PreVote preVote(PreVoteRequest request) {
        return new PreVote(
                number(request.getTerm()), number(request.getLastLogIndex()), number(request.getLastLogTerm()));
    }

    private static RequestVote requestVote(VoteRequest request) {
        return new RequestVote(
                number(request.getTerm()),
                number(request.getLastLogIndex()),
                number(request.getLastLogTerm()),
                request.getTransfer());
    }

    private static AppendEntriesReply appendReply(AppendReply reply) {
        return new AppendEntriesReply(
                number(reply.getTerm()),
                reply.getSuccess(),
                number(reply.getPrevLogIndex()),
                number(reply.getMatchIndex()),
                number(reply.getConflictIndex()),
                number(reply.getConflictTerm()),
                number(reply.getSession()),
                number(reply.getSequence()),
                number(reply.getPromiseMillis()),
                reply.hasPriority() ? priority(reply.getPriority()) : AppendEntriesReply.NO_CLAIM,
                reply.getBoot());
    }

    private static int priority(int priority) {
        if (priority < 0 || priority > Priority.MAX) {
            throw new IllegalArgumentException("priority " + Integer.toUnsignedString(priority) + " is out of range");
        }
        return priority;
    }

    private static InstallSnapshot install(SnapshotOffer offer) {
        return new InstallSnapshot(
                number(offer.getTerm()), number(offer.getLastIncludedIndex()), number(offer.getLastIncludedTerm()));
    }

    private static ReadIndex readIndex(ReadIndexRequest request) {
        return new ReadIndex(
                number(request.getTerm()),
                number(request.getBootCount()),
                number(request.getId()),
                request.getTakesProvisional());
    }

    private static ReadIndexReply readIndexReply(ReadIndexResponse reply) {
        return new ReadIndexReply(
                number(reply.getTerm()),
                number(reply.getBootCount()),
                number(reply.getId()),
                reply.getConfirmed(),
                number(reply.getIndex()),
                number(reply.getConfiguration()));
    }

    static long number(long number) {
        if (number < 0 || number > NUMBER_MAX) {
            throw new IllegalArgumentException("number " + Long.toUnsignedString(number) + " is out of range");
        }
        return number;
    }
}
