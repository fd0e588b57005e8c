package io.quorate.raft;

import io.quorate.raft.core.RaftConfig;
import io.quorate.raft.core.RaftCore;
import io.quorate.raft.core.RaftMessage;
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
class RaftLivenessTest {

    private static final SimOptions OPTIONS = SimOptions.DEFAULT
            .withNodes(3, 3)
            .withFaults(Set.of(Fault.POWER_LOSS))
            .withTurmoil(Duration.ofSeconds(1))
            .withSegmentBytes(1 << 20);

    @Test
    @Seeded
    void aGroupWritesWithinThreeSecondsAfterAllNodesWereKilledWithALargeBacklog(Seeds seeds) {
        RecoveryRule rule =
                new RecoveryRule.Backlog(50_000, Duration.ofMillis(20), Duration.ofMillis(20), Duration.ofSeconds(3));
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
        seeds.each(3, seed -> group(300_000, 10_000, 1 << 10).recovering(rule).check(seed, 1));
    }

    @Test
    @Seeded
    void aGroupWhoseStateMachinesAllHangKeepsItsLeader(Seeds seeds) {
        RecoveryRule rule = new RecoveryRule.Hang(Duration.ofSeconds(30), true, Duration.ofSeconds(6));
        seeds.each(3, seed -> group(300_000, 10_000, 1 << 10).recovering(rule).check(seed, 1));
    }

    @Test
    @Seeded
    void aFollowerWhoseInstallTakesMinutesCatchesUpUnderLoad(Seeds seeds) {
        RecoveryRule rule = new RecoveryRule.SlowInstall(Duration.ofMinutes(3), 28, Duration.ofSeconds(200));
        seeds.each(2, seed -> group(300, 100).recovering(rule).check(seed, 1));
    }

    private static Simulation<RaftMessage> group(int snapshotEntries, int keptEntries) {
        return group(snapshotEntries, keptEntries, 16 << 20);
    }

    /** The default settings, in ticks of 10 ms. */
    private static Simulation<RaftMessage> group(int snapshotEntries, int keptEntries, long applyAheadBytes) {
        RaftConfig config = new RaftConfig(
                new RaftConfig.Timing(10, 50, 100, 500),
                new RaftConfig.Elections(true, true, Priority.MAX, 0),
                new RaftConfig.Flow(1 << 20, 256, 16 << 20, 64 << 20, applyAheadBytes),
                new RaftConfig.Retention(32 << 20, snapshotEntries, keptEntries));
        return Simulation.of(OPTIONS, context -> new RaftCore(context, config), new RaftCodec());
    }
}
