package io.quorate.simulation.etcd;

import io.quorate.simulation.EngineChangeWorlds;
import io.quorate.testkit.sim.Fault;
import io.quorate.testkit.sim.SimOptions;
import io.quorate.testkit.sim.Simulation;
import java.time.Duration;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/** Worlds with clients of etcd's API, of each engine in turn. */
public final class EtcdWorlds {

    /** All faults but the one that no protocol survives. */
    public static final Set<Fault> FAULTS =
            Collections.unmodifiableSet(EnumSet.complementOf(EnumSet.of(Fault.DISGUISE)));

    private EtcdWorlds() {}

    /**
     * The simulation of one world.
     *
     * @param seen collects the rare things that have happened
     */
    public static Simulation<?> simulation(long seed, Set<Fault> faults, Set<String> seen) {
        return on(EngineChangeWorlds.ofServers(seed), seed, faults, seen);
    }

    /** As {@link #simulation}, on the engines of another simulation. */
    public static Simulation<?> on(Simulation<?> engines, long seed, Set<Fault> faults, Set<String> seen) {
        return engines.withOptions(SimOptions.DEFAULT
                        .withNodes(3, 3)
                        .withFaults(faults)
                        .withTurmoil(Duration.ofSeconds(8))
                        .withOperationsPerSecond(2))
                .running(() -> new EtcdWorld(seed, seen));
    }

    /** Runs a world, and returns the rule that it breaks. */
    public static Optional<String> brokenRule(long seed) {
        return simulation(seed, FAULTS, new HashSet<>()).run(seed).failure();
    }
}
