package io.quorate.paxos.core;

import static io.quorate.paxos.core.Bench.N2;
import static io.quorate.paxos.core.Bench.N3;
import static io.quorate.paxos.core.Vectors.B2;
import static io.quorate.paxos.core.Vectors.B3;
import static io.quorate.paxos.core.Vectors.B4;
import static io.quorate.paxos.core.Vectors.B5;
import static io.quorate.paxos.core.Vectors.B9;
import static io.quorate.paxos.core.Vectors.accept;
import static io.quorate.paxos.core.Vectors.item;
import static io.quorate.paxos.core.Vectors.promise;
import static io.quorate.paxos.core.Vectors.report;
import static io.quorate.paxos.core.Vectors.value;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusException;
import io.quorate.api.SnapshotInfo;
import io.quorate.paxos.core.PaxosMessage.Accept;
import io.quorate.paxos.core.PaxosMessage.Accepted;
import io.quorate.paxos.core.PaxosMessage.Learn;
import io.quorate.paxos.core.PaxosMessage.Learned;
import io.quorate.paxos.core.PaxosMessage.Nack;
import io.quorate.paxos.core.PaxosMessage.Prepare;
import io.quorate.paxos.core.PaxosMessage.Promise;
import io.quorate.paxos.core.PaxosMessage.Range;
import io.quorate.paxos.core.PaxosMessage.SnapshotNote;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The test vectors about crashes, records and snapshots. */
class PaxosLogTest {

    @Test
    void v3AcceptingRaisesThePromiseAlsoForTheTimeAfterACrash() {
        Bench bench = Bench.of(3).receive(N3, new Prepare(B3, 1)).sync();
        bench.receive(N2, accept(B5, item(1, B5, "a"))).sync().take();
        bench.receive(N2, accept(B4, item(1, B4, "b")));
        assertThat(bench.take(Nack.class)).containsExactly(new Nack(B4, B5));
        bench.crash(0).receive(N2, accept(B4, item(1, B4, "b")));
        assertThat(bench.take(Nack.class)).containsExactly(new Nack(B4, B5));
    }

    @Test
    void v4AcceptedBeforeACrashIsConfirmedAfterIt() {
        Bench bench =
                Bench.of(3).receive(N2, accept(B2, item(1, B2, "a"))).sync().crash(0);
        bench.receive(N2, accept(B2, item(1, B2, "a"))).sync();
        assertThat(bench.take(Accepted.class)).extracting(Accepted::ranges).containsExactly(List.of(new Range(1, 1)));
    }

    @Test
    void v5AValueWithoutASyncIsNotConfirmedAndIsLostInACrash() {
        Bench bench = Bench.of(3).receive(N2, accept(B2, item(1, B2, "a")));
        assertThat(bench.take(Accepted.class)).isEmpty();
        bench.crash(0).receive(N3, new Prepare(B3, 1)).sync();
        assertThat(bench.take(Promise.class)).containsExactly(promise(B3, 0));
    }

    @Test
    void v33ASnapshotKeepsThePromiseAndTheAcceptedSlotsAboveIt() {
        Bench bench = Bench.of(3);
        bench.receive(N2, accept(B4, item(90, B4, "old"), item(101, B4, "x"), item(105, B4, "y")));
        bench.receive(N3, new Prepare(Ballot.of(9, N3), 1)).install(100).sync();
        bench.take();
        bench.receive(N3, new Prepare(Ballot.of(9, N3), 1));
        assertThat(bench.take(Promise.class))
                .containsExactly(promise(Ballot.of(9, N3), 100, report(101, B4, "x"), report(105, B4, "y")));
        bench.crash(100).receive(N2, accept(B5));
        assertThat(bench.take(Nack.class)).containsExactly(new Nack(B5, Ballot.of(9, N3)));
        assertThat(bench.core.acceptor().slots().get(90)).isNull();
    }

    @Test
    void v34ASnapshotBelowTheDecidedPositionIsNotTaken() {
        Bench bench = Bench.of(3)
                .receive(N2, new Learned(List.of(item(1, B2, "a")), 1))
                .sync();
        bench.core.onSnapshotOffered(N2, new SnapshotNote(1), Bench.snapshot(1), bench);
        assertThat(bench.snapshotAccepted).isFalse();
    }

    @Test
    void v35ACrashInAnyStepOfAnInstallLeavesTheOldStateOrTheNewOne() {
        Bench offered = holding();
        offered.core.onSnapshotOffered(N2, new SnapshotNote(100), Bench.snapshot(100), offered);
        assertThat(offered.snapshotAccepted).isTrue();
        Promise old = promise(B9, 0, report(100, B4, "old"), report(101, B4, "x"));
        assertThat(promiseOf(offered.crash(0))).isEqualTo(old);

        Promise installed = promise(B9, 100, report(101, B4, "x"));
        for (Bench bench : List.of(
                holding(), holding().install(100), holding().install(100).sync())) {
            assertThat(promiseOf(bench.crash(100, 100))).isEqualTo(installed);
            assertThat(bench.core.acceptor().slots().get(100)).isNull();
        }
    }

    /** A node with a promise, and values of which one lies below the snapshot that it gets. */
    private static Bench holding() {
        Bench bench = Bench.of(3);
        bench.receive(N2, accept(B4, item(100, B4, "old"), item(101, B4, "x")));
        return bench.receive(N3, new Prepare(B9, 1)).sync();
    }

    private static Promise promiseOf(Bench bench) {
        bench.take();
        bench.receive(N2, accept(B5));
        assertThat(bench.take(Nack.class)).containsExactly(new Nack(B5, B9));
        return bench.receive(N3, new Prepare(B9, 1)).take(Promise.class).get(0);
    }

    @Test
    void v36ANodeThatAsksForTrimmedSlotsIsOfferedASnapshot() {
        Bench bench = Bench.of(3);
        for (int slot = 1; slot <= 20; slot++) {
            bench.receive(N2, new Learned(List.of(item(slot, B2, "v" + slot)), 20));
        }
        bench.sync().applied(20);
        bench.core.onSnapshotTaken(Bench.snapshot(20), bench);
        assertThat(bench.core.acceptor().trimmed()).isEqualTo(15);
        bench.receive(N3, new Learn(15, 20));
        assertThat(bench.snapshotsSent).containsExactly(N3);
        bench.take();
        bench.receive(N3, new Learn(16, 20));
        assertThat(bench.take(Learned.class).get(0).items())
                .extracting(Item::slot)
                .containsExactly(16L, 17L, 18L, 19L, 20L);
    }

    @Test
    void behindASnapshotStayNoMoreBytesThanAllowed() {
        Bench bench = Bench.of(3);
        String large = "v".repeat(8 << 20);
        for (int slot = 1; slot <= 20; slot++) {
            String value = slot > 15 ? large : "v";
            bench.receive(N2, new Learned(List.of(item(slot, B2, value)), 20));
        }
        bench.sync();
        for (int slot = 1; slot <= 20; slot++) {
            bench.applied(slot);
        }
        bench.core.onSnapshotTaken(Bench.snapshot(20), bench);
        assertThat(bench.core.acceptor().trimmed()).isEqualTo(17);
    }

    @Test
    void aLargeStateIsWrittenLessOften() {
        Bench bench = Bench.of(3);
        for (int slot = 1; slot <= 2_001; slot++) {
            bench.receive(N2, new Learned(List.of(item(slot, B2, "v")), slot));
            bench.sync();
            assertThat(bench.snapshotWanted).as("before slot %d", slot).isFalse();
            bench.applied(slot);
            if (slot == 1) {
                Bytes header = Bench.snapshot(1).header();
                bench.core.onSnapshotTaken(new SnapshotInfo(1, header, 256 << 20, 0), bench);
            }
        }
        assertThat(bench.snapshotWanted).isTrue();
    }

    @Test
    void v41ARecordOfAnUnknownKindStopsTheNode() {
        Bench bench = Bench.of(3);
        assertThatThrownBy(() -> bench.core.replay(1, Bytes.copyOf(new byte[] {77})))
                .isInstanceOf(ConsensusException.class)
                .hasMessageContaining("log record 1")
                .hasMessageContaining("kind 77");
    }

    @Test
    void v42ThePromiseIsTheHighestOfAllRecordsWhateverTheirOrder() {
        Acceptor acceptor = new Acceptor(Bench.config("majority"), Duration.ofMillis(10));
        acceptor.replay(1, Records.promised(B9));
        acceptor.replay(2, Records.accepted(List.of(item(1, B2, "a"))));
        acceptor.replay(3, Records.promised(B5));
        assertThat(acceptor.promised()).isEqualTo(B9);
        assertThat(acceptor.slots().get(1).value).isEqualTo(value("a"));
    }

    @Test
    void v43ANodeAloneDecidesAfterItsOwnSyncAndKeepsAllOverARestart() {
        Bench bench = Bench.of(1).tick(25).sync().propose(1, "a");
        assertThat(bench.decided).isEmpty();
        bench.sync();
        assertThat(bench.decided).containsEntry(2L, "a");
        bench.crash(0).tick(25).sync();
        bench.sync();
        assertThat(bench.decided).containsEntry(2L, "a");
    }

    @Test
    void aSlotThatHadAnotherValueIsHandedOnWhenNoRestartCanBringThatBack() {
        Bench bench = Bench.of(3).receive(N2, accept(B2, item(1, B2, "old"))).sync();
        bench.receive(N3, accept(B3, item(1, B3, "new")));
        bench.receive(N3, new Accept(B3, 2, 0, 1, List.of()));
        assertThat(bench.decided).isEmpty();
        bench.sync();
        assertThat(bench.decided).containsEntry(1L, "new");
    }

    @Test
    void aSlotThatWasEmptyIsHandedOnBeforeItsOwnSync() {
        Bench bench = Bench.of(3).receive(N3, accept(B3, item(1, B3, "new")));
        bench.receive(N3, new Accept(B3, 2, 0, 1, List.of()));
        assertThat(bench.decided).containsEntry(1L, "new");
        assertThat(bench.take(Accepted.class)).extracting(Accepted::ranges).containsExactly(List.of());
    }

    @Test
    void aPromiseOutlivesTheRecordsThatWereReleased() {
        Bench bench = Bench.of(3).receive(N2, new Prepare(B5, 1)).install(100).sync();
        assertThat(bench.released).isEqualTo(2);
        bench.crash(100).receive(N3, accept(B3));
        assertThat(bench.take(Nack.class)).containsExactly(new Nack(B3, B5));
    }

    @Test
    void aLeaderThatIsFullOfUndecidedValuesAcceptsItsOwnBarrier() {
        Bench bench = Bench.of(3)
                .receive(N2, accept(B2, item(1, B2, "v".repeat(50_000))))
                .sync();
        long ballot = bench.lead();

        bench.sync().receive(N2, new Accepted(ballot, 2, List.of(new Range(1, 2)), 0, 0, true, 0));

        assertThat(bench.core.leadership().orElseThrow().isComplete()).isTrue();
    }
}
