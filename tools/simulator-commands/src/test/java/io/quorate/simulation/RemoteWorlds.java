package io.quorate.simulation;

import io.quorate.simulation.remote.RemoteWorld;
import io.quorate.testkit.sim.SimRandom;
import io.quorate.testkit.sim.SimReport;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Worlds with remote clients, on all engines, and with changes between them. */
public final class RemoteWorlds {

    private RemoteWorlds() {}

    /** Runs a world, and returns the rule that it breaks. */
    public static Optional<String> brokenRule(long seed) {
        return brokenRule(seed, new TreeSet<>());
    }

    static Optional<String> brokenRule(long seed, Set<String> seen) {
        RemoteWorld world = new RemoteWorld(seed, seen);
        return run(seed, world).failure().or(world::violation);
    }

    static SimReport run(long seed, RemoteWorld world) {
        return SubmitWorlds.simulation(seed, new SimRandom(seed).split("kind"))
                .running(() -> world)
                .run(seed);
    }
}
