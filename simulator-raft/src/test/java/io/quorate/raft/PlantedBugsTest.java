package io.quorate.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The simulator finds mistakes that others have made. */
class PlantedBugsTest {

    /** Some of the bugs need thousands of worlds: ask for more to find them. */
    private static final int WORLDS = Integer.getInteger("quorate.planted.worlds", 200);

    private static final int FOUND_MIN = 39;

    private static final int HONEST_WORLDS = 40;

    @TempDir Path directory;

    @Test
    void theCoreAsItIsKeepsEveryRuleInTheSameWorlds() {
        for (RaftScenarios.Mix mix : RaftScenarios.Mix.values()) {
            for (long seed = 1; seed <= HONEST_WORLDS; seed++) {
                RaftScenarios.of(seed, mix).check(seed, 1);
            }
        }
    }

    @Test
    void plantedBugsAreFound() {
        List<PlantedBug> bugs = List.of(PlantedBug.all());
        List<String> missed =
                bugs.parallelStream().filter(bug -> !isFound(bug)).map(PlantedBug::name).toList();
        int found = bugs.size() - missed.size();
        System.out.println("planted bugs found: " + found + "/" + bugs.size());
        assertThat(found).as("missed: %s", missed).isGreaterThanOrEqualTo(FOUND_MIN);
    }

    private boolean isFound(PlantedBug bug) {
        try {
            Path classes = Files.createTempDirectory(directory, "bug");
            Optional<String> found =
                    MutantLoader.with(bug, classes).firstFailure(bug.mix(), worlds(bug));
            System.out.println(bug.name() + ": " + found.orElse("NOT FOUND"));
            return found.isPresent();
        } catch (Exception e) {
            throw new IllegalStateException(bug.name(), e);
        }
    }

    /** A mix is for mistakes that need many worlds. */
    private static int worlds(PlantedBug bug) {
        return bug.mix() == RaftScenarios.Mix.USUAL ? WORLDS : 8 * WORLDS;
    }
}
