package io.quorate.testkit.sim;

import io.quorate.api.EngineProvider;
import java.util.Map;
import java.util.TreeMap;

/**
 * The engines that a simulation changes between; see {@link Simulation#changing}. One instance counts the events of all
 * the worlds that use it.
 */
public final class EngineChanges {

    /** An engine's simulation, and its real provider, which writes the first records of a new generation. */
    record Kind(EngineProvider provider, Simulation<?> simulation) {}

    private final TreeMap<String, Kind> kinds = new TreeMap<>();
    private final TreeMap<String, Integer> counts = new TreeMap<>();
    private final String first;
    private boolean isRequested = true;

    /** @param first the name of the engine that groups begin with */
    public EngineChanges(String first) {
        this.first = first;
    }

    /** Adds an engine, which runs the cores of {@code simulation}. */
    public EngineChanges and(EngineProvider provider, Simulation<?> simulation) {
        kinds.put(provider.name(), new Kind(provider, simulation));
        return this;
    }

    /** Lets nobody request a change, so that a group could change its engine, but keeps it. */
    public EngineChanges withoutRequests() {
        isRequested = false;
        return this;
    }

    /** How often each kind of event occurred, such as requested, completed and failed changes. */
    public Map<String, Integer> counts() {
        return counts;
    }

    boolean isRequested() {
        return isRequested;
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
