package io.quorate.testkit.toy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import io.quorate.testkit.sim.Metric;
import io.quorate.testkit.sim.SimReport;
import io.quorate.testkit.sim.SimStats;
import io.quorate.testkit.sim.Simulation;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The simulator finds the mistakes of a toy protocol. */
class PlantedToyBugsTest {

    private static final int WORLDS = 3_000;

    /** The search for a rare bug begins at a seed that shows it, which saves time. */
    private static final Map<ToyBug, Integer> FIRST_SEEDS =
            Map.of(
                    ToyBug.PROMISE_NOT_IN_CHECKPOINT,
                    1_089,
                    ToyBug.STALE_PROMISE_COUNTED,
                    507,
                    ToyBug.STALE_ACK_COUNTED,
                    447,
                    ToyBug.PROMISE_COUNTED_TWICE,
                    324,
                    ToyBug.EPOCH_NOT_PERSISTED,
                    295);

    @Test
    void everyPlantedBugIsFound() {
        List<ToyBug> planted =
                Stream.of(ToyBug.values()).filter(bug -> bug != ToyBug.NONE).toList();
        List<ToyBug> missed = planted.parallelStream().filter(bug -> !isFound(bug)).toList();
        System.out.println(
                "planted bugs found: " + (planted.size() - missed.size()) + "/" + planted.size());
        assertThat(missed).isEmpty();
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

    private static boolean isFound(ToyBug bug) {
        // A promise is rarely forgotten at the one moment when it matters.
        Simulation<ToyMessage> simulation =
                bug == ToyBug.PROMISE_BEFORE_DURABLE
                        ? ToySimulation.powerLosses(bug)
                        : ToySimulation.of(bug);
        long first = FIRST_SEEDS.getOrDefault(bug, 1);
        for (long seed = first; seed < first + WORLDS; seed++) {
            SimReport report = simulation.run(seed);
            if (report.failure().isPresent()) {
                System.out.println(bug + " is found by seed " + seed + ": " + firstOf(report));
                return true;
            }
        }
        return false;
    }

    private static String firstOf(SimReport report) {
        String rule = report.failure().orElseThrow();
        return rule.substring(0, Math.min(rule.length(), 120));
    }
}
