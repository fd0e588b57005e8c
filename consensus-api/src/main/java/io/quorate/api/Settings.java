package io.quorate.api;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The settings of one provider, complete and checked.
 *
 * <p>Invariant: each {@link Setting} of the provider has a valid value, and there are no other values.
 */
public final class Settings {

    private final Map<String, Setting> known;
    private final Map<String, String> values;

    /** The values that have been parsed. Thousands of groups may read the same settings. */
    private final Map<String, Long> scalars = new ConcurrentHashMap<>();

    private Settings(Map<String, Setting> known, Map<String, String> values) {
        this.known = known;
        this.values = values;
    }

    /** All settings of {@code provider} at their defaults. */
    public static Settings defaults(Provider provider) {
        return of(provider, Map.of());
    }

    /**
     * The given values, and defaults for the rest.
     *
     * @throws ConsensusException with {@link ConsensusError.Invalid} at the first unknown key or bad value
     */
    public static Settings of(Provider provider, Map<String, String> given) {
        Map<String, Setting> known = new LinkedHashMap<>();
        Map<String, String> values = new LinkedHashMap<>();
        for (Setting setting : provider.settings()) {
            known.put(setting.key(), setting);
            values.put(setting.key(), setting.defaultValue());
        }
        given.forEach((key, value) -> {
            Setting setting = known.get(key);
            if (setting == null) {
                throw invalid("'"
                        + provider.name()
                        + "' has no setting '"
                        + key
                        + "'; it has "
                        + (known.isEmpty() ? "none" : known.keySet()));
            }
            setting.problem(value).ifPresent(problem -> {
                throw invalid(
                        "setting '" + key + "' of '" + provider.name() + "' " + problem + ", not '" + value + "'");
            });
            values.put(key, setting.canonical(value));
        });
        return new Settings(known, values);
    }

    /** The keys, in the provider's order. */
    public List<String> keys() {
        return List.copyOf(values.keySet());
    }

    /** The value, or the default. A choice is spelled as its setting declares it. */
    public String text(String key) {
        return Objects.requireNonNull(values.get(setting(key).key()));
    }

    public boolean bool(String key) {
        return Boolean.parseBoolean(text(key));
    }

    public long number(String key) {
        return scalar(key);
    }

    public double fraction(String key) {
        return Double.parseDouble(text(key));
    }

    public Duration duration(String key) {
        return Duration.ofMillis(scalar(key));
    }

    /** The value of a size setting, in bytes. */
    public long size(String key) {
        return scalar(key);
    }

    private long scalar(String key) {
        return scalars.computeIfAbsent(
                key, absent -> setting(key).scalar(text(key)).orElseThrow());
    }

    private Setting setting(String key) {
        Setting setting = known.get(key);
        if (setting == null) {
            throw new IllegalArgumentException("no setting '" + key + "' was declared");
        }
        return setting;
    }

    private static ConsensusException invalid(String message) {
        return new ConsensusError.Invalid(message).asException();
    }

    @Override
    public String toString() {
        return values.toString();
    }
}
