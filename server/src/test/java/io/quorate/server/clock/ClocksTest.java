package io.quorate.server.clock;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.NodeId;
import io.quorate.kv.KvCommand;
import io.quorate.kv.KvLimits;
import io.quorate.kv.PositionedCommand;
import io.quorate.kv.state.TimeOffset;
import io.quorate.kv.state.VersionedStore;
import io.quorate.kv.v1.StatusReply;
import io.quorate.server.kv.FakeEngine;
import io.quorate.server.kv.FakeKvStore;
import io.quorate.server.kv.HistoryRelease;
import io.quorate.server.peer.TestPeers;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three nodes that report their clocks to each other; that of node 3 is behind. */
class ClocksTest {
    private static final long HOUR = 3_600_000;
    private static final KvCommand.Run EIGHT_HOURS_BACK =
            TimeOffset.NONE.changedTo(8 * HOUR, 0).command(KvLimits.DEFAULT, List.of());

    @Test
    void wrongClockIsReportedByItsOwnNodeAlone(@TempDir Path directory) throws IOException {
        TestPeers peers = new TestPeers(directory);
        List<Clocks> clocks = new ArrayList<>();
        for (int id = 1; id <= 3; id++) {
            TestPeers.Peer peer = peers.start(id, id == 3 ? 1_000 : 1_000 + HOUR);
            clocks.add(new Clocks(
                    NodeId.of(id),
                    new FakeEngine(),
                    new VersionedStore(new FakeKvStore()),
                    peer.directory(),
                    peer.scheduler()));
        }
        peers.advance(500);

        // A reading is up to one step of the virtual time old.
        assertThat(clocks)
                .extracting(each -> Math.round(each.aheadMillis().orElseThrow() / 100.0) * 100)
                .containsExactly(0L, 0L, -HOUR);
        assertThat(clocks)
                .extracting(each -> Math.round(status(each).getClockBehindMillis() / 100.0) * 100)
                .containsExactly(0L, 0L, HOUR);
        assertThat(status(clocks.get(0)).getExplanation()).isEmpty();
        assertThat(status(clocks.get(2)).getExplanation())
                .containsPattern("the clock of node 3 is (3599|3600) s behind those of most nodes");
        assertThat(clocks).allMatch(each -> Math.abs(each.comparedMillis() - (1_500 + HOUR)) <= 10);
    }

    @Test
    void twoClocksThatDisagreeAreAConcern(@TempDir Path directory) throws IOException {
        TestPeers peers = new TestPeers(directory);
        TestPeers.Peer first = peers.start(1, 1_000);
        Clocks clocks = new Clocks(
                NodeId.of(1),
                new FakeEngine(),
                new VersionedStore(new FakeKvStore()),
                first.directory(),
                first.scheduler());
        peers.start(2, 1_000 + HOUR);
        peers.advance(500);

        assertThat(status(clocks).getConcerns(0).getKind()).isEqualTo("cluster-time");
    }

    @Test
    void downtimeCountsIfTheOffsetIsOnlyReplayedFromTheLog(@TempDir Path directory) throws IOException {
        TestPeers peers = new TestPeers(directory);
        TestPeers.Peer first = peers.start(1, 2 * HOUR);
        VersionedStore store = new VersionedStore(new FakeKvStore());
        apply(store, HistoryRelease.NO_OP, 9 * HOUR);
        Clocks clocks = new Clocks(NodeId.of(1), new FakeEngine(), store, first.directory(), first.scheduler());
        clocks.start();
        peers.start(2, 2 * HOUR);
        peers.start(3, 2 * HOUR);
        peers.advance(3_000);

        apply(store, EIGHT_HOURS_BACK, 9 * HOUR);
        peers.advance(3_000);

        assertThat(clocks.comparedMillis()).isBetween(10 * HOUR, 10 * HOUR + 7_000);
    }

    private static void apply(VersionedStore store, KvCommand.Action action, long timeMillis) {
        KvCommand command = new KvCommand(action, Optional.empty(), timeMillis);
        store.apply(List.of(new PositionedCommand(store.appliedPosition() + 1, command)));
    }

    @Test
    void clocksThatComeBackInPartExpireNoKey(@TempDir Path directory) throws IOException {
        TestPeers peers = new TestPeers(directory);
        TestPeers.Peer first = peers.start(1, HOUR);
        VersionedStore store = new VersionedStore(new FakeKvStore());
        apply(store, EIGHT_HOURS_BACK, 9 * HOUR);
        Clocks clocks = new Clocks(NodeId.of(1), new FakeEngine(), store, first.directory(), first.scheduler());
        clocks.start();
        peers.start(2, HOUR);
        peers.start(3, HOUR);
        peers.advance(3_000);

        peers.start(2, 8 * HOUR);
        peers.start(3, 8 * HOUR);
        peers.advance(3_000);

        assertThat(clocks.aheadMillis().orElseThrow()).isLessThan(-6 * HOUR);
        assertThat(clocks.comparedMillis()).isBetween(9 * HOUR, 9 * HOUR + 7_000);
    }

    private static StatusReply status(Clocks clocks) {
        StatusReply.Builder status = StatusReply.newBuilder();
        clocks.addTo(status);
        return status.build();
    }

    @Test
    void clockThatIsNotComparedYetExpiresNoKey(@TempDir Path directory) throws IOException {
        TestPeers peers = new TestPeers(directory);
        TestPeers.Peer ahead = peers.start(1, 1_000 + HOUR);
        peers.startSilent(2, 1_000);
        VersionedStore store = new VersionedStore(new FakeKvStore());
        store.apply(List.of(new PositionedCommand(1, new KvCommand(HistoryRelease.NO_OP, Optional.empty(), 1_000))));
        Clocks clocks = new Clocks(NodeId.of(1), new FakeEngine(), store, ahead.directory(), ahead.scheduler());

        assertThat(clocks.awaitsComparison()).isTrue();
        assertThat(clocks.comparedMillis()).isEqualTo(1_000);
    }
}
