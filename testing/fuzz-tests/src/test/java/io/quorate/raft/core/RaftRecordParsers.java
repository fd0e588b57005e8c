package io.quorate.raft.core;

import io.quorate.api.Bytes;
import io.quorate.api.Member;
import io.quorate.fuzz.LogParser;
import io.quorate.fuzz.Parser;
import io.quorate.fuzz.Samples;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Raft's log records, as a start, a repair and {@code quorate wal} read them. */
public final class RaftRecordParsers {

    private static final Configuration JOINT =
            new Configuration(3, Samples.MEMBERS, Member.voters("a:1", "b:1", "c:1"));

    private RaftRecordParsers() {}

    public static List<Entry> entries() {
        return List.of(
                Entry.of(1, 1, Entry.Kind.NOOP, Bytes.EMPTY),
                Entry.of(2, 1, Entry.Kind.COMMAND, Samples.VALUE),
                Entry.of(3, 2, Entry.Kind.CONFIGURATION, JOINT.encode()));
    }

    /** An entry as it is in a message, where damage to its size would not get this far. */
    public static Parser sentEntries() {
        return Parser.ofCodec(Entry::decode, Entry::encoded, entries());
    }

    public static Parser logs() {
        List<Bytes> log = new ArrayList<>(List.of(
                Records.bootstrap(JOINT),
                Records.hardState(new HardState(2, Optional.of(Samples.PEER), 1)),
                Records.beginning(0, 0)));
        entries().forEach(entry -> log.add(entry.encoded()));
        return LogParser.of(log, new RaftLogFormat(), RecordText::of, new SnapshotHeader(1, JOINT).encode());
    }

    public static Parser snapshotHeaders() {
        return Parser.ofRewriter(
                header -> SnapshotHeader.decode(header).encode(), new SnapshotHeader(1, JOINT).encode());
    }
}
