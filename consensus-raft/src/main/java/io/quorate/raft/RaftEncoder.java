package io.quorate.raft;

import com.google.protobuf.CodedOutputStream;
import io.quorate.api.Bytes;
import io.quorate.raft.core.RaftMessage;
import io.quorate.raft.core.RaftMessage.AppendEntries;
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
import io.quorate.raft.v1.TimeoutNowRequest;
import io.quorate.raft.v1.VoteReply;
import io.quorate.raft.v1.VoteRequest;
import java.io.IOException;

/** Encodes each type of message for the wire. */
final class RaftEncoder implements RaftMessage.Encoder {

    private static Bytes bytes(RaftEnvelope.Builder message) {
        RaftEnvelope envelope = message.build();
        byte[] bytes = new byte[1 + envelope.getSerializedSize()];
        bytes[0] = RaftCodec.VERSION;
        CodedOutputStream out = CodedOutputStream.newInstance(bytes, 1, bytes.length - 1);
        try {
            envelope.writeTo(out);
        } catch (IOException e) {
            throw new IllegalStateException("a message does not fit its own size", e);
        }
        return Bytes.wrap(bytes);
    }

    private static VoteReply vote(long term, boolean granted) {
        return VoteReply.newBuilder().setTerm(term).setVoteGranted(granted).build();
    }

    @Override
    public Bytes encode(PreVote message) {
        return bytes(RaftEnvelope.newBuilder()
                .setPreVote(PreVoteRequest.newBuilder()
                        .setTerm(message.term())
                        .setLastLogIndex(message.lastLogIndex())
                        .setLastLogTerm(message.lastLogTerm())));
    }

    @Override
    public Bytes encode(PreVoteReply message) {
        return bytes(RaftEnvelope.newBuilder().setPreVoteReply(vote(message.term(), message.voteGranted())));
    }

    @Override
    public Bytes encode(RequestVote message) {
        return bytes(RaftEnvelope.newBuilder()
                .setRequestVote(VoteRequest.newBuilder()
                        .setTerm(message.term())
                        .setLastLogIndex(message.lastLogIndex())
                        .setLastLogTerm(message.lastLogTerm())
                        .setTransfer(message.transfer())));
    }

    @Override
    public Bytes encode(RequestVoteReply message) {
        return bytes(RaftEnvelope.newBuilder().setRequestVoteReply(vote(message.term(), message.voteGranted())));
    }

    @Override
    public Bytes encode(AppendEntries message) {
        return AppendWire.encode(RaftCodec.VERSION, message);
    }

    @Override
    public Bytes encode(AppendEntriesReply message) {
        AppendReply.Builder reply = AppendReply.newBuilder()
                .setTerm(message.term())
                .setSuccess(message.success())
                .setPrevLogIndex(message.prevLogIndex())
                .setMatchIndex(message.matchIndex())
                .setConflictIndex(message.conflictIndex())
                .setConflictTerm(message.conflictTerm())
                .setSession(message.session())
                .setSequence(message.sequence())
                .setPromiseMillis(message.promiseMillis())
                .setBoot(message.boot());
        if (message.priority() != AppendEntriesReply.NO_CLAIM) {
            reply.setPriority(message.priority());
        }
        return bytes(RaftEnvelope.newBuilder().setAppendEntriesReply(reply));
    }

    @Override
    public Bytes encode(InstallSnapshot message) {
        return bytes(RaftEnvelope.newBuilder()
                .setInstallSnapshot(SnapshotOffer.newBuilder()
                        .setTerm(message.term())
                        .setLastIncludedIndex(message.lastIncludedIndex())
                        .setLastIncludedTerm(message.lastIncludedTerm())));
    }

    @Override
    public Bytes encode(TimeoutNow message) {
        return bytes(RaftEnvelope.newBuilder()
                .setTimeoutNow(
                        TimeoutNowRequest.newBuilder().setTerm(message.term()).setAutomatic(!message.requested())));
    }

    @Override
    public Bytes encode(ReadIndex message) {
        return bytes(RaftEnvelope.newBuilder()
                .setReadIndex(ReadIndexRequest.newBuilder()
                        .setTerm(message.term())
                        .setBootCount(message.bootCount())
                        .setId(message.id())
                        .setTakesProvisional(message.takesProvisional())));
    }

    @Override
    public Bytes encode(ReadIndexReply message) {
        return bytes(RaftEnvelope.newBuilder()
                .setReadIndexReply(ReadIndexResponse.newBuilder()
                        .setTerm(message.term())
                        .setBootCount(message.bootCount())
                        .setId(message.id())
                        .setConfirmed(message.confirmed())
                        .setIndex(message.index())
                        .setConfiguration(message.configuration())));
    }
}
