package io.quorate.simulation;

import io.quorate.api.EngineProvider;
import io.quorate.api.Provider;
import io.quorate.testkit.people.Act;
import io.quorate.testkit.people.PeopleSimulation;
import io.quorate.testkit.sim.SimulatedEngine;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;

/** Worlds with a careless operator: even seeds run Raft, and odd ones Multi-Paxos. */
public final class PeopleWorlds {

    private PeopleWorlds() {}

    /**
     * Runs a world, and returns the rule that it breaks.
     *
     * @param acts names of acts, since the caller's class loader has other constants
     */
    public static Optional<String> brokenRule(long seed, List<String> acts) {
        return run(seed, acts.stream().map(Act::valueOf).toList()).report().failure();
    }

    /** As {@link #brokenRule(long, List)}, for {@link #replacing}. */
    public static Optional<String> brokenRule(long seed) {
        return replacing(seed).report().failure();
    }

    static PeopleSimulation.Run run(long seed, List<Act> acts) {
        return run(seed, List.of(engine(seed)), acts);
    }

    /** A world whose operator replaces nodes. In every other one, the engine is changed too. */
    static PeopleSimulation.Run replacing(long seed) {
        return run(
                seed,
                seed % 4 < 2 ? List.of(engine(seed)) : List.of(engine(seed), engine(seed + 1)),
                List.of(Act.REPLACE));
    }

    private static PeopleSimulation.Run run(long seed, List<PeopleSimulation.Engine> engines, List<Act> acts) {
        return new PeopleSimulation(engines, PeopleSimulation.TURMOIL, acts).run(seed, 0);
    }

    private static PeopleSimulation.Engine engine(long seed) {
        return new PeopleSimulation.Engine(load(EngineProvider.class, seed), load(SimulatedEngine.class, seed));
    }

    static String engineOf(long seed) {
        return seed % 2 == 0 ? "raft" : "paxos";
    }

    /** Loaded like this class, so that it uses the classes with a planted mistake too. */
    private static <P extends Provider> P load(Class<P> kind, long seed) {
        return ServiceLoader.load(kind, PeopleWorlds.class.getClassLoader()).stream()
                .map(ServiceLoader.Provider::get)
                .filter(provider -> provider.name().equals(engineOf(seed)))
                .findFirst()
                .orElseThrow();
    }
}
