package io.quorate.simulation;

import static io.quorate.simulation.PlantedMistake.in;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.kv.state.VersionedStore;
import io.quorate.simulation.server.ServerWorlds;
import io.quorate.testing.soak.Seeded;
import io.quorate.testing.soak.Seeds;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The server's own protocols on real engines, under the simulator's crashes and network faults. */
@Tag("slow")
class ServerWorldsTest {
    private static final int WORLDS = WorldRange.size("quorate.server.worlds", 6, 24);

    private final Set<String> seen = new TreeSet<>();

    @Test
    @Seeded
    void forwardingClocksProgramsExpiryDigestsAndFullDisksKeepTheirRules(Seeds seeds) {
        String[] cases = {
            "correction for AHEAD_AT_FIRST",
            "correction for BEHIND_FOR_A_WHILE",
            "divergence",
            "expiry",
            "forwarded write",
            "refusal for full disks",
            "writes beside a full disk",
            "versioned",
            VersionedStore.UPGRADE.name()
        };
        WorldRange.reach(
                seeds,
                WORLDS,
                seed -> {
                    ServerWorlds.simulation(seed, seen).check(seed, 1);
                    return seen;
                },
                cases);
        assertThat(seen).containsOnly(cases);
    }

    @Test
    void worldDependsOnItsSeedAlone() {
        assertThat(hashOfWorld(4)).isEqualTo(hashOfWorld(4));
    }

    private long hashOfWorld(long seed) {
        return ServerWorlds.simulation(seed, seen).run(seed).hash();
    }

    @Test
    void plantedMistakeInForwardingIsFound() throws Exception {
        PlantedMistake mistake = in("server/forward/ForwardingService", "a write without an answer counts as refused")
                .was("if (mayHaveWritten) {")
                .is("if (false) {");

        assertThat(ruleBrokenBy(mistake)).contains("was refused, but has run");
    }

    @Test
    void forwardedCallThatRunsForEachCopyIsFound() throws Exception {
        PlantedMistake mistake = in("server/forward/ForwardedCalls", "a served call is not remembered")
                .was("known.put(number, Served.RUNNING);")
                .is("");

        assertThat(ruleBrokenBy(mistake)).contains("has run");
    }

    private static String ruleBrokenBy(PlantedMistake mistake) throws Exception {
        List<String> reloaded = List.of("io.quorate.runtime.forward.", "io.quorate.server.", "io.quorate.simulation.");
        return new MistakeSearch(ServerWorldsTest.class, Path.of(""), 100, reloaded)
                .find(mistake, ServerWorlds.class)
                .rule();
    }
}
