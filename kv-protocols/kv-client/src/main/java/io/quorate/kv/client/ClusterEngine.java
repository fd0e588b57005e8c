package io.quorate.kv.client;

import io.quorate.admin.v1.Engine;
import java.util.Map;

/**
 * The engine that serves a cluster.
 *
 * @param generation the number of engine changes so far
 * @param settings the engine settings that the change set for all nodes
 * @param start the log position after which this engine's entries begin
 */
public record ClusterEngine(String name, int generation, Map<String, String> settings, long start) {

    public ClusterEngine {
        settings = Map.copyOf(settings);
    }

    static ClusterEngine of(Engine engine) {
        return new ClusterEngine(engine.getName(), engine.getGeneration(), engine.getSettingsMap(), engine.getStart());
    }
}
