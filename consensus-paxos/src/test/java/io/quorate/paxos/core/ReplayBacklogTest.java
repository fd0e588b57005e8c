package io.quorate.paxos.core;

import static io.quorate.paxos.core.Bench.N2;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.paxos.core.PaxosMessage.Accept;
import io.quorate.paxos.core.PaxosMessage.Accepted;
import io.quorate.paxos.core.PaxosMessage.Promise;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** A node whose state machine replays a long log after a crash. */
class ReplayBacklogTest {
    private static final long BALLOT = Ballot.of(1, N2);
    private static final int SLOTS = 2_000;

    private final Bench bench = decideAll().crash(0);

    private static Bench decideAll() {
        Bench bench = Bench.of(3);
        for (long last = 100; last <= SLOTS; last += 100) {
            List<Item> items = LongStream.rangeClosed(last - 99, last)
                    .mapToObj(slot -> new Item(slot, BALLOT, 0, Value.command(Bytes.utf8("v" + slot))))
                    .toList();
            bench.receive(N2, new Accept(BALLOT, last, 0, last, items)).sync();
            while (bench.core.learner().decided() < last) {
                bench.applied(bench.core.learner().decided());
            }
            bench.applied(last);
        }
        return bench.sync();
    }

    @Test
    void aSnapshotDuringTheReplayKeepsTheCheckpoint() {
        bench.applied(100).core.onSnapshotTaken(Bench.snapshot(100), bench);

        assertThat(bench.sync().crash(100, 100).core.learner().settled()).isEqualTo(SLOTS);
    }

    @Test
    void aLeaderKeepsItsBallotDuringTheReplay() {
        long ballot = bench.campaign();
        bench.receive(N2, new Promise(ballot, SLOTS + 1, 0, SLOTS + 8, 0, Bytes.EMPTY, List.of()))
                .sync();

        for (int tick = 0; tick < 200; tick++) {
            for (Bench.Sent sent : bench.tick(1).sync().take()) {
                if (sent.to().equals(N2) && sent.message() instanceof Accept accept) {
                    bench.receive(N2, new Accepted(ballot, accept.seq(), List.of(), 300, 0, true, 0));
                }
            }
        }

        assertThat(bench.core.leadership().map(Leadership::ballot)).contains(ballot);
    }
}
