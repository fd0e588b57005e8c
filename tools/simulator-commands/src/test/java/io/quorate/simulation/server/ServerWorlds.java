package io.quorate.simulation.server;

import io.quorate.simulation.EngineChangeWorlds;
import io.quorate.testkit.sim.Fault;
import io.quorate.testkit.sim.SimOptions;
import io.quorate.testkit.sim.Simulation;
import java.time.Duration;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/** Worlds in which the server's own protocols meet wrong clocks, full disks and upgrades. */
public final class ServerWorlds {
    /** Without the faults that remove a node for good: the goals need every member. */
    private static final Set<Fault> FAULTS =
            EnumSet.complementOf(EnumSet.of(Fault.AMNESIA, Fault.DISGUISE, Fault.BIT_ROT, Fault.SLOW_DISK));

    private ServerWorlds() {}

    /**
     * The simulation of one world.
     *
     * @param seen collects the rare things that have happened
     */
    public static Simulation<?> simulation(long seed, Set<String> seen) {
        int size = seed % 5 == 0 ? 5 : 3;
        return EngineChangeWorlds.ofServers(seed)
                .withOptions(SimOptions.DEFAULT
                        .withNodes(size, size)
                        .withFaults(FAULTS)
                        .withTurmoil(Duration.ofSeconds(10))
                        .withOperationsPerSecond(10))
                .running(() -> new ServerWorld(seed, size, seen));
    }

    /** Runs a world, and returns the rule that it breaks. */
    public static Optional<String> brokenRule(long seed) {
        return simulation(seed, new HashSet<>()).run(seed).failure();
    }
}
