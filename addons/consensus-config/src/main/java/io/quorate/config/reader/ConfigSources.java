package io.quorate.server.config;

import io.quorate.api.Setting;
import io.quorate.api.internal.TypedText;
import io.quorate.server.dialect.Form;
import io.quorate.server.dialect.Given;
import io.quorate.server.dialect.Numbers;
import io.quorate.server.dialect.Translation;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tomlj.TomlArray;
import org.tomlj.TomlParseError;
import org.tomlj.TomlParseResult;
import org.tomlj.TomlPosition;
import org.tomlj.TomlTable;

/** The values of a config, by full key: from a file, then the environment, then --set. */
final class ConfigSources {

    /** The error for an unsupported key in another program's config, if that key may restrict access. */
    private static final String MAY_PROTECT = "is not supported, and may be a setting of security; set server.tls_*,"
            + " transport.grpc.tls_* and server.users instead";

    /** The origin of the values of {@code --set}. */
    static final String SET = "--set";

    private static final String ENVIRONMENT = "environment";

    final Map<String, ConfigValue> values = new TreeMap<>();
    final List<Map<String, ConfigValue>> members = new ArrayList<>();
    final ConfigAliases aliases;
    final List<Mistake> mistakes = new ArrayList<>();
    final List<String> warnings = new ArrayList<>();

    /** Resolves the paths in the file; null without a file. */
    @Nullable
    ConfigPaths paths;

    /** How the config file's member numbers map to node IDs. */
    Numbers numbers = Numbers.OWN;

    /** The name of the file that was read; null without a file. */
    @Nullable
    String fileName;

    private final ConfigSchema schema;
    private final String protocol;
    private final Map<String, String> environment;
    private final TypedValues typed;
    private boolean isDialect;

    /**
     * @param protocol the protocol to serve at the client addresses, if the file is in another program's config dialect
     */
    ConfigSources(ConfigSchema schema, String protocol, Map<String, String> environment) {
        this.environment = environment;
        this.typed = new TypedValues(schema, environment, this::exists);
        this.schema = schema;
        this.protocol = protocol;
        this.aliases = new ConfigAliases(
                schema.settings().keySet(), schema.providers(Part.TRANSPORT).names());
    }

    /** Whether a path exists, beside the file or in the working directory. */
    private boolean exists(String path) {
        try {
            return Files.exists(Path.of(path)) || (paths != null && Files.exists(paths.resolve(path)));
        } catch (InvalidPathException e) {
            return false;
        }
    }

    void readFile(Path file) {
        fileName = String.valueOf(file.getFileName());
        try {
            readToml(file);
        } catch (InvalidPathException e) {
            mistakes.add(new Mistake(file.toString(), "the file", "names an invalid path: " + e.getMessage()));
        }
    }

    private void readToml(Path file) {
        SavedToml saved;
        try {
            saved = SavedToml.read(file);
            paths = new ConfigPaths(file, saved.text(), Path.of("").toAbsolutePath());
        } catch (IOException e) {
            mistakes.add(new Mistake(file.toString(), "the file", "cannot be read: " + reason(e)));
            return;
        }
        TomlParseResult toml = saved.parsed();
        for (TomlParseError error : toml.errors()) {
            mistakes.add(new Mistake(at(file, error.position()), "the file", saved.explain(error)));
        }
        Form.translate(toml, position -> at(file, position), this::ofDialect, protocol)
                .ifPresentOrElse(this::read, () -> readTable(file, toml, ""));
    }

    private Given ofDialect(String key, Given given) {
        return new Given(typed.ofDialect(key, given.text(), given.origin()), given.origin());
    }

    /** Takes the settings that were translated from another program's dialect. */
    private void read(Translation translation) {
        isDialect = true;
        numbers = translation.numbers();
        translation.values().forEach((key, given) -> put(key, inFile(given)));
        for (Map<String, Given> member : translation.members()) {
            Map<String, ConfigValue> table = new LinkedHashMap<>();
            member.values().stream()
                    .findFirst()
                    .ifPresent(first -> table.put("", new ConfigValue("", first.origin(), true)));
            member.forEach((key, given) -> table.put(key, inFile(given)));
            members.add(table);
        }
        translation.problems().forEach(p -> mistakes.add(new Mistake(p.origin(), p.key(), p.problem())));
        warnings.addAll(translation.remarks());
        List<String> meaningless = new ArrayList<>();
        new TreeMap<>(translation.rest()).forEach((key, given) -> {
            if (schema.settings().containsKey(aliases.key(key))) {
                put(key, inFile(given));
            } else if (SecurityChecks.isProtection(key, given.text())) {
                mistakes.add(new Mistake(given.origin(), key, MAY_PROTECT));
            } else {
                meaningless.add(key);
                typed.forget(key, given.origin());
            }
        });
        if (!meaningless.isEmpty()) {
            warnings.add("has no meaning here: " + String.join(", ", meaningless));
        }
    }

    private static ConfigValue inFile(Given given) {
        return new ConfigValue(given.text().strip(), given.origin(), true);
    }

    private static String reason(IOException e) {
        if (e instanceof AccessDeniedException) {
            return "permission denied";
        }
        return e instanceof NoSuchFileException ? "it does not exist" : String.valueOf(e.getMessage());
    }

    private static String at(Path file, @Nullable TomlPosition position) {
        return position == null ? file.toString() : file + ":" + position.line() + ":" + position.column();
    }

    private void readTable(Path file, TomlTable table, String prefix) {
        for (String name : table.keySet()) {
            String key = prefix + name;
            Object value = table.get(List.of(name));
            String origin = at(file, table.inputPositionOf(List.of(name)));
            if (key.equals(ConfigSchema.MEMBERS) && value instanceof TomlArray tables) {
                readMembers(file, tables);
            } else if (key.equals(ConfigSchema.MEMBERS)) {
                mistakes.add(new Mistake(origin, key, "must be a list of tables, each under [[" + key + "]]"));
            } else if (value instanceof TomlTable nested) {
                readTable(file, nested, key + ".");
            } else if (value instanceof TomlArray) {
                mistakes.add(new Mistake(origin, key, "is a list where one value is expected"));
            } else {
                putTyped(key, String.valueOf(value), origin, true);
            }
        }
    }

    private void readMembers(Path file, TomlArray array) {
        for (int i = 0; i < array.size(); i++) {
            String origin = at(file, array.inputPositionOf(i));
            if (!(array.get(i) instanceof TomlTable table)) {
                mistakes.add(new Mistake(origin, ConfigSchema.MEMBERS, "must be a list of tables"));
                continue;
            }
            Map<String, ConfigValue> member = new LinkedHashMap<>();
            member.put("", new ConfigValue("", origin, true));
            for (String name : table.keySet()) {
                String place = at(file, table.inputPositionOf(List.of(name)));
                String written = String.valueOf(table.get(List.of(name)));
                String text = typed.expanded(ConfigSchema.MEMBERS + "." + name, written, place);
                Setting setting = schema.memberSettings().get(name);
                member.put(name, new ConfigValue(setting == null ? text : setting.canonical(text), place, true));
            }
            members.add(member);
        }
    }

    void readEnvironment() {
        String named = environment.getOrDefault(OtherVariables.CONFIG, "");
        if (!named.isEmpty() && (fileName == null || !named.endsWith(fileName))) {
            warnings.add(OtherVariables.CONFIG + " has no effect: name the file with --config or CONFIG_PATH");
        }
        Map<String, String> keys = new TreeMap<>();
        schema.settings().keySet().forEach(key -> keys.put(ConfigSchema.environmentName(key), key));
        new TreeMap<>(environment).forEach((name, value) -> {
            String key = keys.get(name);
            if (key != null) {
                readVariable(name, key, value);
            } else if (OtherVariables.isMistake(name, value, keys.keySet())) {
                mistakes.add(new Mistake(ENVIRONMENT, name, ConfigSchema.unknown(name, keys.keySet())));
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
            mistakes.add(new Mistake(
                    origin,
                    key,
                    "is empty, and would replace "
                            + (SecurityChecks.isMisplacedToken(key, other) || TypedText.isSecret(key)
                                    ? "the value in the file"
                                    : "'" + other + "'")
                            + ": give the variable a value, or unset it"));
        } else {
            putTyped(key, value, origin, false);
        }
    }

    void readSets(List<String> sets) {
        for (String set : sets) {
            int equals = set.indexOf('=');
            if (equals < 1) {
                mistakes.add(new Mistake(SET, "'" + set + "'", "is not key=value"));
            } else {
                putTyped(
                        TypedText.stripped(set.substring(0, equals)),
                        set.substring(equals + 1).strip(),
                        SET,
                        false);
            }
        }
    }

    private void putTyped(String given, String written, String origin, boolean isInFile) {
        String key = aliases.key(given);
        put(key, new ConfigValue(typed.expanded(key, written, origin), origin, isInFile));
    }

    private void put(String given, ConfigValue value) {
        String key = aliases.key(given);
        String text = aliases.value(key, typed.canonical(key, value.text(), value.origin()));
        ConfigValue before = values.put(key, new ConfigValue(text, value.origin(), value.isInFile()));
        if (before != null && !before.origin().equals(value.origin())) {
            typed.forget(key, before.origin());
        }
        if (before != null
                && before.isInFile()
                && value.isInFile()
                && !before.text().equals(text)) {
            warnings.add(Translation.overridden(key, before.origin(), value.origin()));
        }
    }

    /** Whether a reference in the value at this place could not be expanded. */
    boolean isUnexpanded(String key, String origin) {
        return typed.mistakes.stream()
                .anyMatch(mistake ->
                        mistake.origin().equals(origin) && (mistake.key().equals(key) || !origin.equals(SET)));
    }

    /**
     * All mistakes in reading order, without secrets. Of a value that could not be expanded, nothing else is reported;
     * and a variable that a value names is no misspelled setting.
     */
    List<Mistake> reported(List<Mistake> found) {
        Stream<Mistake> others = found.stream()
                .filter(mistake -> !isUnexpanded(mistake.key(), mistake.origin()))
                .filter(mistake -> !(mistake.origin().equals(ENVIRONMENT) && typed.variables.contains(mistake.key())))
                .map(mistake -> new Mistake(mistake.origin(), mistake.key(), typed.withoutSecrets(mistake.problem())));
        return Stream.concat(typed.mistakes.stream(), others)
                .distinct()
                .sorted(Mistake.IN_READING_ORDER)
                .toList();
    }

    /** All warnings, without secrets. */
    List<String> printable(List<String> found) {
        return Stream.concat(typed.warnings.stream(), found.stream())
                .map(typed::withoutSecrets)
                .toList();
    }

    References references() {
        Map<String, String> written = new TreeMap<>();
        values.forEach((key, value) -> written(key, value, "").ifPresent(text -> written.put(key, text)));
        for (int i = 0; i < members.size(); i++) {
            String table = members.get(i)
                    .getOrDefault("", new ConfigValue("", "", true))
                    .origin();
            for (Map.Entry<String, ConfigValue> entry : members.get(i).entrySet()) {
                String key = References.ofMember(i, entry.getKey());
                String host = entry.getKey().endsWith("address") ? table : "";
                written(key, entry.getValue(), host).ifPresent(text -> written.put(key, text));
            }
        }
        return new References(written, typed.variables);
    }

    /** @param host the origin of the host, where a dialect writes it apart from the port */
    private Optional<String> written(String key, ConfigValue value, String host) {
        return isDialect && value.isInFile()
                ? typed.restored(
                        value.text(), Stream.of(value.origin(), host).distinct().toList())
                : typed.written(key, value);
    }
}
