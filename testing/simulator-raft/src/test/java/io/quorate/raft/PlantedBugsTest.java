package io.quorate.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.testing.mutant.KnownSeeds;
import io.quorate.testing.soak.Seeded;
import io.quorate.testing.soak.Seeds;
import java.lang.reflect.Method;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The simulator finds mistakes that others have made. */
@Tag("slow")
class PlantedBugsTest {

    /** Some of the bugs need thousands of worlds: ask for more to find them. */
    private static final int WORLDS = Integer.getInteger("quorate.planted.worlds", 200);

    private static final int HONEST_WORLDS = Boolean.getBoolean("quorate.soak") ? 40 : 6;

    @ParameterizedTest
    @EnumSource
    @Seeded
    void theCoreAsItIsKeepsEveryRuleInTheSameWorlds(RaftScenarios.Mix mix, Seeds seeds) {
        seeds.each(HONEST_WORLDS, seed -> RaftScenarios.of(seed, mix).check(seed, 1));
    }

    @Test
    void aVoterThatDiesBetweenSendingItsVoteAndItsNextStepIsNoMistake() {
        assertThat(RaftScenarios.brokenRule(193_622_491_847L, "ECHOES")).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("io.quorate.raft.PlantedBug#all")
    void aPlantedBugIsFound(PlantedBug bug) throws Exception {
        Method world = bug.plantedFor(RaftScenarios.class).getMethod("brokenRule", long.class, String.class);

        KnownSeeds.Finding found = KnownSeeds.of(PlantedBugsTest.class).find(bug.name(), worlds(bug), seed ->
                (Optional<?>) world.invoke(null, seed, bug.mix().name()));

        assertThat(RaftScenarios.brokenRule(found.seed(), bug.mix().name()))
                .as("without the bug")
                .isEmpty();
    }

    /** A mix is for mistakes that need many worlds. */
    private static int worlds(PlantedBug bug) {
        return bug.mix() == RaftScenarios.Mix.USUAL ? WORLDS : 8 * WORLDS;
    }
}
