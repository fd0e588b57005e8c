package io.quorate.paxos.core;

import static io.quorate.paxos.core.Bench.N2;
import static io.quorate.paxos.core.Bench.N3;
import static io.quorate.paxos.core.Vectors.B2;
import static io.quorate.paxos.core.Vectors.accept;
import static io.quorate.paxos.core.Vectors.item;
import static io.quorate.paxos.core.Vectors.proposed;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.EngineStatus;
import io.quorate.api.NodeId;
import io.quorate.paxos.core.PaxosMessage.Accept;
import io.quorate.paxos.core.PaxosMessage.Accepted;
import io.quorate.paxos.core.PaxosMessage.Learn;
import io.quorate.paxos.core.PaxosMessage.Learned;
import io.quorate.paxos.core.PaxosMessage.Prepare;
import io.quorate.paxos.core.PaxosMessage.Probe;
import io.quorate.paxos.core.PaxosMessage.ProbeReply;
import io.quorate.paxos.core.PaxosMessage.Promise;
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
        answerProbe(bench, nextProbe(bench));
        assertThat(sentTo(bench, N2)).containsOnly(2L);
    }

    /** Lets time pass until node 2 is probed, in which no value may be sent. */
    private static Prepare nextProbe(Bench bench) {
        for (int i = 0; i < 200; i++) {
            bench.core.onPeerAlive(N2, bench);
            for (Bench.Sent sent : bench.tick(1).take()) {
                if (sent.message() instanceof Accept accept) {
                    assertThat(accept.items()).isEmpty();
                } else if (sent.to().equals(N2) && sent.message() instanceof Prepare probe) {
                    return probe;
                }
            }
        }
        throw new AssertionError("no probe");
    }

    private static void answerProbe(Bench bench, Prepare probe) {
        bench.receive(N2, new Promise(probe.ballot(), probe.from(), 0, 0, 0, Bytes.EMPTY, List.of()));
    }

    @Test
    void aFollowerProbesInItsTurnWithoutWaitingForATick() {
        Bench bench = Bench.of(3);
        bench.receive(N2, accept(B2, item(1, B2, "a"))).sync();
        bench.core.onCampaign(0, bench);
        assertThat(bench.take(Probe.class)).as("while it has a leader").isEmpty();

        bench.core.onLeaderDown(bench);
        bench.core.onCampaign(0, bench);

        assertThat(bench.take(Probe.class)).hasSize(2);
    }

    @Test
    void aFollowerGrantsAProbeAtOnceIfItsNewLeaderIsDown() {
        Bench bench = Bench.of(3);
        Probe probe = new Probe(Ballot.after(B2, N3), 0);
        bench.receive(N2, new Prepare(B2, 1)).sync();
        assertThat(bench.receive(N3, probe).take(ProbeReply.class))
                .as("while it waits for the candidate")
                .extracting(ProbeReply::granted)
                .containsExactly(false);
        bench.receive(N2, accept(B2, item(1, B2, "a"))).sync();

        bench.core.onLeaderDown(bench);

        assertThat(bench.receive(N3, probe).take(ProbeReply.class))
                .extracting(ProbeReply::granted)
                .containsExactly(true);
    }

    @Test
    void aSilentVoterGetsOnlyProbesAndEverFewer() {
        Bench bench = Bench.of(3);
        leadWith(bench, 1);
        List<Long> waits = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            long before = bench.core.now();
            nextProbe(bench);
            waits.add(bench.core.now() - before);
        }
        assertThat(waits.get(3)).isEqualTo(2 * waits.get(2)).isEqualTo(4 * waits.get(1));
    }

    @Test
    void theAnswerToAProbeResendsOnce() {
        Bench bench = Bench.of(3);
        leadWith(bench, 1);
        Prepare first = nextProbe(bench);
        answerProbe(bench, first);
        assertThat(sentTo(bench, N2)).contains(2L);
        Prepare second = nextProbe(bench);
        answerProbe(bench, first);
        assertThat(sentTo(bench, N2)).as("after a copy of the old answer").isEmpty();
        answerProbe(bench, second);
        assertThat(sentTo(bench, N2)).contains(2L);
    }

    @Test
    void aMissingValueIsRequestedAgainOnlyOnceAProbeHasOvertakenIt() {
        Bench bench = Bench.of(3);
        bench.receive(N2, new Accept(B2, 1, 0, 5, List.of())).take();
        List<Learn> requests = new ArrayList<>();
        for (int seq = 2; seq < 50; seq++) {
            requests.addAll(bench.receive(N2, new Accept(B2, seq, 0, 5, List.of()))
                    .tick(1)
                    .take(Learn.class));
        }
        assertThat(requests.get(0)).isEqualTo(new Learn(1, 5));
        assertThat(requests.subList(1, requests.size())).hasSizeBetween(2, 5).containsOnly(new Learn(1, 0));
        assertThat(bench.receive(N2, new Learned(List.of(), 5)).tick(3).take(Learn.class))
                .containsExactly(new Learn(1, 5));
    }

    @Test
    void aGrantCountsHoweverLateItComes() {
        Bench bench = Bench.of(3);
        Probe probe =
                bench.tick(2 * bench.core.electionTicks()).take(Probe.class).get(0);
        bench.tick(bench.core.electionTicks() - 1).take();
        bench.receive(N2, new ProbeReply(probe.ballot(), true, 0, 0)).sync();
        assertThat(bench.take(Prepare.class)).isNotEmpty();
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
            long seq = bench.take(Accept.class).stream()
                    .mapToLong(Accept::seq)
                    .max()
                    .orElse(99);
            bench.receive(N2, new Accepted(ballot, seq, List.of(new Range(1, 50)), 0));
            bench.receive(N3, new Accepted(ballot, seq, List.of(new Range(1, 50)), 0));
        }
        assertThat(bench.assigned).hasSize(3);
        bench.sync();
        assertThat(bench.assigned).hasSizeGreaterThan(3);
    }
}
