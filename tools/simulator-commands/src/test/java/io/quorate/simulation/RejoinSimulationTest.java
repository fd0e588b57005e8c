package io.quorate.simulation;

import static io.quorate.simulation.PlantedMistake.in;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.testing.mutant.KnownSeeds;
import io.quorate.testing.soak.Seeded;
import io.quorate.testing.soak.Seeds;
import io.quorate.testkit.people.PeopleSimulation;
import io.quorate.testkit.people.RejoinStep;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Nodes with wiped folders and older copies rejoin safely, whichever step a crash or a change of the leader hits, and
 * the worlds find mistakes in that code.
 */
@Tag("slow")
class RejoinSimulationTest {

    private static final int WORLDS = Integer.getInteger("quorate.people.worlds", 12);

    private static final MistakeSearch SEARCH = new MistakeSearch(
            RejoinSimulationTest.class, Path.of("runtime"), Integer.getInteger("quorate.planted.worlds", 300));

    @Test
    @Seeded
    void everyStepSurvivesACrashAndAChangeOfLeader(Seeds seeds) {
        List<String> cases = new ArrayList<>(List.of(
                "nodes replaced",
                "rejoins after a change of engine",
                "rejoins into an empty folder",
                "rejoins over old files",
                "rejoins resumed after a restart"));
        for (RejoinStep step : RejoinStep.values()) {
            cases.add("crashes at " + step);
            cases.add("changes of leader at " + step);
        }
        WorldRange.reach(
                seeds,
                WORLDS,
                seed -> {
                    PeopleSimulation.Run run = PeopleWorlds.replacing(seed);
                    assertThat(run.report().failure()).as("seed %d", seed).isEmpty();
                    return run.counts().keySet();
                },
                cases.toArray(String[]::new));
    }

    /** Each mistake, and the rule that it must break. */
    static Stream<Arguments> mistakes() {
        return Stream.of(
                Arguments.of(
                        in("rejoin/Rejoin", "a storage counts as a replacement before it is complete")
                                .was("Loss.record(point, storage);")
                                .is(
                                        "io.quorate.runtime.host.Incarnations.replaceAt(point.snapshot().position(), storage, 0);"),
                        "has forgotten its votes, but begins as a voter"),
                Arguments.of(
                        in("generation/JoinPoint", "a replacement forgets the leader that it chose")
                                .was("List<Bytes> records = format(engines, generation).startingAt(snapshot, epoch);")
                                .is("List<Bytes> records = format(engines, generation).startingAt(snapshot, 0);"),
                        "has forgotten a vote"),
                Arguments.of(
                        in("generation/JoinPoint", "a join point has the snapshot that is at hand")
                                .was(
                                        "running.engine() .snapshot() .thenApply(taken -> current(leader, running, position)))")
                                .is(
                                        "java.util.concurrent.CompletableFuture.completedStage(current(leader, running, 0)))"),
                        "older than an acknowledged write"),
                Arguments.of(
                        in("generation/GenerationFactory", "a new member shares a former member's address")
                                .was("Newcomer.among(members.members(), self)")
                                .is(
                                        "java.util.stream.Stream.concat(members.members().stream(), java.util.stream.Stream.of(self)).toList()"),
                        "share an address"));
    }

    @ParameterizedTest
    @MethodSource("mistakes")
    void aPlantedMistakeIsFound(PlantedMistake mistake, String rule) throws Exception {
        Method world =
                SEARCH.plant(mistake).loadClass(PeopleWorlds.class.getName()).getMethod("brokenRule", long.class);

        KnownSeeds.Finding found = SEARCH.find(
                mistake,
                seed -> ((Optional<?>) world.invoke(null, seed))
                        .filter(broken -> broken.toString().contains(rule)));

        assertThat(PeopleWorlds.brokenRule(found.seed()))
                .as("without the mistake")
                .isEmpty();
    }
}
