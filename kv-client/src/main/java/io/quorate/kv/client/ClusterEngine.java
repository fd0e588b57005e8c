package io.quorate.kv.client;

import io.quorate.admin.v1.Engine;
import java.util.Map;

/**
 * The engine that serves a cluster.
 *
 * @param generation the number of changes of engine so far
 * @param settings the settings that the change fixed for all nodes
 * @param start its first decision comes after this position
 */
public record ClusterEngine(String name, int generation, Map<String, String> settings, long start) {

    public ClusterEngine {
        settings = Map.copyOf(settings);
    }

    static ClusterEngine of(Engine engine) {
        return new ClusterEngine(
                engine.getName(),
                engine.getGeneration(),
                engine.getSettingsMap(),
                engine.getStart());
    }
}
