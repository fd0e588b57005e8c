package io.quorate.paxos.core;

import static io.quorate.paxos.core.Bench.N2;
import static io.quorate.paxos.core.Bench.N3;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.ReadMode;
import io.quorate.paxos.core.PaxosMessage.Accept;
import io.quorate.paxos.core.PaxosMessage.Accepted;
import io.quorate.paxos.core.PaxosMessage.Range;
import io.quorate.paxos.core.PaxosMessage.ReadIndex;
import io.quorate.paxos.core.PaxosMessage.ReadIndexReply;
import io.quorate.runtime.core.EarlyCommit;
import java.util.List;
import org.junit.jupiter.api.Test;

/** When a leader and a follower save a round trip, and when they do not. */
class OneRoundTripTest {

    private static final long BALLOT = Ballot.of(2, N2);

    private final Bench bench = far(Bench.of(3));

    private static Bench far(Bench bench) {
        bench.core.onRoundTrip(3, bench);
        bench.core.onPeerRoundTrip(N2, 3, bench);
        bench.core.onPeerRoundTrip(N3, 3, bench);
        return bench;
    }

    /** Accepts these slots, and returns the boot that the reply names. */
    private long accept(long ballot, long... slots) {
        for (long slot : slots) {
            Item item = new Item(slot, ballot, 0, Value.command(Bytes.utf8(slot + "@" + ballot)));
            bench.receive(Ballot.node(ballot), new Accept(ballot, slot, 0, 0, List.of(item)));
        }
        return bench.sync().take(Accepted.class).getLast().boot();
    }

    private void commitEarly(long upTo, long boot) {
        bench.receive(N2, new Accept(BALLOT, 9, 0, 0, List.of(), new EarlyCommit(upTo, boot)));
    }

    @Test
    void anEarlyCommitHoldsOnlyInItsBoot() {
        long boot = accept(BALLOT, 1);

        commitEarly(1, boot + 1);
        assertThat(bench.decided).isEmpty();

        commitEarly(1, boot);
        assertThat(bench.decided).containsOnlyKeys(1L);
    }

    @Test
    void anEarlyCommitWaitsAtAHoleAndAtAnotherBallot() {
        accept(Ballot.of(1, N3), 3);
        commitEarly(4, accept(BALLOT, 1, 4));
        assertThat(bench.decided).containsOnlyKeys(1L);

        accept(BALLOT, 2);
        assertThat(bench.decided).containsOnlyKeys(1L, 2L);

        accept(BALLOT, 3);
        assertThat(bench.decided).containsOnlyKeys(1L, 2L, 3L, 4L);
    }

    /** This node has missed that it was replaced. With its leader, it is a quorum only of the old voters. */
    @Test
    void aFollowerDoesNotCountByItsOwnConfiguration() {
        accept(BALLOT, 1);
        ReadIndex request =
                bench.read(8, ReadMode.LINEARIZABLE).take(ReadIndex.class).getFirst();

        bench.receive(N2, new ReadIndexReply(request.bootId(), 8, -1, BALLOT, 3, 2));

        assertThat(bench.reads).isEmpty();
    }

    @Test
    void anOlderFollowerGetsOnlyAChosenIndex() {
        long ballot = bench.lead();
        bench.sync().receive(N2, new Accepted(ballot, 1, List.of(new Range(1, 1)), 0, 0, true, 77));
        bench.core.onForwardedBy(N2);
        assertThat(bench.propose(1, "a").sync().take(Accept.class).getLast().early())
                .isEqualTo(new EarlyCommit(2, 77));

        bench.receive(N3, new ReadIndex(5, 8, Ballot.NONE, false)).answer(N3);
        assertThat(bench.take(ReadIndexReply.class)).isEmpty();

        bench.receive(N2, new Accepted(ballot, 1, List.of(new Range(2, 2)), 2));
        assertThat(bench.take(ReadIndexReply.class)).containsExactly(new ReadIndexReply(5, 8, 2));
    }
}
