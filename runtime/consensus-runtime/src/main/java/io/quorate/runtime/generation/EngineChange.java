package io.quorate.runtime.generation;

import io.quorate.api.NodeId;
import io.quorate.api.internal.TypedText;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;

/**
 * A request to switch to another engine, or to the same engine with other settings.
 *
 * @param engine the name of the next engine's provider
 * @param settings the settings that must be equal on all nodes, such as quorums; each node takes the remaining settings
 *     from its own {@link Engines}
 * @param without members that are stopped or lost, so the change does not wait for them. If such a member returns, it
 *     joins automatically, provided that it has the engine
 * @param from the generation that the change is meant to end; the change is refused in any other generation. Empty to
 *     accept any generation
 */
public record EngineChange(String engine, Map<String, String> settings, Set<NodeId> without, OptionalInt from) {

    public EngineChange {
        engine = TypedText.word(engine);
        settings = Map.copyOf(settings);
        without = Set.copyOf(without);
    }

    /** A change to {@code engine}, with each node's own settings for that engine. */
    public static EngineChange to(String engine) {
        return new EngineChange(engine, Map.of(), Set.of(), OptionalInt.empty());
    }

    /** A copy of this change that applies the given settings on every node. */
    public EngineChange with(Map<String, String> others) {
        return new EngineChange(engine, others, without, from);
    }

    /** A copy of this change that does not wait for the given members. */
    public EngineChange without(Set<NodeId> gone) {
        return new EngineChange(engine, settings, gone, from);
    }

    /**
     * A copy of this change that is valid only while the group is in the given generation. That makes it safe to retry:
     * it cannot change the engine a second time.
     */
    public EngineChange from(int generation) {
        return new EngineChange(engine, settings, without, OptionalInt.of(generation));
    }

    /**
     * Why another change is refused while one to this engine is under way. Internal.
     *
     * @hidden
     */
    public String describeConflict() {
        return "another change came first, to '" + engine + "'";
    }
}
