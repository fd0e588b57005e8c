package io.quorate.simulation;

import static io.quorate.simulation.PlantedMistake.in;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.simulation.remote.RemoteWorld;
import io.quorate.testing.soak.Seeded;
import io.quorate.testing.soak.Seeds;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The remote client and the service of the client port, under all faults: histories are linearizable, each feed equals
 * what was applied, and the worlds find mistakes at both ends.
 */
@Tag("slow")
class RemoteWorldsTest {

    private static final int WORLDS = WorldRange.size("quorate.remote.worlds", 8, 100);
    private static final String CLIENT = "client/group/";
    private static final String RUNTIME = "runtime/";
    private static final MistakeSearch SEARCH =
            new MistakeSearch(RemoteWorldsTest.class, Path.of(""), 300).withTheClient();

    @Test
    @Seeded
    void everyRuleIsKept(Seeds seeds) {
        WorldRange.reach(
                seeds,
                WORLDS,
                seed -> {
                    Set<String> seen = new TreeSet<>();
                    assertThat(RemoteWorlds.brokenRule(seed, seen))
                            .as("seed " + seed)
                            .isEmpty();
                    return seen;
                },
                "result",
                "result with a key",
                "rejection",
                "Timeout",
                "LeadershipLost",
                "Overloaded",
                "query",
                "query at a position",
                "command in a feed",
                "timer in a feed",
                "place gone");
    }

    @Test
    void worldDependsOnItsSeedAlone() {
        assertThat(hashOfWorld(2)).isEqualTo(hashOfWorld(2));
    }

    private static long hashOfWorld(long seed) {
        return RemoteWorlds.run(seed, new RemoteWorld(seed, new TreeSet<>())).hash();
    }

    static Stream<PlantedMistake> mistakes() {
        return Stream.of(
                in(CLIENT + "Session", "a retry gets a new number")
                        .was("SubmitRequest requestOf(Command command) {")
                        .is(
                                "SubmitRequest requestOf(Command command) { if (command.mayHaveRun()) { numbers.end(command.sequence); command.sequence = numbers.next().join(); }"),
                in(CLIENT + "Session", "commands are not ordered")
                        .was("setOrdered(true)")
                        .is("setOrdered(false)")
                        .soakOnly(),
                in(CLIENT + "Command", "an unknown outcome is reported as a refusal")
                        .was("isUnknown || !mayHaveRun() ? failure : unknownOutcome(failure)")
                        .is("new ConsensusError.Closed().asException()")
                        .soakOnly(),
                in(CLIENT + "FeedReader", "a feed resumes at the first entry of a reply")
                        .was("entries.get(entries.size() - 1)")
                        .is("entries.get(0)"),
                in(CLIENT + "FeedReader", "a feed resumes after the position of a timer")
                        .was(".getPlace());")
                        .is(".getPlace().split(\"[.]\")[0]);")
                        .soakOnly(),
                in(RUNTIME + "caller/CallerService", "a linearizable query is stale")
                        .was("reads.read(mode, query)")
                        .is("reads.read(new ReadMode.Stale(java.time.Duration.ofDays(1)), query)"),
                in(RUNTIME + "caller/CallerService", "a query does not wait for its position")
                        .was("reads.readAt(at, query)")
                        .is("reads.readAt(Position.START, query)")
                        .soakOnly(),
                in(RUNTIME + "session/CallerRelay", "the port drops an idempotency key")
                        .was("SessionCommand.Key key = keyOf(user, call);")
                        .is("SessionCommand.Key key = null;")
                        .soakOnly());
    }

    @ParameterizedTest
    @MethodSource("mistakes")
    void plantedMistakeIsFound(PlantedMistake mistake) throws Exception {
        SEARCH.find(mistake, RemoteWorlds.class);
    }
}
