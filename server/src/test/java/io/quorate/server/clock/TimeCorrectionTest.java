package io.quorate.server.clock;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.NodeId;
import io.quorate.kv.KvCommand;
import io.quorate.kv.KvLimits;
import io.quorate.kv.KvOperation;
import io.quorate.kv.PositionedCommand;
import io.quorate.kv.SessionCall;
import io.quorate.kv.program.TimeToLive;
import io.quorate.kv.state.TimeOffset;
import io.quorate.kv.state.VersionedStore;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.kv.FakeEngine;
import io.quorate.server.kv.FakeKvStore;
import io.quorate.server.peer.TestPeers;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The clock of a cluster of one is set. {@code ServerWorldsTest} has larger clusters. */
class TimeCorrectionTest {
    private static final long START = 1_800_000_000_000L;
    private static final long MINUTE = 60_000;
    private static final long HOUR = 60 * MINUTE;
    private static final Bytes KEY = Bytes.utf8("key");

    private final VersionedStore store = new VersionedStore(new FakeKvStore());
    private TestPeers configs;
    private NodeConfig config;
    private LoneNode node;

    @BeforeEach
    void configure(@TempDir Path directory) throws IOException {
        configs = new TestPeers(directory);
        config = configs.config(1);
    }

    private void startWithAKey(long clockError, long timeToLive) {
        node = new LoneNode(config, store, START, clockError);
        List<Bytes> put = TimeToLive.put("default", KEY, KEY, timeToLive).arguments();
        node.execute(new KvCommand.Run(TimeToLive.ID, put, KvLimits.DEFAULT, List.of()), Optional.empty());
    }

    private void restart(long downMillis, long clockError) {
        node = new LoneNode(config, store, node.trueMillis() + downMillis, clockError);
        node.advance(0);
    }

    private long timeLeft() {
        return store.programs().deadlines().next() - node.clocks.comparedMillis();
    }

    private long timeError() {
        return node.clocks.clusterMillis() - node.trueMillis();
    }

    @Test
    void timeFollowsAClockThatWasAheadAndDowntimeStillCounts() {
        startWithAKey(8 * HOUR, HOUR);
        restart(0, 0);
        assertThat(timeError()).isZero();
        assertThat(timeLeft()).isEqualTo(HOUR);

        restart(20 * MINUTE, 0);
        assertThat(timeError()).isZero();
        assertThat(timeLeft()).isEqualTo(40 * MINUTE);
        assertThat(node.concerns()).isEmpty();
    }

    @Test
    void clockThatWasBehindExpiresNothingEarlyWhenItComesBack() {
        startWithAKey(0, HOUR);
        restart(0, -8 * HOUR);
        node.advance(MINUTE);
        restart(MINUTE, 0);

        assertThat(timeError()).isZero();
        assertThat(timeLeft()).isEqualTo(58 * MINUTE);
        assertThat(store.timeOffset()).isEqualTo(TimeOffset.NONE);
    }

    @ParameterizedTest
    @ValueSource(longs = {8 * HOUR, -8 * HOUR, 5_000, -5_000})
    void clockThatIsSetWhileTheNodeRunsMovesNoDeadline(long jump) {
        startWithAKey(0, HOUR);
        node.clockErrorMillis = jump;
        node.advance(MINUTE);
        assertThat(timeError()).isEqualTo(jump);
        node.clockErrorMillis = 0;
        node.advance(MINUTE);

        assertThat(timeError()).isZero();
        assertThat(timeLeft()).isEqualTo(58 * MINUTE);
    }

    @Test
    void idleTimeIsNotMistakenForAClockThatComesBack() {
        startWithAKey(10 * MINUTE, 2 * HOUR);
        restart(0, 0);
        node.advance(HOUR);
        restart(0, 0);

        assertThat(timeLeft()).isEqualTo(HOUR);
    }

    @Test
    void nodeThatKeptRunningTakesTheTimeOfACorrection() {
        TestPeers.Peer peer = configs.start(2, START);
        configs.start(1, START);
        configs.start(3, START);
        TimeOffset corrected = TimeOffset.NONE.changedTo(5 * MINUTE, 0);
        apply(corrected, START + 5 * MINUTE);
        Clocks running = new Clocks(NodeId.of(2), new FakeEngine(), store, peer.directory(), peer.scheduler());
        running.start();
        configs.advance(6 * MINUTE);

        // A restarted leader has taken the idle time for clocks that came back.
        apply(corrected.changedTo(0, 0), START + 6 * MINUTE);

        assertThat(running.comparedMillis()).isEqualTo(START + 6 * MINUTE);
    }

    private void apply(TimeOffset offset, long timeMillis) {
        KvCommand command = new KvCommand(offset.command(KvLimits.DEFAULT, List.of()), Optional.empty(), timeMillis);
        store.apply(List.of(new PositionedCommand(store.appliedPosition() + 1, command)));
    }

    @Test
    void retryAcrossACorrectionIsExecutedOnce() {
        startWithAKey(8 * HOUR, HOUR);
        long session = node.execute(new KvCommand.OpenSession(MINUTE), Optional.empty());
        KvCommand.Action put = new KvCommand.Write(new KvOperation.Put("default", KEY, KEY));
        Optional<SessionCall> call = Optional.of(new SessionCall(session, 1, 0));
        long version = node.execute(put, call);
        restart(0, 0);

        assertThat(timeError()).isZero();
        assertThat(node.execute(put, call)).isEqualTo(version);
    }

    @Test
    void callsWaitForACorrectionThatIsDue() {
        startWithAKey(8 * HOUR, HOUR);
        node = new LoneNode(config, store, START, 0);
        assertThat(node.clocks.awaitsComparison()).isTrue();
        node.advance(0);
        assertThat(node.clocks.awaitsComparison()).isFalse();
    }

    @Test
    void memberThatMayBeDowngradedHoldsUpNoCorrection() {
        config = configs.config(1, "kv.allow_downgrade=true");
        startWithAKey(8 * HOUR, HOUR);
        restart(0, 0);
        node.advance(MINUTE);

        assertThat(timeError()).isZero();
        assertThat(timeLeft()).isEqualTo(59 * MINUTE);
        assertThat(node.concerns()).isEmpty();
    }

    @Test
    void clockThatWasResetIsReportedAndNotFollowed() {
        startWithAKey(0, HOUR);
        restart(0, -START);
        node.advance(MINUTE);

        assertThat(timeError()).isZero();
        assertThat(node.concerns().get(0).remedy()).contains("before 2020");
    }
}
