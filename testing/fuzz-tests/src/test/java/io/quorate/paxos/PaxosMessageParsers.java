package io.quorate.paxos;

import io.quorate.fuzz.Parser;
import io.quorate.fuzz.Parts;
import io.quorate.paxos.core.Item;
import io.quorate.paxos.core.PaxosMessage;
import io.quorate.paxos.core.PaxosRecordParsers;
import io.quorate.runtime.core.EarlyCommit;
import java.util.List;

/** The messages of Multi-Paxos. */
public final class PaxosMessageParsers {

    private PaxosMessageParsers() {}

    public static Parser messages() {
        PaxosCodec codec = new PaxosCodec();
        List<Item> items = PaxosRecordParsers.items();
        long ballot = items.get(0).ballot();
        return Parser.ofCodec(
                        codec::decode,
                        codec::encode,
                        List.of(
                                new PaxosMessage.Probe(ballot, 1),
                                new PaxosMessage.ProbeReply(ballot, true, ballot, 1),
                                new PaxosMessage.Prepare(ballot, 1, ballot),
                                new PaxosMessage.Promise(
                                        ballot,
                                        1,
                                        2,
                                        3,
                                        4,
                                        PaxosRecordParsers.configuration("majority")
                                                .payload(),
                                        List.of(new PaxosMessage.Report(1, ballot, 1, 9, true))),
                                new PaxosMessage.Nack(ballot, ballot),
                                new PaxosMessage.Fetch(ballot, List.of(new PaxosMessage.Wanted(1, ballot))),
                                new PaxosMessage.Values(ballot, items),
                                new PaxosMessage.Accept(ballot, 1, 2, 3, items),
                                new PaxosMessage.Accept(ballot, 1, 2, 3, List.of(), new EarlyCommit(4, 5)),
                                new PaxosMessage.Accepted(
                                        ballot, 1, List.of(new PaxosMessage.Range(1, 2)), 3, 4, false, 5),
                                new PaxosMessage.Learn(1, 2),
                                new PaxosMessage.Learned(items, 4),
                                new PaxosMessage.SnapshotNote(4),
                                new PaxosMessage.LeadNow(ballot, true),
                                new PaxosMessage.PriorityQuery(ballot, 1),
                                new PaxosMessage.PriorityReply(ballot, 1),
                                new PaxosMessage.ReadIndex(1, 2, ballot, true),
                                new PaxosMessage.ReadIndexReply(1, 2, -1),
                                new PaxosMessage.ReadIndexReply(1, 2, -1, ballot, 4, 3),
                                new PaxosMessage.QuorumRead(1, 2),
                                new PaxosMessage.QuorumReadReply(1, 2, 3)))
                .withExtremes(Parts.hex("01" + "7b".repeat(100_000)));
    }
}
