package io.quorate.testkit.toy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.testkit.sim.Metric;
import io.quorate.testkit.sim.SimReport;
import io.quorate.testkit.sim.SimStats;
import io.quorate.testkit.sim.SimulationFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks the simulator with the toy protocol, and the toy protocol with the simulator. */
@Tag("slow")
class ToySimulationTest {

    /** A toy never needs a snapshot of another one, has no operator, and repairs nothing. */
    private static final Set<Metric> NOT_FOR_TOYS = Set.of(
            Metric.SNAPSHOTS_INSTALLED,
            Metric.MEMBERSHIP_CHANGES,
            Metric.TRANSFERS,
            Metric.FILES_LOST,
            Metric.STATES_LOST,
            Metric.DAMAGE_FOUND_BY_SCRUB,
            Metric.REPAIRS_FROM_OWN_FILES,
            Metric.REPAIRS_WITH_COMMANDS,
            Metric.REPAIRS_WITH_SNAPSHOT,
            Metric.MAJORITIES_DAMAGED);

    private static final boolean IS_SOAK = Boolean.getBoolean("quorate.soak");
    private static final int WORLDS = IS_SOAK ? 600 : 75;

    @Test
    void theHonestToyKeepsEveryRuleInEveryWorld() {
        SimStats stats = ToySimulation.of(ToyBug.NONE).check(1, WORLDS);
        System.out.println(stats);
        assertThat(stats.seeds()).isEqualTo(WORLDS);
        assertThat(countsOfZero(stats)).isEmpty();
    }

    @Test
    void theHonestToyBearsLossesOfPower() {
        ToySimulation.powerLosses(ToyBug.NONE).check(1, IS_SOAK ? WORLDS : 8);
    }

    @Test
    void aCheckOfNoWorldsIsRefused() {
        assertThatThrownBy(() -> ToySimulation.of(ToyBug.NONE).check(1, 0))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("0 worlds");
    }

    @Test
    void aNodeThatForgetsDoesNotVoteAgain() {
        SimStats stats = ToySimulation.amnesia(false).check(1, IS_SOAK ? WORLDS : 25);
        System.out.println("amnesia: " + stats);
        assertThat(stats.get(Metric.DISKS_WIPED)).isPositive();
        assertThat(stats.get(Metric.OLD_IMAGES_RESTORED)).isPositive();
        assertThat(stats.get(Metric.AMNESIA_FOUND)).isPositive();
    }

    @Test
    void aWorldThatIsMadeToFailIsReportedWithItsSeedAndItsStory() {
        long seed = 4711;
        assertThat(ToySimulation.canary().run(seed).failure().orElseThrow()).contains("canary");
        assertThatThrownBy(() -> ToySimulation.canary().check(seed, 10))
                .isInstanceOfSatisfying(
                        SimulationFailure.class,
                        failure -> assertThat(failure.seed()).isEqualTo(seed))
                .hasMessageStartingWith("seed 4711: ")
                .hasMessageContaining("the canary sings")
                .hasMessageContaining("BROKEN")
                .hasMessageContaining("takes Received");
    }

    @Test
    void aBugIsReportedTheSameWayEachTime() {
        SimReport once = ToySimulation.of(ToyBug.DECIDED_GOES_BACK).run(1);
        SimReport again = ToySimulation.of(ToyBug.DECIDED_GOES_BACK).run(1);
        assertThat(once.failure()).isPresent().isEqualTo(again.failure());
        assertThat(once.hash()).isEqualTo(again.hash());
    }

    /** A metric that stays at zero is a fault that was never injected, or a check never made. */
    private static List<Metric> countsOfZero(SimStats stats) {
        List<Metric> zero = new ArrayList<>();
        for (Metric metric : Metric.values()) {
            if (stats.get(metric) == 0 && !NOT_FOR_TOYS.contains(metric)) {
                zero.add(metric);
            }
        }
        return zero;
    }
}
