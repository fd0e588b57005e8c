package io.quorate.backup.store;

import io.quorate.api.Providers;
import io.quorate.api.Setting;
import io.quorate.api.SettingProblem;
import io.quorate.api.Settings;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Opens the store at a location: a folder, or the URL of an {@link ObjectStoreProvider}. */
public final class ObjectStores {
    private static final String SCHEME_END = "://";

    private final Providers<ObjectStoreProvider> providers =
            Providers.ofType("object store", ObjectStoreProvider.class);

    public static boolean isUrl(String location) {
        return location.contains(SCHEME_END);
    }

    /** The settings of all providers, each with its provider's prefix. */
    public List<Setting> settings() {
        List<Setting> all = new ArrayList<>();
        for (ObjectStoreProvider provider : providers.all()) {
            provider.settings().forEach(own -> all.add(own.withKey(keyOf(provider, own.key()))));
        }
        return all;
    }

    private static String keyOf(ObjectStoreProvider provider, String key) {
        return provider.name() + "_" + key;
    }

    /** Why a URL cannot be used, as a clause; empty if it can. */
    public Optional<String> urlProblem(String url) {
        Optional<ObjectStoreProvider> provider = providerOf(url);
        if (provider.isPresent()) {
            return provider.get().locationProblem(url);
        }
        return Optional.of(
                url.startsWith("s3" + SCHEME_END)
                        ? "S3 needs the module io.quorate:backup-s3 on the class path"
                        : "it must look like s3://bucket/prefix");
    }

    /**
     * The contradictions in the settings of a URL's provider.
     *
     * @param values by the keys of {@link #settings}; others are ignored
     */
    public List<SettingProblem> problems(String url, Map<String, String> values) {
        ObjectStoreProvider provider = providerOf(url).orElseThrow();
        return provider.problems(settingsOf(provider, values)).stream()
                .map(own -> new SettingProblem(keyOf(provider, own.key()), own.problem()))
                .toList();
    }

    /**
     * Opens a store, without connecting to it.
     *
     * @param location a folder, or a URL without a {@link #urlProblem}
     * @param values as for {@link #problems}
     */
    public ObjectStore open(String location, Map<String, String> values) {
        if (!isUrl(location)) {
            return new FolderStore(Path.of(location));
        }
        ObjectStoreProvider provider = providerOf(location).orElseThrow();
        return provider.open(location, settingsOf(provider, values));
    }

    private Optional<ObjectStoreProvider> providerOf(String url) {
        return isUrl(url) ? providers.find(url.substring(0, url.indexOf(SCHEME_END))) : Optional.empty();
    }

    private static Settings settingsOf(ObjectStoreProvider provider, Map<String, String> values) {
        String prefix = keyOf(provider, "");
        Map<String, String> own = new HashMap<>();
        values.forEach((key, value) -> {
            if (key.startsWith(prefix)) {
                own.put(key.substring(prefix.length()), value);
            }
        });
        return Settings.of(provider, own);
    }
}
