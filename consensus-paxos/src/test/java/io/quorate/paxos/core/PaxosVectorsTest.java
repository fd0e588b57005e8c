package io.quorate.paxos.core;

import static io.quorate.paxos.core.Bench.N1;
import static io.quorate.paxos.core.Bench.N2;
import static io.quorate.paxos.core.Bench.N3;
import static io.quorate.paxos.core.Bench.N4;
import static io.quorate.paxos.core.Bench.N5;
import static io.quorate.paxos.core.Vectors.B2;
import static io.quorate.paxos.core.Vectors.B3;
import static io.quorate.paxos.core.Vectors.B4;
import static io.quorate.paxos.core.Vectors.B5;
import static io.quorate.paxos.core.Vectors.accept;
import static io.quorate.paxos.core.Vectors.item;
import static io.quorate.paxos.core.Vectors.promise;
import static io.quorate.paxos.core.Vectors.proposed;
import static io.quorate.paxos.core.Vectors.report;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.ReadMode;
import io.quorate.paxos.core.PaxosMessage.Accept;
import io.quorate.paxos.core.PaxosMessage.Accepted;
import io.quorate.paxos.core.PaxosMessage.Fetch;
import io.quorate.paxos.core.PaxosMessage.LeadNow;
import io.quorate.paxos.core.PaxosMessage.Learn;
import io.quorate.paxos.core.PaxosMessage.Learned;
import io.quorate.paxos.core.PaxosMessage.Nack;
import io.quorate.paxos.core.PaxosMessage.Prepare;
import io.quorate.paxos.core.PaxosMessage.Probe;
import io.quorate.paxos.core.PaxosMessage.ProbeReply;
import io.quorate.paxos.core.PaxosMessage.Promise;
import io.quorate.paxos.core.PaxosMessage.QuorumRead;
import io.quorate.paxos.core.PaxosMessage.QuorumReadReply;
import io.quorate.paxos.core.PaxosMessage.Range;
import io.quorate.paxos.core.PaxosMessage.SnapshotNote;
import io.quorate.paxos.core.PaxosMessage.Values;
import io.quorate.runtime.InvariantViolation;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * The protocol's test vectors, played on one core. The simulator plays those that need several nodes with real disks,
 * networks and clocks.
 */
class PaxosVectorsTest {

    @Test
    void v1TheSameProposalTwiceIsConfirmedTwiceAndWrittenOnce() {
        Bench bench = Bench.of(3).receive(N2, accept(B2, item(1, B2, "a"))).sync();
        int written = bench.recordCount();
        bench.receive(N2, accept(B2, item(1, B2, "a"))).sync();
        assertThat(bench.take(Accepted.class))
                .extracting(Accepted::ranges)
                .containsExactly(List.of(new Range(1, 1)), List.of(new Range(1, 1)));
        assertThat(bench.recordCount()).isEqualTo(written);
    }

    @Test
    void v2AnotherValueInTheSameBallotStopsTheNode() {
        Bench bench = Bench.of(3).receive(N2, accept(B2, item(1, B2, "a")));
        assertThatThrownBy(() -> bench.receive(N2, accept(B2, item(1, B2, "b"))))
                .isInstanceOf(InvariantViolation.class)
                .hasMessageContaining("one value per ballot");
    }

    @Test
    void v6APromiseCountsWhenAllItsPartsAreThere() {
        Bench bench = Bench.of(3);
        long ballot = bench.campaign();
        bench.take();
        bench.receive(N2, new Promise(ballot, 1, 2, 0, 0, Bytes.EMPTY, List.of(report(1, B2, "a"))));
        assertThat(bench.take(Prepare.class)).containsExactly(new Prepare(ballot, 2));
        bench.receive(N2, new Promise(ballot, 4, 0, 0, 0, Bytes.EMPTY, List.of(report(4, B2, "d"))));
        bench.receive(N2, new Promise(ballot, 1, 2, 0, 0, Bytes.EMPTY, List.of(report(1, B2, "a"))));
        assertThat(bench.take(Fetch.class)).isEmpty();
        bench.receive(N2, new Promise(ballot, 2, 0, 0, 0, Bytes.EMPTY, List.of(report(3, B2, "c"))));
        assertThat(bench.take(Fetch.class).get(0).wanted())
                .extracting(PaxosMessage.Wanted::slot)
                .containsExactly(1L, 3L);
    }

    @Test
    void v7ALatePromiseToAnOlderBallotIsIgnored() {
        Bench bench = Bench.of(3);
        long old = bench.campaign();
        bench.tick(21);
        long ballot = bench.campaign();
        assertThat(ballot).isGreaterThan(old);
        bench.receive(N2, promise(old, 0)).receive(N3, promise(old, 0));
        assertThat(bench.core.leadership()).isEmpty();
        bench.receive(N2, promise(ballot, 0));
        assertThat(bench.core.leadership()).isPresent();
    }

    @Test
    void v8TheValueOfTheHighestBallotIsProposedAgain() {
        Bench bench = Bench.of(5);
        long ballot = bench.campaign();
        bench.receive(N2, promise(ballot, 0, report(1, B2, "v")));
        bench.receive(N3, promise(ballot, 0, report(1, B3, "w")));
        assertThat(bench.take(Fetch.class).get(0).wanted()).containsExactly(new PaxosMessage.Wanted(1, B3));
        bench.receive(N3, new Values(ballot, List.of(item(1, B3, "w"))));
        assertThat(proposed(bench, N2))
                .containsExactly(item(1, ballot, "w"), new Item(2, ballot, 0, Value.barrier(ballot)));
    }

    @Test
    void v9ASlotThatNobodyReportsIsFilledWithNothing() {
        Bench bench = Bench.of(3).receive(N2, accept(B2, item(2, B2, "b"))).sync();
        long ballot = bench.campaign();
        bench.receive(N2, promise(ballot, 0));
        assertThat(proposed(bench, N2))
                .containsExactly(
                        new Item(1, ballot, 0, Value.NOOP),
                        item(2, ballot, "b"),
                        new Item(3, ballot, 0, Value.barrier(ballot)));
    }

    @Test
    void v10NoSlotIsProposedThatAnAcceptorKnowsToBeDecided() {
        Bench bench = Bench.of(3);
        long ballot = bench.campaign();
        bench.receive(N2, promise(ballot, 100, report(101, B2, "x")));
        bench.receive(N2, new Values(ballot, List.of(item(101, B2, "x"))));
        assertThat(proposed(bench, N2)).extracting(Item::slot).containsExactly(101L, 102L);
        bench.tick(4);
        assertThat(bench.take(Learn.class)).contains(new Learn(1, 8));
    }

    @Test
    void v10ALeaderThatCannotLearnTheSlotsBelowPreparesAgain() {
        Bench bench = Bench.of(3);
        long ballot = bench.campaign();
        bench.receive(N2, promise(ballot, 100));
        for (int i = 0; i < 60; i++) {
            bench.tick(1);
            long seq = lastSeq(bench);
            bench.receive(N3, new Accepted(ballot, seq, List.of(), 7));
        }
        assertThat(bench.core.acceptor().promised()).isGreaterThan(ballot);
    }

    private static long lastSeq(Bench bench) {
        long seq = 0;
        for (Accept accept : bench.take(Accept.class)) {
            seq = Math.max(seq, accept.seq());
        }
        return seq;
    }

    @Test
    void v11ACandidateThatIsBehindASnapshotProposesAboveAndTakesTheSnapshot() {
        Bench bench = Bench.of(3);
        long ballot = bench.campaign();
        bench.receive(N2, promise(ballot, 510)).take();
        bench.core.onSnapshotOffered(N2, new SnapshotNote(510), Bench.snapshot(500), bench);
        assertThat(bench.snapshotAccepted).isTrue();
        bench.propose(1, "x");
        assertThat(bench.assigned).containsEntry(1L, 512L);
        bench.install(500);
        assertThat(bench.core.learner().decided()).isEqualTo(500);
    }

    @Test
    void v12ACommitDoesNotCoverAValueFromAnotherBallot() {
        Bench bench = Bench.of(3).receive(N2, accept(B2, item(1, B2, "a"), item(2, B2, "b")));
        bench.receive(N2, accept(B4, item(1, B4, "a"))).sync();
        bench.receive(N2, new Accept(B4, 2, 0, 2, List.of()));
        assertThat(bench.decided).containsOnlyKeys(1L);
        bench.tick(4);
        assertThat(bench.take(Learn.class)).contains(new Learn(2, 2));
        bench.receive(N3, new Learned(List.of(item(2, B4, "c")), 2)).sync();
        assertThat(bench.decided).containsEntry(2L, "c");
    }

    @Test
    void v14AFollowerFarBehindConfirmsNewSlotsAtOnce() {
        Bench bench = Bench.of(3);
        bench.receive(N2, new Accept(B2, 1, 999_000, 1_000_000, List.of(item(1_000_001, B2, "x"))))
                .sync();
        assertThat(bench.take(Accepted.class).get(0).ranges()).containsExactly(new Range(1_000_001, 1_000_001));
        bench.tick(4);
        assertThat(bench.take(Learn.class)).contains(new Learn(1, 8));
    }

    @Test
    void v15ALeaderThatIsDeposedLeavesNoProposalOpen() {
        Bench bench = Bench.of(3);
        bench.lead();
        for (int i = 1; i <= 20; i++) {
            bench.propose(i, "c" + i);
        }
        assertThat(bench.assigned).hasSize(7);
        bench.receive(N2, new Prepare(Ballot.of(99, N2), 1));
        assertThat(bench.abandoned).hasSize(1);
        assertThat(bench.refused).hasSize(13);
        assertThat(bench.refused.values()).hasOnlyElementsOfType(ConsensusError.NotLeader.class);
    }

    @Test
    void v17AValueThatAMinorityAcceptedDoesNotComeBackOverAnotherOne() {
        Bench bench =
                Bench.of(3).receive(N2, accept(B2, item(1, B2, "phantom"))).sync();
        bench.receive(N3, accept(B3, item(1, B3, "x"))).sync();
        long ballot = bench.campaign();
        bench.receive(N2, promise(ballot, 0, report(1, B2, "phantom")));
        assertThat(proposed(bench, N2)).contains(item(1, ballot, "x"));
    }

    @Test
    void v18ALeaderWithAQuorumPreparesAgainAboveTheHigherPromiseOfOne() {
        Bench bench = Bench.of(3);
        long ballot = bench.lead();
        long foreign = Ballot.of(50, N3);
        bench.receive(N3, new Nack(ballot, foreign));
        for (int i = 0; i < 11; i++) {
            bench.tick(1);
            bench.receive(N2, new Accepted(ballot, lastSeq(bench), List.of(), 0));
        }
        assertThat(bench.core.acceptor().promised()).isEqualTo(Ballot.of(51, N1));
    }

    @Test
    void v19AProbeIsRefusedWhileALeaderIsAliveAndChangesNothing() {
        Bench bench = Bench.of(3).receive(N2, accept(B2)).sync();
        bench.take();
        bench.receive(N3, new Probe(B5, 0));
        assertThat(bench.take(ProbeReply.class)).containsExactly(new ProbeReply(B5, false, B2, 0));
        assertThat(bench.core.acceptor().promised()).isEqualTo(B2);
        bench.tick(10).take();
        bench.receive(N3, new Probe(B5, 0));
        assertThat(bench.take(ProbeReply.class)).containsExactly(new ProbeReply(B5, true, B2, 0));
    }

    @Test
    void v20ALeaderThatReachesNoQuorumStepsAside() {
        Bench bench = Bench.of(3);
        bench.lead();
        assertThat(bench.tick(10).core.leadership()).isPresent();
        assertThat(bench.tick(1).core.leadership()).isEmpty();
    }

    @Test
    void v23ATransferMakesTheTargetPrepareAtOnceAndEndsWhenItLeads() {
        Bench bench = Bench.of(3);
        long ballot = bench.lead();
        bench.sync().receive(N2, accepted(ballot, 1));
        bench.transfer(9, N2);
        assertThat(bench.take(LeadNow.class)).containsExactly(new LeadNow(ballot, true));
        bench.propose(1, "waits");
        assertThat(bench.assigned).isEmpty();
        long next = Ballot.after(ballot, N2);
        bench.receive(N2, new Prepare(next, 1)).sync();
        assertThat(bench.refused).containsOnlyKeys(1L);
        bench.receive(N2, accept(next));
        assertThat(bench.completed).containsExactly(9L);
        bench.receive(N2, new LeadNow(next, false));
        assertThat(bench.core.acceptor().promised()).isEqualTo(Ballot.after(next, N1));
    }

    @Test
    void v23ATransferWaitsUntilEverythingProposedIsChosen() {
        Bench bench = Bench.of(3);
        long ballot = bench.lead();
        bench.sync().receive(N2, accepted(ballot, 1)).propose(1, "open").sync().take();
        bench.transfer(9, N3).tick(1);
        assertThat(bench.take(LeadNow.class)).isEmpty();
        bench.receive(N2, accepted(ballot, 2)).tick(1);
        assertThat(bench.decided).containsEntry(2L, "open");
        assertThat(bench.take(LeadNow.class)).containsExactly(new LeadNow(ballot, true));
    }

    private static Accepted accepted(long ballot, long slot) {
        return new Accepted(ballot, 99, List.of(new Range(slot, slot)), 0);
    }

    @Test
    void v24AQuorumReadNeedsAPrepareQuorum() {
        Bench bench = Bench.of(5, "simple:4,2");
        bench.core.onReadRequested(1, ReadMode.QUORUM, bench);
        QuorumRead ask = bench.take(QuorumRead.class).get(0);
        bench.receive(N2, new QuorumReadReply(ask.bootId(), 1, 0));
        bench.receive(N3, new QuorumReadReply(ask.bootId(), 1, 0));
        assertThat(bench.reads).isEmpty();
        bench.receive(N4, new QuorumReadReply(ask.bootId(), 1, 0));
        assertThat(bench.reads).containsEntry(1L, 0L);
    }

    @Test
    void v25AnAcceptQuorumConfirmsALeader() {
        Bench bench = Bench.of(5, "simple:4,2");
        long ballot = bench.lead();
        bench.sync();
        long before = lastSeq(bench);
        bench.receive(N2, new Accepted(ballot, before, List.of(new Range(1, 1)), 0))
                .take();
        bench.core.onReadRequested(1, ReadMode.LINEARIZABLE, bench);
        bench.core.batchEnded(bench);
        long seq = lastSeq(bench);
        assertThat(seq).isGreaterThan(before);
        bench.receive(N2, new Accepted(ballot, before, List.of(), 0));
        assertThat(bench.reads).isEmpty();
        bench.receive(N5, new Accepted(ballot, seq, List.of(), 0));
        assertThat(bench.reads).containsEntry(1L, 1L);
    }

    @Test
    void v44OfFourVotersTwoDecideAndThreeElect() {
        Quorums quorums = Quorums.of("majority", List.of(N1, N2, N3, N4));
        assertThat(quorums.canAccept(0b0011)).isTrue();
        assertThat(quorums.canPrepare(0b0011)).isFalse();
        assertThat(quorums.canPrepare(0b0111)).isTrue();
    }

    @Test
    void v45AQuorumReadOfASlotThatStaysOpenAsksTheLeader() {
        Bench bench = Bench.of(3).receive(N2, accept(B2)).sync();
        bench.core.onReadRequested(1, ReadMode.QUORUM, bench);
        QuorumRead ask = bench.take(QuorumRead.class).get(0);
        bench.receive(N3, new QuorumReadReply(ask.bootId(), 1, 5));
        for (int i = 2; i < 12; i++) {
            bench.tick(1).receive(N2, new Accept(B2, i, 0, 0, List.of()));
        }
        assertThat(bench.reads).isEmpty();
        assertThat(bench.take(PaxosMessage.ReadIndex.class)).hasSize(1);
    }

    @Test
    void aStaleProposalForASlotWithAnotherChosenValueIsPassedOver() {
        Bench bench = Bench.of(3).receive(N2, new Learned(List.of(item(1, B5, "x")), 0));
        bench.receive(N3, accept(B3, item(1, B3, "y"))).sync();
        assertThat(bench.take(Accepted.class)).extracting(Accepted::ranges).containsExactly(List.of());
        assertThat(bench.decided).containsEntry(1L, "x");
    }

    @Test
    void anAcceptanceOfAnOlderBallotDoesNotCount() {
        Bench bench = Bench.of(3);
        long old = bench.lead();
        bench.tick(12);
        long ballot = bench.lead();
        bench.sync();
        bench.receive(N2, new Accepted(old, 99, List.of(new Range(1, 1)), 0));
        assertThat(bench.decided).isEmpty();
        bench.receive(N2, new Accepted(ballot, 1, List.of(new Range(1, 1)), 0));
        assertThat(bench.decided).containsKey(1L);
    }
}
