package io.quorate.testkit.toy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import io.quorate.testing.mutant.KnownSeeds;
import io.quorate.testkit.sim.Metric;
import io.quorate.testkit.sim.SimReport;
import io.quorate.testkit.sim.SimStats;
import io.quorate.testkit.sim.Simulation;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The simulator finds the mistakes of a toy protocol. */
class PlantedToyBugsTest {

    private static final int WORLDS = 4_000;

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NONE")
    void aPlantedBugIsFound(ToyBug bug) throws Exception {
        // A promise is rarely forgotten at the one moment when it matters.
        Simulation<ToyMessage> simulation =
                bug == ToyBug.PROMISE_BEFORE_DURABLE ? ToySimulation.powerLosses(bug) : ToySimulation.of(bug);
        KnownSeeds.of(PlantedToyBugsTest.class)
                .find(bug.name(), WORLDS, seed -> simulation.run(seed).failure());
    }

    @Test
    void aNodeThatForgetsAndVotesAgainIsFound() {
        SimStats stats = new SimStats();
        for (long seed = 1; seed <= WORLDS; seed++) {
            SimReport report = ToySimulation.amnesia(true).run(seed);
            stats.add(report.stats());
            if (report.failure().isPresent()) {
                System.out.println("amnesia is found by seed " + seed + ": " + firstOf(report));
                assertThat(stats.get(Metric.DISKS_WIPED)).isPositive();
                return;
            }
        }
        fail("no world in " + WORLDS + " shows that a node forgot");
    }

    private static String firstOf(SimReport report) {
        String rule = report.failure().orElseThrow();
        return rule.substring(0, Math.min(rule.length(), 120));
    }
}
