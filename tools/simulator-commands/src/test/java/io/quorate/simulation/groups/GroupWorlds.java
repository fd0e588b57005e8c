package io.quorate.simulation.groups;

import io.quorate.testkit.sim.SimOptions;
import io.quorate.testkit.sim.SimReport;
import io.quorate.testkit.sim.SimRequest;
import io.quorate.testkit.sim.SimServer;
import io.quorate.testkit.sim.SimulatedEngine;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;

/** Worlds of three to five nodes with several groups each, on shared logs and networks, under all usual faults. */
public final class GroupWorlds {
    private static final SimOptions OPTIONS =
            SimOptions.DEFAULT.withNodes(3, 5).withOperationsPerSecond(1).withTurmoil(Duration.ofSeconds(8));

    /** The outcome of one world, and how often each thing has happened in it. */
    public record Run(SimReport report, Map<String, Integer> counts) {}

    private GroupWorlds() {}

    /** Runs a world, and returns the rule that it breaks. */
    public static Optional<String> brokenRule(long seed) {
        return run(seed, 0).report.failure();
    }

    /** Runs a world, and keeps the last lines of its trace. */
    public static Run run(long seed, int traceLines) {
        GroupWorld world = new GroupWorld(seed);
        return new Run(trace(world, OPTIONS, seed, traceLines), world.counts());
    }

    static SimReport trace(SimServer world, SimOptions options, long seed, int traceLines) {
        SimulatedEngine carrier = ServiceLoader.load(SimulatedEngine.class, GroupWorlds.class.getClassLoader()).stream()
                .map(ServiceLoader.Provider::get)
                .filter(engine -> engine.name().equals("raft"))
                .findFirst()
                .orElseThrow();
        return carrier.simulation(0, SimRequest.ANY)
                .withoutRepair()
                .withOptions(options)
                .running(() -> world)
                .trace(seed, traceLines);
    }
}
