package io.quorate.config.reader;

import io.quorate.api.Provider;
import io.quorate.api.Providers;
import io.quorate.api.Settings;
import java.util.Map;
import java.util.function.Supplier;

/**
 * A pluggable part of a node, for which the config selects a provider by name.
 *
 * @param kind what messages call it
 * @param key the setting that selects its provider
 * @param prefix what precedes a provider's name in the keys of its settings
 */
public record Part(String kind, String key, String prefix, Supplier<Providers<? extends Provider>> source) {

    public static final Part ENGINE = new Part("engine", "consensus.engine", "consensus.", Providers::engines);
    public static final Part TRANSPORT =
            new Part("transport", "consensus.transport", "transport.", Providers::transports);
    public static final Part STORAGE = new Part("storage", "consensus.storage", "storage.", Providers::storages);

    /** The key of a setting of {@code provider} in a config. */
    public String key(Provider provider, String setting) {
        return prefix + provider.name() + "." + setting;
    }

    /** The settings of {@code provider} as text, by their keys without the config's prefix. */
    public Map<String, String> given(Provider provider, Map<String, String> values) {
        return Schema.below(key(provider, ""), provider, values);
    }

    /** The settings of {@code provider} from {@code values}, converted to their types. */
    public Settings settings(Provider provider, Map<String, String> values) {
        return Settings.of(provider, given(provider, values));
    }

    /** All providers of this part. */
    public Providers<? extends Provider> providers() {
        return source.get();
    }
}
