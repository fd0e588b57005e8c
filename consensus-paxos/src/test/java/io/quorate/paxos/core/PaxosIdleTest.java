package io.quorate.paxos.core;

import static io.quorate.paxos.core.Bench.N2;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.ConsensusError;
import io.quorate.api.ReadMode;
import io.quorate.paxos.core.PaxosMessage.Accept;
import io.quorate.paxos.core.PaxosMessage.Accepted;
import io.quorate.paxos.core.PaxosMessage.Range;
import io.quorate.paxos.core.PaxosMessage.ReadIndex;
import io.quorate.paxos.core.PaxosMessage.ReadIndexReply;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The rarer heartbeats of a leader without work, and stale reads between them. */
class PaxosIdleTest {

    private static final int HEARTBEAT = 2;
    private static final int ELECTION = 10;

    /** As much as one heartbeat interval. */
    private static final ReadMode STALE = new ReadMode.Stale(Duration.ofMillis(10L * HEARTBEAT));

    private static Bench leader() {
        Bench bench = Bench.of(3);
        bench.lead();
        answer(bench.sync());
        return bench;
    }

    private static Bench idleLeader() {
        Bench bench = leader();
        assertThat(heartbeatsDuring(bench, 20 * ELECTION + HEARTBEAT)).isGreaterThanOrEqualTo(100);
        return bench;
    }

    private static Bench follower() {
        return Bench.of(3).receive(N2, heartbeat(1)).sync();
    }

    private static Accept heartbeat(long seq) {
        return new Accept(Ballot.of(2, N2), seq, 0, 0, List.of());
    }

    /** Node 2 accepts all that was sent to it. Returns the number of those messages. */
    private static int answer(Bench bench) {
        int messages = 0;
        for (Bench.Sent sent : bench.take()) {
            if (sent.to().equals(N2) && sent.message() instanceof Accept accept) {
                List<Range> slots = accept.items().stream()
                        .map(item -> new Range(item.slot(), item.slot()))
                        .toList();
                bench.receive(N2, new Accepted(accept.ballot(), accept.seq(), slots, accept.committed()));
                messages++;
            }
        }
        return messages;
    }

    private static int heartbeatsDuring(Bench bench, int ticks) {
        answer(bench);
        int heartbeats = 0;
        for (int i = 0; i < ticks; i++) {
            heartbeats += answer(bench.tick(1));
        }
        return heartbeats;
    }

    @Test
    void anIdleLeaderSkipsEveryOtherHeartbeatAndKeepsLeading() {
        Bench bench = idleLeader();
        assertThat(heartbeatsDuring(bench, 100 * HEARTBEAT)).isEqualTo(50);
        assertThat(bench.core.status().leading()).isTrue();
    }

    @Test
    void aWriteRestoresTheInterval() {
        Bench bench = idleLeader().propose(1, "x").sync();
        answer(bench);
        assertThat(heartbeatsDuring(bench, 50 * HEARTBEAT)).isEqualTo(50);
    }

    @Test
    void aReadRestoresTheInterval() {
        Bench bench = idleLeader().read(1, ReadMode.LINEARIZABLE);
        assertThat(heartbeatsDuring(bench, 50 * HEARTBEAT)).isEqualTo(50);
    }

    @Test
    void aStaleReadBetweenIdleHeartbeatsAsksTheLeader() {
        Bench bench = follower().tick(2 * HEARTBEAT).read(5, STALE);
        assertThat(bench.reads).isEmpty();
        ReadIndex question = bench.take(ReadIndex.class).get(0);
        bench.receive(N2, new ReadIndexReply(question.bootId(), 5, 0));
        assertThat(bench.reads).containsEntry(5L, 0L);
    }

    @Test
    void aStaleReadAtTheLeaderAsksAQuorum() {
        Bench bench = leader().tick(2 * HEARTBEAT).read(5, STALE);
        assertThat(bench.reads).isEmpty();
        answer(bench);
        assertThat(bench.reads).containsEntry(5L, 1L);
    }

    @Test
    void aNodeThatStartsNoElectionForgetsASilentLeaderToo() {
        Bench nonVoter = Bench.of(Bench.N4, 3, Bench.config("majority"));
        for (Bench bench : List.of(nonVoter, Bench.ofPriority(3, 0))) {
            bench.receive(N2, heartbeat(1)).sync().tick(ELECTION - 1);
            assertThat(bench.core.status().leader()).contains(N2);

            assertThat(bench.tick(10 * ELECTION).core.status().leader()).isEmpty();

            assertThat(bench.receive(N2, heartbeat(2)).core.status().leader()).contains(N2);
        }
    }

    @Test
    void aStaleReadAfterALongerSilenceIsRefused() {
        Bench bench = follower().tick(3 * HEARTBEAT + 1).read(5, STALE);
        assertThat(bench.refused.get(5L)).isInstanceOf(ConsensusError.NotLeader.class);
    }
}
