package io.quorate.spring;

import io.quorate.api.Provider;
import io.quorate.api.Providers;
import io.quorate.api.Setting;
import io.quorate.api.SettingProblem;
import io.quorate.api.Settings;
import io.quorate.api.internal.TypedText;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The properties of one kind of part: engines, transports or storages.
 *
 * @param kind the name of the property that selects the provider, such as {@code engine}; the providers' settings are
 *     under its plural, such as {@code engines}
 * @param written the settings by provider, with keys in any of Spring's notations
 */
record PartProperties<P extends Provider>(
        String kind, Providers<P> providers, Map<String, Map<String, String>> written) {

    PartProperties {
        Map<String, Map<String, String>> byName = new LinkedHashMap<>();
        // As for keys, the first of several spellings has the highest precedence.
        written.forEach((name, settings) -> settings.forEach(
                byName.computeIfAbsent(TypedText.word(name), any -> new LinkedHashMap<>())::putIfAbsent));
        written = byName;
    }

    /**
     * Returns the provider called {@code name}. If that is null, returns the only provider on the class path, or else
     * the default, {@code usual}.
     */
    P select(@Nullable String name, String usual) {
        if (name == null && providers.all().size() == 1) {
            return providers.all().get(0);
        }
        return PropertyChecks.parsed(kind, () -> providers.named(name == null ? usual : name));
    }

    /** Checks the settings of all providers, which must be on the class path. */
    void checkAll() {
        written.keySet().forEach(this::settings);
    }

    /** As {@link #select}, but refuses settings of other providers, since they would have no effect. */
    P selectOnly(@Nullable String chosen, String usual) {
        P selected = select(chosen, usual);
        for (String name : written.keySet()) {
            if (!name.equals(selected.name())) {
                throw PropertyChecks.invalid(
                        kind + "s." + name,
                        "the "
                                + kind
                                + " is '"
                                + selected.name()
                                + "'; set quorate."
                                + kind
                                + ", or remove these settings");
            }
        }
        return selected;
    }

    /** The checked settings of a provider, under the provider's own keys. */
    Map<String, String> settings(String name) {
        return PropertyChecks.parsed(
                kind + "s." + name, () -> settings(providers.named(name), written.getOrDefault(name, Map.of())));
    }

    static Map<String, String> settings(Provider provider, Map<String, String> written) {
        Map<String, String> settings = new LinkedHashMap<>();
        // If a key occurs in several spellings, keep the first value: Spring lists the property
        // source with the highest precedence first.
        written.forEach((key, value) -> settings.putIfAbsent(ownKey(provider, key), value));
        SettingProblem.refuse(provider.problems(Settings.of(provider, settings)));
        return settings;
    }

    private static String ownKey(Provider provider, String key) {
        return provider.settings().stream()
                .map(Setting::key)
                .filter(own -> letters(own).equals(letters(key)))
                .findFirst()
                .orElse(key);
    }

    private static String letters(String key) {
        return key.replaceAll("[-_.]", "").toLowerCase(Locale.ROOT);
    }
}
