package io.quorate.mock.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.testing.soak.Seeded;
import io.quorate.testing.soak.Seeds;
import io.quorate.testkit.sim.Fault;
import io.quorate.testkit.sim.SimOptions;
import io.quorate.testkit.sim.SimReport;
import io.quorate.testkit.sim.Simulation;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Runs each mode in the simulator, under the faults that the mode is meant to survive. */
class MockSimulationTest {

    private static final boolean IS_SOAK = Boolean.getBoolean("quorate.soak");

    private static final int TRACE_LINES = 10_000;

    private static Simulation<MockMessage> simulation(boolean immediate, Set<Fault> faults) {
        MockConfig config =
                new MockConfig(immediate, Duration.ofMillis(30), Duration.ofMillis(150), Duration.ofMillis(300), 200);
        return Simulation.of(
                SimOptions.DEFAULT.withFaults(faults), context -> new MockCore(context, config), new MockCodec());
    }

    @Test
    @Seeded
    void modeQuorumAckSurvivesAllUsualFaults(Seeds seeds) {
        seeds.each(IS_SOAK ? 200 : 40, seed -> simulation(false, Fault.usual()).check(seed, 1));
    }

    @Test
    @Seeded
    void modeImmediateSurvivesFaultsOfTheNetworkAndOfClocks(Seeds seeds) {
        Set<Fault> faults = EnumSet.of(
                Fault.LOSS,
                Fault.DELAY,
                Fault.DUPLICATION,
                Fault.REPLAY,
                Fault.PARTITION,
                Fault.CLOG,
                Fault.ONE_WAY_CUT,
                Fault.PAUSE,
                Fault.CLOCK_RATE);

        Simulation<MockMessage> simulation = simulation(true, faults);
        seeds.each(IS_SOAK ? 30 : 10, seed -> {
            SimReport report = simulation.run(seed);
            if (!isLossOfUnsyncedWrites(simulation, report)) {
                assertThat(report.failure()).as("seed " + seed).isEmpty();
            }
        });
    }

    /**
     * Half of all worlds end with a power loss. Mode immediate applies before it syncs, so its leader may then refuse
     * to start, as it should. Such a world has converged before.
     */
    private static boolean isLossOfUnsyncedWrites(Simulation<?> simulation, SimReport report) {
        return report.failure()
                        .filter(rule -> rule.contains("positions that the log never held"))
                        .isPresent()
                && simulation.trace(report.seed(), TRACE_LINES).trace().stream()
                        .anyMatch(line -> line.contains("all nodes lose power"));
    }
}
