package io.quorate.bench.setup;

import io.quorate.api.Provider;
import io.quorate.api.Providers;
import io.quorate.api.Setting;
import io.quorate.api.Settings;
import io.quorate.server.config.ConfigReader;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The settings of one part, under the name that they have in a config.
 *
 * @param name such as {@code consensus.raft}
 */
public record Section(String name, Provider provider) {

    /** The keys that select a part. A benchmark has options for these. */
    private static final Set<String> SELECTORS = Set.of("engine", "transport", "storage", "store");

    private record OfServer(String name, List<Setting> settings) implements Provider {
        @Override
        public String description() {
            return name;
        }
    }

    public static Section ofEngine(String engine) {
        return of("consensus", Providers.engines().named(engine));
    }

    public static Section ofTransport(String transport) {
        return of("transport", Providers.transports().named(transport));
    }

    public static Section ofStorage(String storage) {
        return of("storage", Providers.storages().named(storage));
    }

    public static Section of(String kind, Provider provider) {
        return new Section(kind + "." + provider.name(), provider);
    }

    /** A section of the server's own settings, such as the limits in {@code consensus}. */
    public static Section ofServer(String name) {
        List<Setting> settings = within(name, new ConfigReader().settings()).entrySet().stream()
                .filter(each -> !SELECTORS.contains(each.getKey()))
                .map(each -> each.getValue().withKey(each.getKey()))
                .toList();
        return new Section(name, new OfServer(name, settings));
    }

    /** The setting with this key, which may lack the section's name. */
    Optional<Setting> find(String key) {
        return provider.settings().stream()
                .filter(each -> key.equals(each.key()) || key.equals(name + "." + each.key()))
                .findFirst();
    }

    /** The values that belong to this section, by their keys within it. */
    public Map<String, String> valuesOf(Map<String, String> all) {
        return within(name, all);
    }

    /** The values that belong to this section, and defaults for the rest. */
    public Settings settingsOf(Map<String, String> all) {
        return Settings.of(provider, valuesOf(all));
    }

    private static <V> Map<String, V> within(String section, Map<String, V> all) {
        Map<String, V> own = new TreeMap<>();
        all.forEach((key, value) -> {
            if (key.startsWith(section + ".") && key.lastIndexOf('.') == section.length()) {
                own.put(key.substring(section.length() + 1), value);
            }
        });
        return own;
    }
}
