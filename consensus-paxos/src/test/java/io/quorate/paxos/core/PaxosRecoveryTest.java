package io.quorate.paxos.core;

import static io.quorate.paxos.core.Bench.N2;
import static io.quorate.paxos.core.Bench.N3;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.NodeId;
import io.quorate.paxos.core.PaxosMessage.Accept;
import io.quorate.paxos.core.PaxosMessage.Fetch;
import io.quorate.paxos.core.PaxosMessage.Learn;
import io.quorate.paxos.core.PaxosMessage.Learned;
import io.quorate.paxos.core.PaxosMessage.Prepare;
import io.quorate.paxos.core.PaxosMessage.Probe;
import io.quorate.paxos.core.PaxosMessage.ProbeReply;
import io.quorate.paxos.core.PaxosMessage.Promise;
import io.quorate.paxos.core.PaxosMessage.Report;
import io.quorate.paxos.core.PaxosMessage.SnapshotNote;
import io.quorate.paxos.core.PaxosMessage.Values;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Elections and catch-ups that take longer than any timeout. */
class PaxosRecoveryTest {

    private static final long B2 = Ballot.of(1, N2);
    private static final int ELECTION_TICKS = 10;

    private static Item item(long slot) {
        return new Item(slot, B2, 0, Value.command(Bytes.utf8("v" + slot)));
    }

    /** Node 2 gets these slots accepted and chosen. */
    private static Bench decide(Bench bench, long first, long last) {
        List<Item> items = LongStream.rangeClosed(first, last)
                .mapToObj(PaxosRecoveryTest::item)
                .toList();
        return bench.receive(N2, new Accept(B2, last, 0, last, items)).sync();
    }

    private static Promise part(long ballot, long from, long next, long last) {
        List<Report> reports = LongStream.rangeClosed(from, last)
                .mapToObj(slot -> new Report(slot, B2, 0, item(slot).value().digest(), false))
                .toList();
        return new Promise(ballot, from, next, 0, 0, Bytes.EMPTY, reports);
    }

    @Test
    void afterACrashChosenSlotsAreNotReportedEvenBeforeTheyAreApplied() {
        Bench bench = decide(Bench.of(3), 1, 400);
        while (bench.core.learner().decided() < 400) {
            bench.applied(bench.core.learner().decided());
        }
        decide(bench, 401, 402).crash(0);
        assertThat(bench.core.learner().decided()).isBetween(1L, 399L);

        Promise promise = bench.receive(N3, new Prepare(Ballot.of(2, N3), 1))
                .sync()
                .take(Promise.class)
                .get(0);

        assertThat(promise.decided()).isEqualTo(400);
        assertThat(promise.reports()).extracting(Report::slot).containsExactly(401L, 402L);
    }

    @Test
    void aChosenConfigurationIsReportedUntilItIsInEffect() {
        Value members = Configuration.of(301, 0, Bench.voters(1, 4), "majority").value();
        Bench bench = decide(Bench.of(3), 1, 300);
        // A configuration takes effect only once it is durable.
        bench.receive(N2, new Accept(B2, 301, 0, 301, List.of(new Item(301, B2, 0, members))));
        assertThat(bench.core.learner().decided()).isLessThan(301);

        Promise promise = bench.receive(N3, new Prepare(Ballot.of(2, N3), 1))
                .sync()
                .take(Promise.class)
                .get(0);

        assertThat(promise.decided()).isEqualTo(300);
        assertThat(promise.reports()).extracting(Report::slot).containsExactly(301L);
        assertThat(bench.core.learner().decided())
                .as("handed on, though nothing was applied")
                .isEqualTo(301);
    }

    @Test
    void aLogThatLacksSlotsOfTheStateDoesNotBeginAfterItsSnapshot() {
        Bench bench = Bench.of(3)
                .receive(N2, new Accept(B2, 1, 0, 1, List.of(item(1))))
                .crash(1);

        decide(bench, 2, 20).crash(0);

        assertThat(bench.core.acceptor().trimmed()).isZero();
        assertThat(bench.decided).isEmpty();
    }

    @Test
    void aVoterNeitherCampaignsNorSupportsARivalWhileItsCandidateIsAtWork() {
        Bench bench = Bench.of(3);
        for (int part = 1; part < 20; part++) {
            assertThat(bench.receive(N2, new Prepare(B2, part))
                            .sync()
                            .tick(ELECTION_TICKS / 2)
                            .take(Probe.class))
                    .isEmpty();
        }

        assertThat(isGranted(bench, N3)).isFalse();
        assertThat(isGranted(bench.tick(ELECTION_TICKS / 2), N3)).isTrue();
    }

    private static boolean isGranted(Bench bench, NodeId to) {
        return bench.receive(to, new Probe(Ballot.of(9, to), 0))
                .take(ProbeReply.class)
                .get(0)
                .granted();
    }

    @Test
    void aCandidateGoesOnWhileReportsAndValuesArrive() {
        Bench bench = Bench.of(3).receive(N2, new Prepare(B2, 1)).sync();
        long ballot = bench.campaign();
        for (long slot = 1; slot <= 5; slot++) {
            bench.tick(2 * ELECTION_TICKS).receive(N2, part(ballot, slot, slot == 5 ? 0 : slot + 1, slot));
            assertThat(isGranted(bench, N3)).isFalse();
        }
        for (long slot = 1; slot <= 5; slot++) {
            assertThat(bench.tick(2 * ELECTION_TICKS).take())
                    .filteredOn(sent -> sent.message() instanceof Prepare)
                    .extracting(Bench.Sent::to)
                    .contains(N2, N3);
            bench.receive(N2, new Values(ballot, List.of(item(slot))));
        }

        assertThat(bench.core.leadership()).isPresent();
    }

    @Test
    void valuesAreRequestedInBoundedPartsAndOnlyOncePerReply() {
        Bench bench = Bench.of(3).receive(N2, new Prepare(B2, 1)).sync();
        long ballot = bench.campaign();
        bench.receive(N2, part(ballot, 1, 0, 2 * PaxosConfig.REPORTS_MAX));
        assertThat(bench.take(Fetch.class).get(0).wanted()).hasSize(PaxosConfig.REPORTS_MAX);

        Values first = new Values(ballot, List.of(item(1)));

        assertThat(bench.receive(N2, first).receive(N2, first).take(Fetch.class))
                .hasSize(1);
    }

    @Test
    void eachFailedAttemptGetsTwiceTheTime() {
        Bench bench = Bench.of(3);
        for (int timeout : new int[] {20, 40, 80, 160, 320, 320}) {
            bench.campaign();
            assertThat(bench.tick(timeout).core.status().role()).isEqualTo("preparing");
            assertThat(bench.tick(1).core.status().role()).isEqualTo("follower");
        }
    }

    private static boolean acceptsOffer(Bench bench, NodeId from, long position) {
        bench.snapshotAccepted = false;
        bench.core.onSnapshotOffered(from, new SnapshotNote(position), Bench.snapshot(position), bench);
        return bench.snapshotAccepted;
    }

    @Test
    void aNodeStaysWithTheOriginOfItsSnapshotWhileThatResponds() {
        Bench bench = Bench.of(3).receive(N3, new Learned(List.of(), 500));
        for (int i = 0; i < 10; i++) {
            assertThat(acceptsOffer(bench, N2, 100)).isTrue();
            assertThat(bench.tick(100).take(Learn.class)).isEmpty();
        }

        bench.install(100).tick(100);
        assertThat(bench.take())
                .filteredOn(sent -> sent.message() instanceof Learn)
                .extracting(Bench.Sent::to)
                .containsOnly(N2);
        assertThat(acceptsOffer(bench, N3, 400)).isFalse();

        assertThat(acceptsOffer(bench.tick(201), N3, 400)).isTrue();
    }

    @Test
    void slotsStayForThePeerThatInstallsASnapshotUntilItStopsAsking() {
        Bench bench = snapshotAt(decide(Bench.of(3), 1, 20), 20).receive(N3, new Learn(1, 20));
        snapshotAt(decide(bench, 21, 60), 60);
        assertThat(bench.core.acceptor().trimmed()).isEqualTo(20);

        bench.core.onSnapshotSent(N3, Bench.snapshot(20), true, bench);
        bench.tick(500).receive(N3, new Learn(21, 60)).tick(500);
        assertThat(bench.core.acceptor().trimmed()).isEqualTo(20);

        assertThat(bench.tick(101).core.acceptor().trimmed()).isEqualTo(55);
    }

    private static Bench snapshotAt(Bench bench, long position) {
        bench.applied(position).core.onSnapshotTaken(Bench.snapshot(position), bench);
        return bench.sync();
    }
}
