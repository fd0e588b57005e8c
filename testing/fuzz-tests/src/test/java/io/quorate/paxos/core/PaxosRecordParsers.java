package io.quorate.paxos.core;

import io.quorate.api.Bytes;
import io.quorate.api.Member;
import io.quorate.fuzz.LogParser;
import io.quorate.fuzz.Parser;
import io.quorate.fuzz.Samples;
import java.util.List;
import java.util.stream.Stream;

/** The log records of Multi-Paxos, as a start, a repair and {@code quorate wal} read them. */
public final class PaxosRecordParsers {

    private static final long BALLOT = Ballot.of(1, Samples.PEER);

    private PaxosRecordParsers() {}

    public static Configuration configuration(String quorum) {
        return Configuration.of(0, 0, Member.voters("a:1", "b:1", "c:1", "d:1"), quorum);
    }

    public static List<Item> items() {
        return List.of(
                new Item(1, BALLOT, 0, Value.barrier(BALLOT)),
                new Item(2, BALLOT, 0, configuration("majority").value()),
                new Item(3, BALLOT, 2, Value.command(Samples.VALUE)),
                new Item(4, BALLOT, 2, Value.NOOP));
    }

    public static Parser logs() {
        List<Bytes> log = List.of(
                Records.promised(BALLOT),
                Records.accepted(items()),
                Records.chosen(items().subList(2, 3)),
                Records.checkpoint(BALLOT, 0, 3));
        return LogParser.of(log, new PaxosLogFormat(), RecordText::of, header(configuration("majority")));
    }

    public static Parser configurations() {
        return Parser.ofCodec(
                Configurations::fromHeader,
                PaxosRecordParsers::header,
                Stream.of("majority", "simple:3,2", "grid:2x2", "weighted:1=2,2=1,3=1")
                        .map(PaxosRecordParsers::configuration)
                        .toList());
    }

    private static Bytes header(Configuration configuration) {
        return new Configurations(configuration).header(configuration.version());
    }
}
