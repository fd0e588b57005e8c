package io.quorate.raft;

import io.quorate.fuzz.Parser;
import io.quorate.fuzz.Parts;
import io.quorate.raft.core.RaftMessage;
import io.quorate.raft.core.RaftRecordParsers;
import io.quorate.runtime.core.EarlyCommit;
import java.util.List;

/** Raft's messages. */
public final class RaftMessageParsers {

    private RaftMessageParsers() {}

    public static Parser messages() {
        RaftCodec codec = new RaftCodec();
        return Parser.ofCodec(
                        codec::decode,
                        codec::encode,
                        List.of(
                                new RaftMessage.PreVote(3, 2, 1),
                                new RaftMessage.PreVoteReply(3, true),
                                new RaftMessage.RequestVote(3, 2, 1, true),
                                new RaftMessage.RequestVoteReply(3, true),
                                new RaftMessage.AppendEntries(3, 0, 0, 1, RaftRecordParsers.entries(), 4, 5),
                                new RaftMessage.AppendEntries(3, 2, 1, 1, List.of(), 4, 5, new EarlyCommit(2, 9)),
                                new RaftMessage.AppendEntriesReply(3, true, 1, 2, 3, 4, 5, 6, 7, 8, 9),
                                new RaftMessage.InstallSnapshot(3, 2, 1),
                                new RaftMessage.TimeoutNow(3, false),
                                new RaftMessage.ReadIndex(3, 2, 1, true),
                                new RaftMessage.ReadIndexReply(3, 2, 1, true, 4),
                                new RaftMessage.ReadIndexReply(3, 2, 1, false, 4, 2)))
                .withExtremes(Parts.hex("01" + "7b".repeat(100_000)));
    }
}
