package io.quorate.config.reader;

import io.quorate.api.Provider;
import io.quorate.api.Providers;
import io.quorate.api.Setting;
import io.quorate.api.Settings;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** The keys that one kind of config may have. A subclass declares them in its constructor. */
public abstract class Schema {

    private final Map<String, Setting> settings = new TreeMap<>();
    private final Map<String, Setting> members = new LinkedHashMap<>();

    /** They are kept, since {@link Part#providers} searches all jars. */
    private final Map<Part, Providers<? extends Provider>> providers = new LinkedHashMap<>();

    /** The message for a key, a member's key or a variable that is none of {@code known}. */
    protected abstract String unknown(String key, Collection<String> known);

    /** The message for a key that is unknown only because its module is not on the class path. */
    public Optional<String> missingModule(String key) {
        return Optional.empty();
    }

    /** What follows the message about a value that is none of {@code words}. */
    protected String advice(String key, String value, List<String> words) {
        return "";
    }

    /** Whether a setting of text holds several values: as an array in the file, or separated by commas. */
    protected boolean isList(String key) {
        return false;
    }

    protected final void add(List<Setting> more) {
        more.forEach(setting -> addOnce(settings, setting));
    }

    protected final void add(String prefix, List<Setting> more) {
        more.forEach(setting -> addOnce(settings, setting.withKey(prefix + setting.key())));
    }

    /** Adds the settings of all providers of a part. */
    protected final void add(Part part) {
        providers.put(part, part.providers());
        for (Provider provider : providers(part).all()) {
            add(part.key(provider, ""), provider.settings());
        }
    }

    /** Adds a sentence to the description of a setting. */
    protected final void amend(String key, String sentence) {
        settings.computeIfPresent(
                key,
                (_, old) -> new Setting(
                        key,
                        old.type(),
                        old.defaultValue(),
                        old.choices(),
                        old.min(),
                        old.max(),
                        old.description() + " " + sentence));
    }

    protected final void addMember(Setting setting) {
        addOnce(members, setting);
    }

    private static void addOnce(Map<String, Setting> all, Setting setting) {
        if (all.putIfAbsent(setting.key(), setting) != null) {
            throw new IllegalStateException(
                    "two settings are called " + setting.key() + ": a plug-in on the class path needs another name");
        }
    }

    /** All settings, by key. */
    public final Map<String, Setting> settings() {
        return Collections.unmodifiableMap(settings);
    }

    /** The settings of one member, by their key within that member's table in the config file. */
    public final Map<String, Setting> memberSettings() {
        return Collections.unmodifiableMap(members);
    }

    public final Set<Part> parts() {
        return Collections.unmodifiableSet(providers.keySet());
    }

    /** All providers of one of the {@link #parts}. */
    public final Providers<? extends Provider> providers(Part part) {
        return Objects.requireNonNull(providers.get(part));
    }

    /** The words that have a meaning for a setting of text. */
    public List<String> wordsOf(String key) {
        String selecting = key.equals(ReplicaKeys.CHANGE_TO) ? Part.TRANSPORT.key() : key;
        for (Part part : parts()) {
            if (part.key().equals(selecting)) {
                return providers(part).names();
            }
        }
        return List.of();
    }

    /** The environment variable that sets {@code key}. */
    public static String environmentName(String key) {
        return "QUORATE_" + key.replace('.', '_').replace('-', '_').toUpperCase(Locale.ROOT);
    }

    /** All settings of a provider, from the values of a config that has them after {@code prefix}. */
    public static Map<String, String> below(String prefix, Provider provider, Map<String, String> values) {
        Map<String, String> given = new LinkedHashMap<>();
        for (Setting setting : provider.settings()) {
            given.put(setting.key(), values.getOrDefault(prefix + setting.key(), setting.defaultValue()));
        }
        return given;
    }

    /** Gives typed access to {@code values}, which must be valid. */
    public final Settings typed(Map<String, String> values) {
        return Settings.of(new AllSettings("config", "all settings", List.copyOf(settings.values())), values);
    }

    private record AllSettings(String name, String description, List<Setting> settings) implements Provider {}
}
