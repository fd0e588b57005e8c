package io.quorate.simulation.resp;

import io.quorate.simulation.EngineChangeWorlds;
import io.quorate.testkit.sim.SimOptions;
import io.quorate.testkit.sim.SimReport;
import io.quorate.testkit.sim.SimStats;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Worlds in which Redis clients use all nodes, under all faults, of each engine in turn. */
public final class RespWorlds {
    private static final SimOptions OPTIONS =
            SimOptions.DEFAULT.withOperationsPerSecond(4).withDistance();

    /** The simulator takes a snapshot after each batch, so a world with a huge value is short. */
    private static final SimOptions SHORT = OPTIONS.withTurmoil(Duration.ofSeconds(2));

    /**
     * What has happened in a world.
     *
     * @param seen the rare things among it
     * @param commands the number of replies that were compared with the model
     * @param levels the depth of the deepest tree at the end
     * @param hash of the world's trace
     */
    public record Report(
            Optional<String> failure, SimStats stats, Set<String> seen, long commands, int levels, long hash) {}

    private RespWorlds() {}

    /** Runs a world of three nodes. */
    public static Report run(long seed) {
        return run(seed, 3);
    }

    private static Report run(long seed, int nodes) {
        Set<String> seen = new TreeSet<>();
        RespWorld world = new RespWorld(seed, seen);
        SimReport report = EngineChangeWorlds.ofServers(seed)
                .withOptions((Requests.hasHugeValue(seed) ? SHORT : OPTIONS).withNodes(nodes, nodes))
                .running(() -> world)
                .run(seed);
        Optional<String> failure = report.failure();
        int levels = 0;
        try {
            levels = failure.isEmpty() ? world.finish() : 0;
        } catch (Mismatch e) {
            failure = Optional.of("at the end: " + e.getMessage());
        }
        return new Report(
                failure.map(rule -> "seed " + seed + ": " + rule),
                report.stats(),
                seen,
                world.units.checkedCommands(),
                levels,
                report.hash());
    }

    /** Runs a world, and returns the rule that it breaks. */
    public static Optional<String> brokenRule(long seed) {
        return run(seed).failure();
    }

    /** The worlds of a single node. They are quicker, and suffice for mistakes in the program. */
    public static final class OfOneNode {
        private OfOneNode() {}

        public static Optional<String> brokenRule(long seed) {
            return run(seed, 1).failure();
        }
    }
}
