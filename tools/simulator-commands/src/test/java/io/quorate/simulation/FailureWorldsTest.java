package io.quorate.simulation;

import static io.quorate.simulation.PlantedMistake.in;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.simulation.failures.FailureWorld;
import io.quorate.testing.soak.Seeded;
import io.quorate.testing.soak.Seeds;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/**
 * Commands and timers that fail, under all faults: the group rejects those that fail at every member and no others, and
 * the worlds find mistakes in how it decides that.
 */
@Tag("slow")
class FailureWorldsTest {

    private static final int WORLDS = WorldRange.size("quorate.failure.worlds", 24, 1_000);

    private static final MistakeSearch SEARCH = new MistakeSearch(FailureWorldsTest.class, Path.of("runtime"), 2_000);

    static final List<PlantedMistake> MISTAKES = List.of(
            in("verdict/Hearing", "a majority of failures is a verdict")
                    .was("awaited(own).isEmpty()")
                    .is("isMajority(id -> id.equals(self()) || agrees(id, own))"),
            in("verdict/Docket", "a report is forgotten in a crash")
                    .was(".map(note -> Fields.read(note, Docket::readFrom))")
                    .is(
                            ".map(note -> Fields.read(note, Docket::readFrom)).map(d -> new Docket(d.horizon, d.verdicts, d.frontier, null, false))"),
            in("verdict/Standing", "a joiner applies commands before it knows the verdicts")
                    .was("new Permit(stored, false, null)")
                    .is("new Permit(stored, stored == Docket.EMPTY, null)"),
            in("verdict/Verdicts", "a replica that may have succeeded before reports a failure")
                    .was("open.isSure || hearing.outweighsDoubt(step, membersPosition(hearing))")
                    .is("true"),
            in("session/Undo", "half of a change stays")
                    .was("history.replay(replay, position); replay.skipTo(position);")
                    .is(""));

    @Test
    @Seeded
    void everyRuleIsKept(Seeds seeds) {
        WorldRange.reach(
                seeds,
                WORLDS,
                seed -> {
                    FailureWorld world = new FailureWorld(seed, 0);
                    assertThat(world.run().failure()).as("seed " + seed).isEmpty();
                    return world.cases();
                },
                "command rejected",
                "timer rejected",
                "rejected for DECODE",
                "rejected for ENCODE",
                "rejected for HALFWAY",
                "rejected for STORE",
                "rejected for failing once",
                "rejection repeated under its key",
                "failed at one",
                "failed at some",
                "snapshot of a peer, beyond a rejection",
                "engine changed",
                "all stores full",
                "wait ended by a removal",
                "rejectCommand without a member",
                "success kept through a bad deployment");
    }

    @ParameterizedTest
    @FieldSource("MISTAKES")
    void aPlantedMistakeIsFound(PlantedMistake mistake) throws Exception {
        SEARCH.find(mistake, FailureWorld.class);
    }

    @Test
    void worldDependsOnItsSeedAlone() {
        assertThat(hashOfWorld(2)).isEqualTo(hashOfWorld(2));
    }

    private static long hashOfWorld(long seed) {
        return new FailureWorld(seed, 0).run().hash();
    }
}
