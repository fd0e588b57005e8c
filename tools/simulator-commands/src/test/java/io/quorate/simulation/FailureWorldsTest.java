package io.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.simulation.failures.FailureWorld;
import io.quorate.testing.soak.Seeded;
import io.quorate.testing.soak.Seeds;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Commands and timers that fail, under all faults: the group rejects those that fail at every
 * member and no others, and the worlds find mistakes in how it decides that.
 */
@Tag("slow")
class FailureWorldsTest {

    private static final int WORLDS = WorldRange.size("quorate.failure.worlds", 12, 300);

    @Test
    @Seeded
    void everyRuleIsKept(Seeds seeds) {
        WorldRange.reach(
                seeds,
                WORLDS,
                seed -> {
                    FailureWorld world = new FailureWorld(seed, 0);
                    assertThat(world.run().failure()).as("seed " + seed).isEmpty();
                    return world.cases();
                },
                "command rejected");
    }

    @Test
    void worldDependsOnItsSeedAlone() {
        assertThat(hashOfWorld(2)).isEqualTo(hashOfWorld(2));
    }

    private static long hashOfWorld(long seed) {
        return new FailureWorld(seed, 0).run().hash();
    }
}
