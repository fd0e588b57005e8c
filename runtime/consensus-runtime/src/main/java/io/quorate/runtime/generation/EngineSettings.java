package io.quorate.runtime.generation;

import io.quorate.api.EngineProvider;
import io.quorate.api.Setting;
import io.quorate.api.Settings;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Resolves the settings with which this node runs an engine. */
final class EngineSettings {

    /**
     * The key of the election priority setting. It is never shared between nodes: a node with priority 0 does not lead,
     * so copying that value to all nodes would leave the group without a leader forever.
     */
    static final String PRIORITY = "priority";

    /** Settings that mean the same in every engine that has them, so they survive an engine change. */
    private static final Set<String> CARRIED_OVER = Set.of(PRIORITY, "lease_reads", "clock_error_percent_max");

    private EngineSettings() {}

    /**
     * The settings for an engine in a generation after the first. In order of precedence: the value given with the
     * change; this node's own value for this engine; a value carried over from another engine; the default.
     *
     * @param first the engine of the first generation
     * @param ofFirst the settings of the first generation
     * @throws io.quorate.api.ConsensusException if a setting is unknown or a value is invalid
     */
    static Settings of(
            EngineProvider engine,
            Map<String, String> shared,
            Engines engines,
            EngineProvider first,
            Settings ofFirst) {
        Map<String, String> values = new HashMap<>();
        Map<String, String> firstValues = withoutDefaults(first, ofFirst);
        carryOver(firstValues, engine, values);
        engines.names().forEach(other -> carryOver(engines.settings(other), engine, values));
        if (engine.name().equals(first.name())) {
            values.putAll(firstValues);
        }
        values.putAll(engines.settings(engine.name()));
        values.putAll(shared);
        return Settings.of(engine, values);
    }

    static Map<String, String> withoutDefaults(EngineProvider engine, Settings settings) {
        return engine.settings().stream()
                .filter(setting -> !settings.text(setting.key()).equals(setting.defaultValue()))
                .collect(Collectors.toMap(Setting::key, setting -> settings.text(setting.key())));
    }

    private static void carryOver(Map<String, String> from, EngineProvider engine, Map<String, String> to) {
        for (Setting setting : engine.settings()) {
            String value = from.get(setting.key());
            if (value != null && CARRIED_OVER.contains(setting.key())) {
                to.putIfAbsent(setting.key(), value);
            }
        }
    }
}
