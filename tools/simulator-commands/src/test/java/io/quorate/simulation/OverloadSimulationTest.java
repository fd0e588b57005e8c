package io.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.testing.soak.Seeded;
import io.quorate.testing.soak.Seeds;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An overload is refused and the rest is served, on links of any length. */
@Tag("slow")
class OverloadSimulationTest {

    private static final int WORLDS = WorldRange.size("quorate.sim.worlds", 8, 40);

    private static final MistakeSearch SEARCH = new MistakeSearch(OverloadSimulationTest.class, Path.of("runtime"), 40);

    @Test
    @Seeded
    void everyRuleIsKept(Seeds seeds) {
        seeds.each(
                WORLDS,
                seed -> assertThat(OverloadWorlds.brokenRule(seed))
                        .as("seed " + seed)
                        .isEmpty());
    }

    /** Here a replica that serves about ten calls a second takes chance for the overload's end. */
    @ParameterizedTest
    @ValueSource(longs = {335, 397})
    void noCallIsRefusedLateAfterALull(long seed) {
        assertThat(OverloadWorlds.brokenRule(seed)).isEmpty();
    }

    static Stream<PlantedMistake> mistakes() {
        return Stream.of(
                new PlantedMistake(
                        "the window ignores the cost of applying",
                        "admission/SendWindow",
                        "commands.inFlight() < size",
                        "size > 0"),
                new PlantedMistake(
                        "the window ignores the round trip",
                        "host/CoreLoop",
                        "pipeline.cost().onRoundTrip(roundTripNanos());",
                        ""),
                new PlantedMistake(
                        "new commands join an overloaded queue",
                        "session/Submitter",
                        "!detector.admits(queue.size() + arrived.size())",
                        "false"),
                new PlantedMistake(
                        "a command in flight is refused",
                        "session/Submitter",
                        "Submission unsent = queue.removeLast();",
                        "Submission unsent = queue.removeLast(); session.forEach((sent, number) -> sent.fail(PendingLimit.overloaded(detector)));"));
    }

    @ParameterizedTest
    @MethodSource("mistakes")
    void aPlantedMistakeIsFound(PlantedMistake mistake) throws Exception {
        SEARCH.find(mistake, OverloadWorlds.class);
    }
}
