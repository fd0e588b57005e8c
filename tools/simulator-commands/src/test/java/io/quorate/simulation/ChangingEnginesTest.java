package io.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThatNoException;

import io.quorate.testkit.sim.EngineChanges;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Engines take each other's place in simulated worlds, under all faults. */
@Tag("slow")
class ChangingEnginesTest {

    private static final int WORLDS = Integer.getInteger("quorate.sim.worlds", 100);

    private static final MistakeSearch SEARCH =
            new MistakeSearch(
                    ChangingEnginesTest.class,
                    Path.of("../../consensus-runtime/src/main/java/io/quorate/runtime/generation"),
                    Integer.getInteger("quorate.planted.worlds", 2_000));

    @Test
    void everyRuleIsKeptWhileEnginesChange() {
        WorldRange.reach(
                WORLDS,
                seed -> {
                    EngineChanges changes = EngineChangeWorlds.changes(seed);
                    EngineChangeWorlds.of(seed, changes).check(seed, 1);
                    return changes.counts().keySet();
                },
                "changed",
                "served",
                "joins",
                "keeps");
    }

    @ParameterizedTest
    @MethodSource("io.quorate.simulation.PlantedMistake#all")
    void aPlantedMistakeFitsTheSources(PlantedMistake mistake) {
        assertThatNoException().isThrownBy(() -> SEARCH.plant(mistake));
    }

    @ParameterizedTest
    @MethodSource("io.quorate.simulation.PlantedMistake#all")
    @Tag("soak")
    void aPlantedMistakeIsFound(PlantedMistake mistake) throws Exception {
        SEARCH.find(mistake, EngineChangeWorlds.class);
    }
}
