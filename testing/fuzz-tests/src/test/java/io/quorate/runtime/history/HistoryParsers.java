package io.quorate.runtime.history;

import static io.quorate.fuzz.Samples.ID;
import static io.quorate.fuzz.Samples.MEMBERS;
import static io.quorate.fuzz.Samples.PEER;
import static io.quorate.fuzz.Samples.SELF;

import io.quorate.api.ConsensusException;
import io.quorate.fuzz.Parser;
import java.util.List;
import java.util.Optional;

/** What nodes say and store about their history. */
public final class HistoryParsers {

    private static final History.NodeStorage STORAGE = new History.NodeStorage(PEER, ID);
    private static final GroupSettings QUORUM = new GroupSettings("quorum = majority");
    private static final History HISTORY =
            History.of(History.Origin.FOUNDED, MEMBERS, 1, List.of(STORAGE)).with(QUORUM);

    private HistoryParsers() {}

    public static Parser hellos() {
        return Parser.ofCodec(
                Hello::decode,
                Hello::encode,
                List.of(
                        new Hello(STORAGE, ID, ID, "b:1", true, new Hello.Belongs(HISTORY, true, false, true, false)),
                        new Hello(STORAGE, ID, ID, "b:1", false, new Hello.Fresh(List.of(SELF), 1, QUORUM, true))));
    }

    public static Parser records() {
        return Parser.ofCodec(
                        note -> HistoryRecord.read(key -> Optional.of(note)),
                        HistoryRecord::encode,
                        List.of(new HistoryRecord(
                                Optional.of(HISTORY),
                                true,
                                Optional.of("a"),
                                Optional.of("b"),
                                List.of(List.of(SELF, PEER)))))
                .refusingWith(ConsensusException.class);
    }
}
