package io.quorate.paxos;

import io.quorate.paxos.core.PaxosConfig;
import io.quorate.paxos.core.PaxosCore;
import io.quorate.paxos.core.PaxosMessage;
import io.quorate.runtime.core.CatchUpLog;
import io.quorate.runtime.core.Priority;
import io.quorate.testing.soak.Seeded;
import io.quorate.testing.soak.Seeds;
import io.quorate.testkit.sim.Fault;
import io.quorate.testkit.sim.RecoveryRule;
import io.quorate.testkit.sim.SimOptions;
import io.quorate.testkit.sim.Simulation;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Recovery ends soon, with large backlogs and slow disks too. */
class PaxosLivenessTest {

    private static final SimOptions OPTIONS = SimOptions.DEFAULT
            .withNodes(3, 3)
            .withFaults(Set.of(Fault.POWER_LOSS))
            .withTurmoil(Duration.ofSeconds(1))
            .withSegmentBytes(1 << 20);

    @Test
    @Seeded
    void aGroupWritesWithinThreeSecondsAfterAllNodesWereKilledWithALargeBacklog(Seeds seeds) {
        RecoveryRule rule =
                new RecoveryRule.Backlog(150_000, Duration.ofMillis(20), Duration.ofMillis(20), Duration.ofSeconds(3));
        seeds.each(1, seed -> group(300_000, 10_000).recovering(rule).check(seed, 1));
    }

    @Test
    @Seeded
    void aGroupWhoseSyncsOutlastItsElectionTimeoutElectsALeader(Seeds seeds) {
        RecoveryRule rule =
                new RecoveryRule.Backlog(100, Duration.ofMillis(1_500), Duration.ZERO, Duration.ofSeconds(20));
        seeds.each(10, seed -> group(300_000, 10_000).recovering(rule).check(seed, 1));
    }

    @Test
    @Seeded
    void aLeaderWhoseStateMachineHangsHandsOverOnce(Seeds seeds) {
        RecoveryRule rule = new RecoveryRule.Hang(Duration.ofSeconds(30), false, Duration.ofSeconds(6));
        seeds.each(
                3,
                seed -> group(4_096, 32 << 20, 300_000, 10_000, 1 << 10)
                        .recovering(rule)
                        .check(seed, 1));
    }

    @Test
    @Seeded
    void aGroupWhoseStateMachinesAllHangKeepsItsLeader(Seeds seeds) {
        RecoveryRule rule = new RecoveryRule.Hang(Duration.ofSeconds(30), true, Duration.ofSeconds(6));
        seeds.each(
                3,
                seed -> group(4_096, 32 << 20, 300_000, 10_000, 1 << 10)
                        .recovering(rule)
                        .check(seed, 1));
    }

    @Test
    @Seeded
    void aFollowerWhoseInstallTakesMinutesCatchesUpUnderLoad(Seeds seeds) {
        RecoveryRule rule = new RecoveryRule.SlowInstall(Duration.ofMinutes(3), 28, Duration.ofSeconds(200));
        // The window is so small that the follower cannot accept all that is decided meanwhile.
        seeds.each(
                2,
                seed -> group(4_096, 8 << 10, 300, 100, 16 << 20)
                        .recovering(rule)
                        .check(seed, 1));
    }

    @Test
    @Seeded
    void aRecoveryThatOutlastsSeveralTimeoutsEnds(Seeds seeds) {
        // The window is so large that no checkpoint records these slots as chosen.
        RecoveryRule rule =
                new RecoveryRule.Backlog(40_000, Duration.ZERO, Duration.ofMillis(100), Duration.ofSeconds(4));
        seeds.each(
                1,
                seed -> group(65_536, 32 << 20, 300_000, 10_000, 16 << 20)
                        .recovering(rule)
                        .check(seed, 1));
    }

    private static Simulation<PaxosMessage> group(int snapshotSlots, int keptSlots) {
        return group(4_096, 32 << 20, snapshotSlots, keptSlots, 16 << 20);
    }

    /** The default settings, in ticks of 10 ms. */
    private static Simulation<PaxosMessage> group(
            int window, long windowBytes, int snapshotSlots, int keptSlots, long applyAheadBytes) {
        PaxosConfig config = new PaxosConfig(
                10,
                50,
                "majority",
                window,
                windowBytes,
                1 << 20,
                32 << 20,
                applyAheadBytes,
                snapshotSlots,
                keptSlots,
                CatchUpLog.BYTES_MAX,
                Priority.MAX,
                0);
        return Simulation.of(OPTIONS, context -> new PaxosCore(context, config), new PaxosCodec());
    }
}
