package io.quorate.paxos.core;

import static io.quorate.paxos.core.Bench.N2;
import static io.quorate.paxos.core.Bench.N3;
import static io.quorate.paxos.core.Vectors.B2;
import static io.quorate.paxos.core.Vectors.accept;
import static io.quorate.paxos.core.Vectors.item;
import static io.quorate.paxos.core.Vectors.proposed;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.EngineStatus;
import io.quorate.api.NodeId;
import io.quorate.paxos.core.PaxosMessage.Accept;
import io.quorate.paxos.core.PaxosMessage.Accepted;
import io.quorate.paxos.core.PaxosMessage.Learn;
import io.quorate.paxos.core.PaxosMessage.Range;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The test vectors about lost, late and too many proposals. */
class PaxosHolesTest {

    @Test
    void v13AHoleIsNotConfirmedWithItsNeighbours() {
        Bench bench = Bench.of(3);
        bench.receive(N2, accept(B2, item(12, B2, "a"), item(13, B2, "b"))).sync();
        bench.receive(N2, accept(B2, item(15, B2, "d"))).sync();
        assertThat(bench.take(Accepted.class))
                .extracting(Accepted::ranges)
                .containsExactly(List.of(new Range(12, 13)), List.of(new Range(15, 15)));
    }

    @Test
    void v13ASlotBehindAHoleIsChosenAndOnlyTheHoleIsSentAgain() {
        Bench bench = Bench.of(3);
        long ballot = bench.lead();
        bench.propose(1, "a").propose(2, "b").take();
        bench.receive(N2, new Accepted(ballot, 1, List.of(new Range(1, 1), new Range(3, 3)), 0));
        bench.sync();
        assertThat(bench.core.acceptor().slots().get(3).chosen).isTrue();
        assertThat(bench.core.acceptor().slots().get(2).chosen).isFalse();
        assertThat(bench.decided).containsOnlyKeys(1L);
        bench.take();
        bench.tick(4);
        assertThat(proposed(bench, N2)).extracting(Item::slot).containsOnly(2L);
    }

    /**
     * Leads, and proposes slots 2, 3 and so on, each with a message of its own.
     *
     * @return the number of the message with slot 2
     */
    private static long leadWith(Bench bench, int commands) {
        bench.lead();
        bench.take();
        for (int i = 1; i <= commands; i++) {
            bench.propose(i, "c" + i);
        }
        return bench.take(Accept.class).get(0).seq();
    }

    private static void accepts(Bench bench, long seq, long slot) {
        long ballot = bench.core.acceptor().promised();
        bench.receive(N2, new Accepted(ballot, seq, List.of(new Range(slot, slot)), 0));
    }

    private static List<Long> sentTo(Bench bench, NodeId peer) {
        return proposed(bench, peer).stream().map(Item::slot).toList();
    }

    @Test
    void aLeaderReportsWhichPeersNeverRespondedAndHowLongOthersAreSilent() {
        Bench bench = Bench.of(3);
        long seq = leadWith(bench, 1);
        accepts(bench, seq, 2);
        bench.tick(3);
        assertThat(bench.core.status().peers())
                .extracting(EngineStatus.Peer::sinceContactMillis)
                .containsExactly(3L, -1L);
    }

    @Test
    void v13AHoleIsSentAgainAsSoonAsALaterAnswerShowsIt() {
        Bench bench = Bench.of(5);
        long seq = leadWith(bench, 3);
        accepts(bench, seq + 2, 4);
        assertThat(sentTo(bench, N2)).containsExactly(1L, 2L, 3L);
        accepts(bench, seq + 2, 4);
        assertThat(sentTo(bench, N2)).isEmpty();
    }

    @Test
    void anAnswerWithoutSlotsMayBeEarlyAndShowsNoHole() {
        Bench bench = Bench.of(5);
        long seq = leadWith(bench, 3);
        long ballot = bench.core.acceptor().promised();
        bench.receive(N2, new Accepted(ballot, seq + 9, List.of(), 0));
        assertThat(sentTo(bench, N2)).isEmpty();
    }

    @Test
    void aHoleThatShowsAgainAndAgainIsNotSentForEver() {
        Bench bench = Bench.of(5);
        long seq = leadWith(bench, 2);
        List<Long> sent = new ArrayList<>();
        for (int answer = 1; answer <= 10; answer++) {
            accepts(bench, seq + answer, 3);
            sent.addAll(sentTo(bench, N2));
        }
        assertThat(sent).filteredOn(slot -> slot == 2).hasSize(MissedProposals.TIMES_MAX);
    }

    @Test
    void whereMessagesOvertakeEachOtherALeaderWaitsForMoreAnswers() {
        Bench bench = Bench.of(5);
        long seq = leadWith(bench, 6);
        accepts(bench, seq - 1, 1);
        accepts(bench, seq + 1, 3);
        assertThat(sentTo(bench, N2)).containsExactly(2L);
        accepts(bench, seq, 2);
        accepts(bench, seq + 3, 5);
        assertThat(sentTo(bench, N2)).isEmpty();
        accepts(bench, seq + 4, 6);
        assertThat(sentTo(bench, N2)).containsExactly(4L);
    }

    @Test
    void v40AFullWindowHoldsProposalsBackAndTheExplanationNamesTheSlotAndTheMissingVoters() {
        Bench bench = Bench.of(3);
        long ballot = bench.lead();
        for (int i = 1; i <= 8; i++) {
            bench.propose(i, "c" + i);
        }
        assertThat(bench.assigned).hasSize(7);
        assertThat(bench.core.explain())
                .contains("slot 1 is not chosen")
                .contains("nodes [1, 2, 3]")
                .contains("1 proposals wait");
        bench.sync();
        bench.receive(N2, new Accepted(ballot, 1, List.of(new Range(1, 1)), 0));
        assertThat(bench.assigned).hasSize(8);
    }

    @Test
    void anAcceptorThatHoldsTooMuchRefusesNewSlotsButFillsHoles() {
        Bench bench = Bench.of(3);
        String large = "x".repeat(9_000);
        for (int slot = 2; slot <= 8; slot++) {
            bench.receive(N2, accept(B2, item(slot, B2, large))).sync();
        }
        assertThat(bench.core.acceptor().slots().newest()).isEqualTo(6);
        bench.take();
        bench.receive(N2, accept(B2, item(1, B2, large))).sync();
        assertThat(bench.take(Accepted.class).get(0).ranges()).containsExactly(new Range(1, 1));
    }

    /** Others decide without this node, so that it would take values as long as there are any. */
    @Test
    void anAcceptorWhoseDiskIsFullTakesNoMoreThanItCanHold() {
        Bench bench = Bench.of(3);
        String large = "x".repeat(9_000);
        for (int slot = 1; slot <= 20; slot++) {
            List<Item> items = List.of(item(slot, B2, large));
            bench.receive(N2, new Accept(B2, slot, 0, slot - 1, items));
            bench.receive(N2, new Accept(B2, slot, 0, slot, List.of()));
            bench.applied(bench.decided.size());
        }
        assertThat(bench.core.acceptor().slots().newest()).isEqualTo(5);
        assertThat(bench.decided).hasSize(5);
        bench.tick(100);
        assertThat(bench.take(Learn.class)).isEmpty();
        bench.sync().tick(100);
        assertThat(bench.take(Learn.class)).isNotEmpty();
    }

    @Test
    void aLeaderWhoseDiskIsFullProposesNoMoreThanItCanHold() {
        Bench bench = Bench.of(3);
        long ballot = bench.lead();
        for (int i = 1; i <= 20; i++) {
            bench.propose(i, "x".repeat(9_000));
            long seq = bench.take(Accept.class).stream().mapToLong(Accept::seq).max().orElse(99);
            bench.receive(N2, new Accepted(ballot, seq, List.of(new Range(1, 50)), 0));
            bench.receive(N3, new Accepted(ballot, seq, List.of(new Range(1, 50)), 0));
        }
        assertThat(bench.assigned).hasSize(3);
        bench.sync();
        assertThat(bench.assigned).hasSizeGreaterThan(3);
    }
}
