package io.quorate.testkit.sim;

import io.quorate.api.EngineProvider;
import java.util.Map;
import java.util.TreeMap;

/**
 * Engines that take each other's place in simulated worlds, and the operator who changes them. One
 * instance counts what happened in all its worlds.
 */
public final class EngineChanges {

    /** An engine that can be simulated, with the provider that knows how its groups begin. */
    record Kind(EngineProvider provider, Simulation<?> simulation) {}

    private final TreeMap<String, Kind> kinds = new TreeMap<>();
    private final TreeMap<String, Integer> counts = new TreeMap<>();
    private final String first;

    /**
     * @param first the name of the engine that groups begin with
     */
    public EngineChanges(String first) {
        this.first = first;
    }

    /** Adds an engine with the cores of a simulation. */
    public EngineChanges and(EngineProvider provider, Simulation<?> simulation) {
        kinds.put(provider.name(), new Kind(provider, simulation));
        return this;
    }

    /** How often each thing happened: generations begun, nodes that joined later, and so on. */
    public Map<String, Integer> counts() {
        return counts;
    }

    String first() {
        return first;
    }

    /** The engines by name, in the order of their names. */
    Map<String, Kind> kinds() {
        return kinds;
    }

    void count(String what) {
        counts.merge(what, 1, Integer::sum);
    }
}
