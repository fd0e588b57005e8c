package io.quorate.config.reader;

import io.quorate.api.Setting;
import io.quorate.api.SettingProblem;
import io.quorate.api.Settings;
import io.quorate.api.internal.TypedText;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The values of one config while they are checked, with the mistakes and warnings so far.
 *
 * <p>Invariant: each setting has a value that is valid by itself. In place of an invalid one, it has its default.
 */
public final class Reading {

    /** The origin of a value that nobody has given. */
    public static final String DEFAULT = "default";

    private final Schema schema;
    private final ConfigSources sources;
    private final List<ConfigError> mistakes;
    private final List<String> warnings;
    private final Map<String, String> values = new TreeMap<>();
    private final Set<String> faulty = new TreeSet<>();

    /** For each key that has inherited its value, the key at which the user corrects it. */
    private final Map<String, String> inherited = new HashMap<>();

    /** Checks each value by itself. */
    public Reading(ConfigSources sources) {
        this.schema = sources.schema;
        this.sources = sources;
        this.mistakes = new ArrayList<>(sources.mistakes);
        this.warnings = new ArrayList<>(sources.warnings);
        schema.settings().forEach((key, setting) -> values.put(key, setting.defaultValue()));
        sources.values().forEach(this::take);
    }

    private void take(String key, ConfigValue value) {
        Setting setting = schema.settings().get(key);
        if (setting == null) {
            mistakes.add(new ConfigError(
                    value.origin(), key, schema.unknown(key, schema.settings().keySet())));
            return;
        }
        if (sources.isUnexpanded(key, value.origin())) {
            faulty.add(key);
            return;
        }
        if (ConfigSources.isMisplacedToken(key, value.text())) {
            mistake(key, "must be the name of a file, not its content");
            return;
        }
        Optional<String> problem = setting.problem(value.text());
        Optional<String> shellPrefix =
                setting.type() == Setting.Type.PATH ? sources.shellPrefix(value.text()) : Optional.empty();
        if (problem.isPresent()) {
            String advice = key.equals(ReplicaKeys.CHANGE_STEP)
                    ? TransportChangeTable.LAST_STEP
                    : schema.advice(key, value.text(), setting.choices());
            mistake(key, problem.get() + ", not '" + value.text() + "'" + advice);
        } else if (shellPrefix.isPresent()) {
            mistake(
                    key,
                    "begins with '%s', which only a shell knows: write the full path, or a variable as in ${HOME}"
                            .formatted(shellPrefix.get()));
        } else if (setting.type() == Setting.Type.PATH && value.isInFile()) {
            takePath(key, value.text());
        } else {
            values.put(key, value.text());
        }
    }

    /** Gives a path that is not given this default, relative to the file. Does nothing without a file. */
    public void defaultPath(String key, String path) {
        if (sources.hasFile() && !isGiven(key)) {
            takePath(key, path);
        }
    }

    private void takePath(String key, String path) {
        try {
            values.put(key, sources.resolve(key, path));
        } catch (IllegalArgumentException e) {
            mistake(key, String.valueOf(e.getMessage()));
        }
    }

    /**
     * Lets a setting that is not given take the value of another, which then also gets its mistakes. So does an empty
     * one: that is what an unset variable leaves, and it must not turn off TLS or users.
     */
    public void inherit(String key, String from) {
        if (values.containsKey(key) && !isFilledIn(key)) {
            values.put(key, text(from));
            inherited.put(key, from);
            if (faulty.contains(from)) {
                faulty.add(key);
            }
        }
    }

    /** Replaces a value by a valid one that follows from others. */
    public void derive(String key, String value) {
        values.put(key, value);
    }

    public Schema schema() {
        return schema;
    }

    public ConfigSources sources() {
        return sources;
    }

    /** Every setting with its value. */
    public Map<String, String> values() {
        return Collections.unmodifiableMap(values);
    }

    public Settings typed() {
        return schema.typed(values);
    }

    public String text(String key) {
        return values.getOrDefault(key, "");
    }

    /** The elements of a list. */
    public List<String> list(String key) {
        return Stream.of(text(key).split("[,\\n]", -1))
                .map(TypedText::stripped)
                .filter(each -> !each.isEmpty())
                .toList();
    }

    public boolean isTrue(String key) {
        return text(key).equals("true");
    }

    public boolean isGiven(String key) {
        return sources.values().containsKey(key);
    }

    /** Whether a key is given, and not as an empty text. */
    public boolean isFilledIn(String key) {
        ConfigValue value = sources.values().get(key);
        return value != null && !TypedText.stripped(value.text()).isEmpty();
    }

    /** The given settings that begin with {@code prefix}. */
    public List<String> givenBelow(String prefix) {
        return sources.values().keySet().stream()
                .filter(key -> key.startsWith(prefix) && values.containsKey(key))
                .toList();
    }

    /** The first of {@code keys} that was given, or else the first. */
    public String firstGiven(String... keys) {
        return Arrays.stream(keys).filter(this::isGiven).findFirst().orElse(keys[0]);
    }

    public String origin(String key) {
        ConfigValue value = sources.values().get(key);
        return value == null ? DEFAULT : value.origin();
    }

    public boolean areValid(String... keys) {
        return Arrays.stream(keys).noneMatch(faulty::contains);
    }

    /** Whether no setting that begins with {@code prefix} has a mistake. */
    public boolean isValidBelow(String prefix) {
        return faulty.stream().noneMatch(key -> key.startsWith(prefix));
    }

    /** Notes a mistake in a setting. The problem is worded to follow its key. */
    public void mistake(String key, String problem) {
        String written = inherited.getOrDefault(key, key);
        faulty.add(key);
        mistakes.add(new ConfigError(origin(written), written, problem));
    }

    public void mistake(ConfigError mistake) {
        mistakes.add(mistake);
    }

    /** Notes the problems of a provider whose settings begin with {@code prefix}. */
    public void mistakes(String prefix, List<SettingProblem> problems) {
        problems.forEach(problem -> mistake(prefix + problem.key(), problem.problem()));
    }

    /** How many mistakes have been noted. */
    public int mistakeCount() {
        return mistakes.size();
    }

    /** All mistakes in reading order, without secrets. */
    public List<ConfigError> mistakes() {
        return sources.reported(mistakes);
    }

    public void warn(String warning) {
        warnings.add(warning);
    }

    /** All warnings, without secrets. */
    public List<String> warnings() {
        return sources.printable(warnings).stream().distinct().toList();
    }
}
