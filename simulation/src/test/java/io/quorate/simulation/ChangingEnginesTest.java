package io.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.testkit.sim.EngineChanges;
import io.quorate.testkit.sim.SimStats;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** Engines take each other's place in simulated worlds, under all faults. */
class ChangingEnginesTest {

    private static final int WORLDS = Integer.getInteger("quorate.sim.worlds", 100);

    /** The search for a mistake ends with the first world that shows it. */
    private static final int WORLDS_FOR_A_MISTAKE =
            Integer.getInteger("quorate.planted.worlds", 2_000);

    private static final Path SOURCES =
            Path.of("../consensus-runtime/src/main/java/io/quorate/runtime/generation");

    @TempDir Path directory;

    @Test
    void everyRuleIsKeptWhileEnginesChange() {
        Map<String, Integer> counts = new TreeMap<>();
        SimStats stats = new SimStats();
        for (long seed = 1; seed <= WORLDS; seed++) {
            EngineChanges changes = EngineChangeWorlds.changes(seed);
            stats.add(EngineChangeWorlds.of(seed, changes).check(seed, 1));
            changes.counts().forEach((what, count) -> counts.merge(what, count, Integer::sum));
        }
        System.out.println(stats + System.lineSeparator() + counts);
        assertThat(counts).containsKeys("changed", "served", "joins", "keeps");
    }

    @Test
    void everyPlantedMistakeFitsTheSources() throws IOException {
        for (PlantedMistake mistake : PlantedMistake.all()) {
            Path classes = Files.createTempDirectory(directory, "mistake");
            MistakenClasses.with(mistake, SOURCES, classes);

            assertThat(classes).as(mistake.name()).isNotEmptyDirectory();
        }
    }

    @Test
    @EnabledIfSystemProperty(
            named = "quorate.planted.worlds",
            matches = ".+",
            disabledReason = "takes minutes; -Psoak runs it")
    void plantedMistakesAreFound() {
        List<PlantedMistake> mistakes = List.of(PlantedMistake.all());
        List<String> missed =
                mistakes.parallelStream()
                        .filter(mistake -> !isFound(mistake))
                        .map(PlantedMistake::name)
                        .toList();
        int found = mistakes.size() - missed.size();
        System.out.println("planted mistakes found: " + found + "/" + mistakes.size());
        assertThat(missed).isEmpty();
    }

    private boolean isFound(PlantedMistake mistake) {
        try {
            Path classes = Files.createTempDirectory(directory, "mistake");
            Optional<String> found =
                    MistakenClasses.with(mistake, SOURCES, classes)
                            .firstFailure(EngineChangeWorlds.class, WORLDS_FOR_A_MISTAKE);
            System.out.println(mistake.name() + ": " + found.orElse("NOT FOUND"));
            return found.isPresent();
        } catch (IOException | ReflectiveOperationException e) {
            throw new IllegalStateException(mistake.name(), e);
        }
    }
}
