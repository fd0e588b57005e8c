package io.quorate.simulation;

import static io.quorate.simulation.PlantedMistake.in;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.simulation.failures.FailureWorld;
import io.quorate.simulation.remote.CrowdWorld;
import io.quorate.testing.soak.Seeded;
import io.quorate.testing.soak.Seeds;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Many clients share a group fairly, and the bounds of results break no rule of other worlds. */
@Tag("slow")
class PressureWorldsTest {

    private static final int CROWDS = WorldRange.size("quorate.sim.worlds", 3, 60);
    private static final int WORLDS = WorldRange.size("quorate.remote.worlds", 4, 100);
    private static final String RUNTIME = "runtime/";
    private static final MistakeSearch SEARCH =
            new MistakeSearch(PressureWorldsTest.class, Path.of(""), 12).withTheClient();

    @Test
    @Seeded
    void aCrowdIsRefusedAndServedFairly(Seeds seeds) {
        seeds.each(
                CROWDS,
                seed -> assertThat(CrowdWorld.brokenRule(seed))
                        .as("seed " + seed)
                        .isEmpty());
    }

    /** The real limits would need results that make a world take minutes. */
    static Stream<Arguments> smallLimits() {
        PlantedMistake sessions = in(RUNTIME + "session/KeptResults", "a session keeps a few results")
                .was("16 << 20")
                .is("300");
        PlantedMistake batches = in(RUNTIME + "support/ShortBatch", "a batch has a few results")
                .was("4 << 20")
                .is("20");
        return Stream.of(Arguments.of(sessions, RemoteWorlds.class), Arguments.of(batches, FailureWorld.class));
    }

    @ParameterizedTest
    @MethodSource("smallLimits")
    @Seeded
    void everyRuleIsKeptAtTheLimits(PlantedMistake limit, Class<?> kind, Seeds seeds) throws Exception {
        Method world = SEARCH.plant(limit).loadClass(kind.getName()).getMethod("brokenRule", long.class);
        seeds.each(
                WORLDS,
                seed -> assertThat(brokenRule(world, seed)).as("seed " + seed).isEmpty());
    }

    private static Optional<?> brokenRule(Method world, long seed) {
        try {
            return (Optional<?>) world.invoke(null, seed);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    static Stream<PlantedMistake> mistakes() {
        return Stream.of(
                in(RUNTIME + "session/CallerRelay", "all clients wait in one queue")
                        .was("queue.pass(session, bytes,")
                        .is("queue.pass(bytes,"),
                in(RUNTIME + "session/CallerOrder", "the commands behind a refused one are sent")
                        .was("if (call.isOrdered()")
                        .is("if (false")
                        .soakOnly());
    }

    @ParameterizedTest
    @MethodSource("mistakes")
    void plantedMistakeIsFound(PlantedMistake mistake) throws Exception {
        SEARCH.find(mistake, CrowdWorld.class);
    }
}
