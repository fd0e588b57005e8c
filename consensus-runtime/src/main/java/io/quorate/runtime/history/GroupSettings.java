package io.quorate.runtime.history;

import io.quorate.api.EngineProvider;
import io.quorate.api.Settings;
import java.util.stream.Collectors;

/**
 * The values of an engine's {@linkplain EngineProvider#groupSettings group settings}, such as its
 * quorums. Until the first change of the members, an engine takes them from its caller at each
 * start. Internal.
 */
public record GroupSettings(String text) {

    /** The settings of an engine that has none, or of a node that runs no engine. */
    public static final GroupSettings NONE = new GroupSettings("");

    public static GroupSettings of(EngineProvider engine, Settings settings) {
        return new GroupSettings(
                engine.groupSettings().stream()
                        .sorted()
                        .map(key -> key + " = " + settings.text(key).replaceAll("\\s", ""))
                        .collect(Collectors.joining(", ")));
    }

    boolean contradict(GroupSettings other) {
        return !equals(NONE) && !other.equals(NONE) && !equals(other);
    }

    @Override
    public String toString() {
        return "'" + text + "'";
    }
}
