package io.quorate.server.config;

import io.quorate.api.Provider;
import io.quorate.api.Providers;
import io.quorate.api.Setting;
import io.quorate.api.Settings;
import io.quorate.kv.KvStoreProvider;
import java.util.LinkedHashMap;
import java.util.Map;

/** The pluggable parts of a node. For each, the config selects a provider by name. */
public enum Part {
    ENGINE("consensus.engine", "consensus."),
    TRANSPORT("consensus.transport", "transport."),
    STORAGE("consensus.storage", "storage."),
    STORE("kv.store", "kv.");

    private final String key;
    private final String prefix;

    Part(String key, String prefix) {
        this.key = key;
        this.prefix = prefix;
    }

    /** The setting that selects this part's provider. */
    public String key() {
        return key;
    }

    /** The key of a setting of {@code provider} in a config. */
    String key(Provider provider, String setting) {
        return prefix + provider.name() + "." + setting;
    }

    /**
     * The settings of {@code provider} as text, by their keys without the config's prefix. They are taken from the
     * config's {@code values}, which must contain all of them.
     */
    Map<String, String> given(Provider provider, Map<String, String> values) {
        Map<String, String> given = new LinkedHashMap<>();
        for (Setting setting : provider.settings()) {
            given.put(setting.key(), values.getOrDefault(key(provider, setting.key()), ""));
        }
        return given;
    }

    /** The settings of {@code provider} from {@code values}, converted to their types. */
    Settings settings(Provider provider, Map<String, String> values) {
        return Settings.of(provider, given(provider, values));
    }

    /** All providers of this part. */
    public Providers<? extends Provider> providers() {
        return switch (this) {
            case ENGINE -> Providers.engines();
            case TRANSPORT -> Providers.transports();
            case STORAGE -> Providers.storages();
            case STORE -> KvStoreProvider.all();
        };
    }
}
