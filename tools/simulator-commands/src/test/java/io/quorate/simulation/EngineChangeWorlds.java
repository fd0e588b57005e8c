package io.quorate.simulation;

import io.quorate.api.Providers;
import io.quorate.testkit.sim.EngineChanges;
import io.quorate.testkit.sim.SimRequest;
import io.quorate.testkit.sim.SimulatedEngine;
import io.quorate.testkit.sim.Simulation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;

/** Worlds in which all engines that can be simulated take each other's place. */
public final class EngineChangeWorlds {

    private static final SimRequest REQUEST = new SimRequest(null, "majority", null);

    private EngineChangeWorlds() {}

    /** Runs a world, and returns the rule that it breaks. */
    public static Optional<String> brokenRule(long seed) {
        return of(seed, changes(seed)).run(seed).failure();
    }

    /**
     * The world of a seed on the switchable engine, as a server runs it. The engine is changed in the worlds of two
     * seeds in eight.
     */
    public static Simulation<?> ofServers(long seed) {
        EngineChanges changes = changes(seed);
        return of(seed, seed / 2 % 4 == 2 ? changes : changes.withoutRequests());
    }

    /** The world of a seed; each engine is the first one in some of them. */
    static Simulation<?> of(long seed, EngineChanges changes) {
        return first(seed).simulation(seed, REQUEST).changing(changes);
    }

    static EngineChanges changes(long seed) {
        EngineChanges changes = new EngineChanges(first(seed).name());
        for (SimulatedEngine engine : engines()) {
            changes.and(Providers.engines().named(engine.name()), engine.simulation(withoutPriorities(seed), REQUEST));
        }
        return changes;
    }

    /** The members change too, and a node that never leads must not be the only voter left. */
    private static long withoutPriorities(long seed) {
        return seed - Math.floorMod(seed, 4L) + Math.floorMod(seed, 2L);
    }

    static SimulatedEngine first(long seed) {
        List<SimulatedEngine> engines = engines();
        return engines.get((int) Math.floorMod(seed, (long) engines.size()));
    }

    private static List<SimulatedEngine> engines() {
        List<SimulatedEngine> engines = new ArrayList<>();
        ServiceLoader.load(SimulatedEngine.class, EngineChangeWorlds.class.getClassLoader())
                .forEach(engines::add);
        engines.removeIf(engine -> Providers.engines().find(engine.name()).isEmpty());
        engines.sort(Comparator.comparing(SimulatedEngine::name));
        return engines;
    }
}
