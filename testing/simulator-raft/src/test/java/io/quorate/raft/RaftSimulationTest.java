package io.quorate.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.raft.core.RaftMessage;
import io.quorate.testing.mutant.KnownSeeds;
import io.quorate.testing.soak.Seeded;
import io.quorate.testing.soak.Seeds;
import io.quorate.testkit.sim.Metric;
import io.quorate.testkit.sim.SimRequest;
import io.quorate.testkit.sim.SimStats;
import io.quorate.testkit.sim.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The engine keeps every rule in every world. */
class RaftSimulationTest {

    private static final int WORLDS = Integer.getInteger("quorate.raft.worlds", 140);
    private static final int LONG_WORLDS = Boolean.getBoolean("quorate.soak") ? 12 : 4;
    private static final int WORLDS_FOR_A_BUG = 3_000;

    @Test
    @Seeded
    void everyRuleIsKeptInEveryWorld(Seeds seeds) {
        SimStats stats = new SimStats();
        seeds.each(WORLDS, seed -> stats.add(RaftSimulation.of(seed).check(seed, 1)));
        System.out.println(stats);
        List<Metric> zero = new ArrayList<>();
        for (Metric metric : Metric.values()) {
            if (stats.get(metric) == 0) {
                zero.add(metric);
            }
        }
        assertThat(zero).as("what never happened was not tested").isEmpty();
    }

    @Test
    @Seeded
    void everyRuleIsKeptForLong(Seeds seeds) {
        SimRequest request = new SimRequest(3, null, Duration.ofSeconds(60));
        SimStats stats = new SimStats();
        seeds.each(
                20,
                LONG_WORLDS,
                seed -> stats.add(RaftSimulation.of(seed, request).check(seed, 1)));
        System.out.println(stats);
        assertThat(stats.seeds()).isEqualTo(LONG_WORLDS);
    }

    @Test
    @Seeded
    void aLoneVoterLeadsInItsFirstTermHoweverSlowItsDiskIs(Seeds seeds) {
        SimStats stats = new SimStats();
        seeds.each(
                WORLDS / 10, seed -> stats.add(RaftScenarios.aloneOnASlowDisk().check(seed, 1)));
        assertThat(stats.get(Metric.OPS_DECIDED)).isPositive();
    }

    @Test
    @Seeded
    void aNodeWhoseDiskWasReplacedNeverVotesAgain(Seeds seeds) {
        SimStats stats = new SimStats();
        seeds.each(WORLDS / 2, seed -> stats.add(RaftScenarios.amnesia(false).check(seed, 1)));
        assertThat(stats.get(Metric.DISKS_WIPED)).isPositive();
        assertThat(stats.get(Metric.OLD_IMAGES_RESTORED)).isPositive();
        assertThat(stats.get(Metric.AMNESIA_FOUND)).isPositive();
    }

    @Test
    void aNodeWhoseDiskWasReplacedAndThatNobodyKnowsAgainIsFound() throws Exception {
        Simulation<RaftMessage> disguised = RaftScenarios.amnesia(true);
        KnownSeeds.of(RaftSimulationTest.class)
                .find(
                        "disguised amnesia",
                        WORLDS_FOR_A_BUG,
                        seed -> disguised.run(seed).failure());
    }
}
