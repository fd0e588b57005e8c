package io.quorate.paxos.core;

import static io.quorate.paxos.core.Bench.N2;
import static io.quorate.paxos.core.Bench.N3;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.NodeId;
import io.quorate.api.ReadMode;
import io.quorate.paxos.core.PaxosMessage.Accept;
import io.quorate.paxos.core.PaxosMessage.Accepted;
import io.quorate.paxos.core.PaxosMessage.Range;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Which followers a leader asks to confirm its reads. */
class PaxosReadRoundsTest {

    private static final PaxosConfig CONFIG = Bench.config("majority", 5);

    private final Bench bench = Bench.of(3, CONFIG);
    private long ballot;
    private long newestSeq;

    @BeforeEach
    void confirmAReadThroughNode3() {
        ballot = bench.lead();
        while (bench.core.now() % CONFIG.heartbeatTicks() != 0) {
            bench.tick(1);
        }
        bench.sync()
                .receive(N2, new Accepted(ballot, 1, List.of(new Range(1, 1)), 0))
                .take();
        assertThat(read(1)).containsExactly(N2, N3);
        acknowledge(N3);
        acknowledge(N2);
        assertThat(bench.reads).containsOnlyKeys(1L);
    }

    private List<NodeId> read(long id) {
        bench.read(id, ReadMode.LINEARIZABLE);
        return asked();
    }

    /** The recipients of heartbeats since the last call. */
    private List<NodeId> asked() {
        List<Bench.Sent> sent = bench.take().stream()
                .filter(each -> each.message() instanceof Accept)
                .toList();
        sent.forEach(each -> newestSeq = ((Accept) each.message()).seq());
        return sent.stream().map(Bench.Sent::to).toList();
    }

    private void acknowledge(NodeId peer) {
        bench.receive(peer, new Accepted(ballot, newestSeq, List.of(), 0));
    }

    @Test
    void furtherReadsOfATickAskTheFastestQuorumAndWaitForIt() {
        assertThat(read(2)).containsExactly(N3);
        bench.receive(N2, new Accepted(ballot, newestSeq - 1, List.of(), 0));
        assertThat(bench.reads).doesNotContainKey(2L);
        acknowledge(N3);
        assertThat(bench.reads).containsKey(2L);
        assertThat(bench.core.isNextTickUrgent()).isFalse();

        bench.tick(1);
        assertThat(asked()).isEmpty();
        assertThat(read(3)).containsExactly(N2, N3);
    }

    @Test
    void aSilentFollowerDelaysAReadUntilTheNextTick() {
        read(2);
        assertThat(bench.core.quietTicks()).isZero();
        assertThat(bench.core.isNextTickUrgent()).isTrue();
        bench.tick(1);
        assertThat(asked()).containsExactly(N2, N3);
        acknowledge(N2);
        assertThat(bench.reads).containsKey(2L);

        read(3);
        acknowledge(N2);
        assertThat(read(4)).containsExactly(N2);
    }

    @Test
    void aPartialRoundIsNoCommitNotice() {
        bench.propose(2, "x").sync();
        asked();
        bench.receive(N3, new Accepted(ballot, newestSeq, List.of(new Range(2, 2)), 0));
        assertThat(read(3)).containsExactly(N3);
        acknowledge(N3);
        bench.tick(2);
        assertThat(asked()).containsExactly(N2, N3);
    }

    @Test
    void aRoundThatAllHaveGotIsNotRepeated() {
        bench.tick(1);
        read(2);
        assertThat(bench.core.isNextTickUrgent()).isFalse();
        bench.tick(2);
        assertThat(asked()).isEmpty();
    }

    @Test
    void aHeartbeatStandsInForTheRepeat() {
        bench.tick(CONFIG.heartbeatTicks() - 1);
        read(2);
        acknowledge(N3);
        assertThat(read(3)).containsExactly(N3);
        bench.tick(1);
        assertThat(asked()).containsExactly(N2, N3);
        acknowledge(N2);
        assertThat(bench.reads).containsKey(3L);
    }

    @Test
    void aFollowerThatReadsGetsTheRound() {
        bench.receive(N2, new PaxosMessage.ReadIndex(1, 7, bench.core.acceptor().promised(), false));
        assertThat(asked()).contains(N2);
    }
}
