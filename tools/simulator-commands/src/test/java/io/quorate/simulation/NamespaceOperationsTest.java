package io.quorate.simulation;

import static io.quorate.simulation.PlantedMistake.in;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.quorate.simulation.namespaces.NamespaceOperation;
import io.quorate.simulation.namespaces.OperatedWorld;
import io.quorate.simulation.namespaces.OperatedWorld.Plan;
import io.quorate.testing.soak.Seeded;
import io.quorate.testing.soak.Seeds;
import io.quorate.testkit.sim.LastingCondition;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A namespace's operations end under lasting conditions, also during an upgrade. */
@Tag("slow")
class NamespaceOperationsTest {

    private static final MistakeSearch SEARCH = new MistakeSearch(
            NamespaceOperationsTest.class,
            Path.of(""),
            20,
            List.of("io.quorate.paxos.", "io.quorate.server.", "io.quorate.simulation."));

    static Stream<Arguments> moves() {
        return Stream.of(NamespaceOperation.MOVE, NamespaceOperation.DRAIN)
                .flatMap(operation ->
                        Stream.of(LastingCondition.values()).map(condition -> arguments(operation, condition)));
    }

    /** Each pair has other links. Under each condition, the move runs on one engine and the drain on the other. */
    @Seeded
    @ParameterizedTest
    @MethodSource("moves")
    void aMoveEnds(NamespaceOperation operation, LastingCondition condition, Seeds seeds) throws IOException {
        int links = Math.floorMod((operation + " " + condition).hashCode(), 1_000);
        int parity =
                List.of(LastingCondition.values()).indexOf(condition) + (operation == NamespaceOperation.MOVE ? 0 : 1);
        seeds.each(
                links + (links + parity) % 2,
                WorldRange.IS_SOAK ? 2 : 1,
                seed -> check(new Plan(engine(seed), operation, condition, seed / 2 % 2 == 0), seed));
    }

    @Seeded
    @ParameterizedTest
    @EnumSource
    void anOperationEndsBesideNodesOfTheLastRelease(NamespaceOperation operation, Seeds seeds) throws IOException {
        seeds.each(2, seed -> check(new Plan(engine(seed), operation, LastingCondition.FOLLOWER_FAR, true), seed));
    }

    /** The join takes longer than other requests may, and was undone each time. */
    @Test
    void aNodeJoinsOverASlowLink() throws IOException {
        check(new Plan("raft", NamespaceOperation.MOVE, LastingCondition.FOLLOWER_BEHIND, false), 158_777_470_378L);
    }

    /** The steps of the drain cross a link that the namespace's log fills. */
    @ParameterizedTest
    @ValueSource(longs = {854_071_123_436L, 17})
    void aDrainEndsBesideASaturatedLink(long seed) throws IOException {
        check(new Plan(engine(seed), NamespaceOperation.DRAIN, LastingCondition.FOLLOWER_BEHIND, true), seed);
    }

    private static String engine(long seed) {
        return seed % 2 == 0 ? "raft" : "paxos";
    }

    private static void check(Plan plan, long seed) throws IOException {
        assertThat(OperatedWorld.brokenRule(plan, seed))
                .as("%s, seed %d", plan, seed)
                .isEmpty();
    }

    static Stream<Arguments> mistakes() {
        return Stream.of(
                arguments(
                        in("server/program/ClusterPrograms", "a namespace begins a version that other nodes lack")
                                .was("ofDefault.mayCall(version, nodes.get())")
                                .is("true"),
                        "FOLLOWER_DOWN"),
                arguments(
                        in("paxos/core/Proposer", "a leader with a hung disk stays during a move")
                                .was("if (mustLeave")
                                .is("if (mustLeave && acceptor.isBacklogged()"),
                        "LEADER_DISK_HUNG"));
    }

    @ParameterizedTest
    @MethodSource("mistakes")
    void aPlantedMistakeIsFound(PlantedMistake mistake, String condition) throws Exception {
        Method world = SEARCH.plant(mistake)
                .loadClass(NamespaceOperationsTest.class.getName())
                .getDeclaredMethod("drain", String.class, long.class);
        world.setAccessible(true);

        long found = SEARCH.find(mistake, seed -> (Optional<?>) world.invoke(null, condition, seed))
                .seed();

        assertThat(drain(condition, found)).as("without the mistake").isEmpty();
    }

    private static Optional<String> drain(String condition, long seed) throws IOException {
        return OperatedWorld.brokenRule(
                new Plan("paxos", NamespaceOperation.DRAIN, LastingCondition.valueOf(condition), true), seed);
    }
}
