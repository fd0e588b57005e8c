package io.quorate.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.testing.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The soak finds the tests that are {@code @Seeded}, so no test of worlds may lack that mark. */
class SoakCoverageTest {

    /** By its name, or by what it calls. */
    private static final Pattern CLASS_OF_WORLDS =
            Pattern.compile("class \\w*(Simulation|Worlds)Test|\\b(\\w*Simulation|\\w+Worlds|\\w+Scenarios)\\.\\w+\\(");

    /** The annotations, the name and the body. */
    private static final Pattern TEST =
            Pattern.compile("(?ms)^    (@(?:Test|ParameterizedTest|Seeded)\\b.*?)^    void (\\w+)\\((.*?)^    }");

    /** Such a test expects a failure, compares two runs of a world, or is an exhaustive search. */
    private static final Pattern OF_NO_KIND =
            Pattern.compile("^everySchedule|^\\w*(Mistake|Bug|IsFound)|assertThatThrownBy|\\bhash(OfWorld|es)?\\(");

    /** These tests repeat a single seed of a kind that another test has. */
    private static final Set<String> OF_KNOWN_SEEDS = Set.of(
            "OverloadSimulationTest#noCallIsRefusedLateAfterALull",
            "PaxosLinksTest#aFollowerOnAThinLinkFetchesLargeValuesOnce",
            "RaftLinksTest#aVoterLetsTheCandidateThatItSupportsGoFirst",
            "RaftOneRoundTripTest#aWipedNodeCountsNoVoteForItsEarlierBoot",
            "RespWorldsTest#aRareCaseIsThatOfTheModel",
            "RespWorldsTest#idleTimesOfStreamsFollowACorrectionOfTheTime");

    @Test
    void everyTestOfWorldsTakesItsSeedsFromTheSoak() throws IOException {
        List<String> seeded = new ArrayList<>();
        List<String> others = new ArrayList<>();
        for (Path file : testsOfTheProduct()) {
            String source = Files.readString(file);
            if (!CLASS_OF_WORLDS.matcher(source).find()) {
                continue;
            }
            String prefix = file.getFileName().toString().replace(".java", "#");
            TEST.matcher(source).results().forEach(test -> {
                if (test.group(1).contains("@Seeded")) {
                    seeded.add(prefix + test.group(2));
                } else if (!OF_NO_KIND
                        .matcher(test.group(2) + " " + test.group(3))
                        .find()) {
                    others.add(prefix + test.group(2));
                }
            });
        }

        assertThat(seeded).contains("RaftSimulationTest#everyRuleIsKeptInEveryWorld");
        assertThat(others)
                .as("tests of worlds without @Seeded; see \"The soak\" in docs/internals/TESTING.md")
                .containsExactlyInAnyOrderElementsOf(OF_KNOWN_SEEDS);
    }

    /** Without those of the simulator's own checks. */
    private static List<Path> testsOfTheProduct() throws IOException {
        List<Path> tests = new ArrayList<>();
        for (Map.Entry<String, Path> module : Checkout.modules().entrySet()) {
            Path sources = module.getValue().resolve("src/test/java");
            if (Files.isDirectory(sources) && !module.getKey().equals("simulator")) {
                try (Stream<Path> files = Files.walk(sources)) {
                    files.filter(file -> file.toString().matches(".*(?<!Check|SoakCoverage)Test\\.java"))
                            .forEach(tests::add);
                }
            }
        }
        return tests;
    }
}
