package io.quorate.config.reader;

import io.quorate.api.Setting;
import io.quorate.api.internal.TypedText;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tomlj.TomlArray;
import org.tomlj.TomlParseError;
import org.tomlj.TomlPosition;
import org.tomlj.TomlTable;

/**
 * The values of a config as they were given, by full key. A source that is read later wins: a file, then the
 * environment, then properties and {@code --set}.
 */
public class ConfigSources {

    /** The key under which a member's table has its own place. */
    public static final String TABLE = "";

    /** The origin of the values of {@code --set}. */
    static final String SET = "--set";

    private static final String FILE = "the file";
    private static final String ENVIRONMENT = "environment";
    private static final String PROPERTY_PREFIX = "quorate.";

    /** The form of the tokens of users. */
    private static final Pattern TOKEN = Pattern.compile("[\\w-]{1,64}\\.[\\w-]{43}");

    private static final Pattern SHELL_PREFIX = Pattern.compile("~(?=/)|(\\$[A-Za-z_]\\w*|%\\w+%)(?=[/\\\\]|$)");

    protected final Schema schema;
    protected final TypedValues typed;
    protected final List<Map<String, ConfigValue>> members = new ArrayList<>();
    protected final List<ConfigError> mistakes = new ArrayList<>();
    protected final List<String> warnings = new ArrayList<>();

    private final Map<String, ConfigValue> values = new TreeMap<>();
    private final Map<String, String> environment;

    /** Null until a file has been read. */
    private @Nullable Path source;

    /** Resolves the paths in the file; null without a file. */
    private @Nullable ConfigPaths paths;

    /** @param environment serves the references in values, whether or not {@link #readEnvironment} is called */
    // The callback is not called before a value is read.
    @SuppressWarnings("this-escape")
    public ConfigSources(Schema schema, Map<String, String> environment) {
        this.schema = schema;
        this.environment = environment;
        this.typed = new TypedValues(schema, environment, this::exists);
    }

    public final Map<String, ConfigValue> values() {
        return Collections.unmodifiableMap(values);
    }

    /** The tables of the members, each with its own place under {@link #TABLE}. */
    public final List<Map<String, ConfigValue>> members() {
        return Collections.unmodifiableList(members);
    }

    /** The file that has been read, if any. */
    public final Optional<Path> file() {
        return Optional.ofNullable(source);
    }

    /** Whether a file has been read. */
    public final boolean hasFile() {
        return paths != null;
    }

    /** Whether the file, if there is one, could be read and parsed, so that a key that is not here was not given. */
    public final boolean isComplete() {
        return mistakes.stream()
                .noneMatch(
                        mistake -> mistake.key().equals(FILE) || mistake.key().equals(ReplicaKeys.MEMBERS));
    }

    /** Takes the content of the file. */
    protected void read(Path file, SavedToml saved) {
        readTable(file, saved.parsed(), "");
    }

    /** The key that a given one stands for. */
    protected String key(String given) {
        return given;
    }

    /** The value that a given one stands for. */
    protected String value(String key, String given) {
        return given;
    }

    /**
     * Resolves a path in the file.
     *
     * @throws IllegalArgumentException with a message that is worded to follow the setting's name
     */
    protected String resolve(String key, String path) {
        // An empty path names no file. But there is always a folder for the data, which is then that of the config.
        return paths == null || (path.isEmpty() && !key.equals(ReplicaKeys.DATA_DIR))
                ? path
                : paths.resolve(path).toString();
    }

    /** The start of a path that a shell would expand, such as {@code ~}, unless a folder of that name exists. */
    Optional<String> shellPrefix(String path) {
        Matcher prefix = SHELL_PREFIX.matcher(path);
        return prefix.lookingAt() && !exists(prefix.group()) ? Optional.of(prefix.group()) : Optional.empty();
    }

    /** Whether a setting that takes the name of a file was given a token instead, which no message may repeat. */
    static boolean isMisplacedToken(String key, String value) {
        return (key.endsWith(".users") || key.endsWith("token_file"))
                && TOKEN.matcher(value.strip()).matches();
    }

    /** Whether a path exists, beside the file or in the working directory. */
    private boolean exists(String path) {
        try {
            return Files.exists(Path.of(path)) || (paths != null && Files.exists(paths.resolve(path)));
        } catch (InvalidPathException e) {
            return false;
        }
    }

    public final void readFile(Path file) {
        try {
            readToml(file);
        } catch (InvalidPathException e) {
            mistakes.add(new ConfigError(file.toString(), FILE, "names an invalid path: " + e.getMessage()));
        }
    }

    private void readToml(Path file) {
        SavedToml saved;
        try {
            saved = SavedToml.read(file);
            source = file;
            paths = ConfigPaths.of(file);
        } catch (IOException e) {
            mistakes.add(new ConfigError(file.toString(), FILE, "cannot be read: " + reason(e)));
            return;
        }
        for (TomlParseError error : saved.parsed().errors()) {
            mistakes.add(new ConfigError(at(file, error.position()), FILE, saved.explain(error)));
        }
        read(file, saved);
    }

    private static String reason(IOException e) {
        if (e instanceof AccessDeniedException) {
            return "permission denied";
        }
        return e instanceof NoSuchFileException ? "it does not exist" : String.valueOf(e.getMessage());
    }

    protected static String at(Path file, @Nullable TomlPosition position) {
        return position == null ? file.toString() : file + ":" + position.line() + ":" + position.column();
    }

    private void readTable(Path file, TomlTable table, String prefix) {
        for (String name : table.keySet()) {
            String key = prefix + name;
            Object value = table.get(List.of(name));
            String origin = at(file, table.inputPositionOf(List.of(name)));
            if (schema.isList(key)
                    && value instanceof TomlArray list
                    && list.toList().stream().allMatch(String.class::isInstance)) {
                putTyped(
                        key,
                        list.toList().stream().map(String::valueOf).collect(Collectors.joining(",")),
                        origin,
                        true);
            } else if (key.equals(ReplicaKeys.MEMBERS) && value instanceof TomlArray tables) {
                readMembers(file, tables);
            } else if (key.equals(ReplicaKeys.MEMBERS) && !(schema.isList(key) && value instanceof String)) {
                mistakes.add(new ConfigError(origin, key, "must be a list of tables, each under [[" + key + "]]"));
            } else if (value instanceof TomlTable nested) {
                readTable(file, nested, key + ".");
            } else if (value instanceof TomlArray && schema.settings().containsKey(key(key))) {
                String problem =
                        schema.isList(key) ? "must list texts in quotes" : "is a list where one value is expected";
                mistakes.add(new ConfigError(origin, key, problem));
            } else {
                putTyped(key, String.valueOf(value), origin, true);
            }
        }
    }

    private void readMembers(Path file, TomlArray array) {
        for (int i = 0; i < array.size(); i++) {
            String origin = at(file, array.inputPositionOf(i));
            if (!(array.get(i) instanceof TomlTable table)) {
                mistakes.add(new ConfigError(origin, ReplicaKeys.MEMBERS, "must be a list of tables"));
                continue;
            }
            Map<String, ConfigValue> member = new LinkedHashMap<>();
            member.put(TABLE, new ConfigValue("", origin, true));
            for (String name : table.keySet()) {
                String place = at(file, table.inputPositionOf(List.of(name)));
                String written = String.valueOf(table.get(List.of(name)));
                String text = typed.expanded(ReplicaKeys.MEMBERS + "." + name, written, place);
                Setting setting = schema.memberSettings().get(name);
                member.put(name, new ConfigValue(setting == null ? text : setting.canonical(text), place, true));
            }
            members.add(member);
        }
    }

    public final void readEnvironment() {
        Map<String, String> keys = new TreeMap<>();
        schema.settings().keySet().forEach(key -> keys.put(Schema.environmentName(key), key));
        new TreeMap<>(environment).forEach((name, value) -> {
            String key = keys.get(name);
            if (key != null) {
                readVariable(name, key, value);
            } else if (OtherVariables.isMistake(name, value)) {
                mistakes.add(new ConfigError(ENVIRONMENT, name, schema.unknown(name, keys.keySet())));
            }
        });
    }

    /**
     * Reads one environment variable. An empty value is probably an accident, so it is reported as a mistake if it
     * would clear a setting.
     */
    private void readVariable(String name, String key, String value) {
        String origin = "environment " + name;
        String other = Optional.ofNullable(values.get(key))
                .map(ConfigValue::text)
                .or(() -> Optional.ofNullable(schema.settings().get(key)).map(Setting::defaultValue))
                .orElse("");
        if (TypedText.stripped(value).isEmpty() && !other.isEmpty()) {
            mistakes.add(new ConfigError(
                    origin,
                    key,
                    "is empty, and would replace "
                            + (isMisplacedToken(key, other) || TypedText.isSecret(key)
                                    ? "the value in the file"
                                    : "'" + other + "'")
                            + ": give the variable a value, or unset it"));
        } else {
            putTyped(key, value, origin, false);
        }
    }

    /** Reads the system properties that begin with {@code quorate.}. */
    public final void readProperties(Properties properties) {
        Set<String> known = schema.settings().keySet();
        for (String name : new TreeSet<>(properties.stringPropertyNames())) {
            if (!name.startsWith(PROPERTY_PREFIX)) {
                continue;
            }
            String key = name.substring(PROPERTY_PREFIX.length());
            if (known.contains(key) || OtherVariables.isMistakenProperty(key, known)) {
                readValue(key, properties.getProperty(name, ""), "system property " + name);
            }
        }
    }

    /** Reads the arguments of {@code --set}. */
    public final void readSets(List<String> sets) {
        readSets(sets, _ -> SET);
    }

    /**
     * Reads overrides, each as {@code key=value}.
     *
     * @param origin returns the origin of a key's value
     */
    public final void readSets(List<String> sets, UnaryOperator<String> origin) {
        for (String set : sets) {
            int equals = set.indexOf('=');
            if (equals < 1) {
                mistakes.add(new ConfigError(origin.apply(set), "'" + set + "'", "is not key=value"));
            } else {
                String key = TypedText.stripped(set.substring(0, equals));
                readValue(key, set.substring(equals + 1), origin.apply(key));
            }
        }
    }

    private void readValue(String key, String written, String origin) {
        putTyped(key, written.strip(), origin, false);
    }

    private void putTyped(String given, String written, String origin, boolean isInFile) {
        String key = key(given);
        put(key, new ConfigValue(typed.expanded(key, written, origin), origin, isInFile));
    }

    /** Takes a value as it is, without expanding references. */
    public final void put(String given, ConfigValue value) {
        String key = key(given);
        String text = value(key, typed.canonical(key, value.text(), value.origin()));
        ConfigValue before = values.put(key, new ConfigValue(text, value.origin(), value.isInFile()));
        if (before != null && !before.origin().equals(value.origin())) {
            typed.forget(key, before.origin());
        }
        if (before != null
                && before.isInFile()
                && value.isInFile()
                && !before.text().equals(text)) {
            warnings.add(overridden(key, before.origin(), value.origin()));
        }
    }

    /** The warning for a setting that has different values at two places in a file. */
    public static String overridden(String setting, String ignored, String counts) {
        return "%s has no effect, since %s sets %s too".formatted(ignored, counts, setting);
    }

    /** Whether a reference in the value at this place could not be expanded. */
    public final boolean isUnexpanded(String key, String origin) {
        return typed.mistakes.stream()
                .anyMatch(mistake ->
                        mistake.origin().equals(origin) && (mistake.key().equals(key) || !origin.equals(SET)));
    }

    /**
     * All mistakes in reading order, without secrets. Of a value that could not be expanded, nothing else is reported;
     * and a variable that a value names is no misspelled setting.
     */
    List<ConfigError> reported(List<ConfigError> found) {
        Stream<ConfigError> others = found.stream()
                .filter(mistake -> !isUnexpanded(mistake.key(), mistake.origin()))
                .filter(mistake -> !(mistake.origin().equals(ENVIRONMENT) && typed.variables.contains(mistake.key())))
                .map(mistake ->
                        new ConfigError(mistake.origin(), mistake.key(), typed.withoutSecrets(mistake.problem())));
        return Stream.concat(typed.mistakes.stream(), others)
                .distinct()
                .sorted(ConfigError.IN_READING_ORDER)
                .toList();
    }

    /** All warnings, without secrets. */
    List<String> printable(List<String> found) {
        return Stream.concat(typed.warnings.stream(), found.stream())
                .map(typed::withoutSecrets)
                .toList();
    }

    public final References references() {
        Map<String, String> written = new TreeMap<>();
        values.forEach((key, value) -> written(key, value, "").ifPresent(text -> written.put(key, text)));
        for (int i = 0; i < members.size(); i++) {
            String table = members.get(i)
                    .getOrDefault(TABLE, new ConfigValue("", "", true))
                    .origin();
            for (Map.Entry<String, ConfigValue> entry : members.get(i).entrySet()) {
                String key = References.ofMember(i, entry.getKey());
                String host = entry.getKey().endsWith("address") ? table : "";
                written(key, entry.getValue(), host).ifPresent(text -> written.put(key, text));
            }
        }
        return new References(written, typed.variables);
    }

    /**
     * A value as it was written; empty if it has no reference.
     *
     * @param host the origin of the host, where a dialect writes it apart from the port
     */
    protected Optional<String> written(String key, ConfigValue value, String host) {
        return typed.written(key, value);
    }
}
