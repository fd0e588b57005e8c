package io.quorate.runtime.generation;

import io.quorate.api.NodeId;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;

/**
 * A request for another engine, or for the same one with other settings.
 *
 * @param engine the name of the next engine's provider
 * @param settings settings that are to be the same on every node, such as quorums; each node takes
 *     all others from its own {@link Engines}
 * @param without members that are stopped or gone, and need not be asked. If one of them comes
 *     back, it joins by itself, provided that it has the engine
 * @param from the generation that is to end; in any other the change is refused. Empty for any
 */
public record EngineChange(
        String engine, Map<String, String> settings, Set<NodeId> without, OptionalInt from) {

    public EngineChange {
        settings = Map.copyOf(settings);
        without = Set.copyOf(without);
    }

    /** A change to an engine with the settings that each node has for it. */
    public static EngineChange to(String engine) {
        return new EngineChange(engine, Map.of(), Set.of(), OptionalInt.empty());
    }

    /** The same change with these settings on every node. */
    public EngineChange with(Map<String, String> others) {
        return new EngineChange(engine, others, without, from);
    }

    /** The same change although these members are gone. */
    public EngineChange without(Set<NodeId> gone) {
        return new EngineChange(engine, settings, gone, from);
    }

    /** The same change, only from this generation: then it is safe to repeat. */
    public EngineChange from(int generation) {
        return new EngineChange(engine, settings, without, OptionalInt.of(generation));
    }
}
