package io.quorate.config.reader;

import io.quorate.api.Setting;
import io.quorate.api.internal.TypedText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Turns the values of one config, as they were typed, into those that a node uses: it expands variables, and gives
 * choices their canonical spelling.
 *
 * <p>Invariant: no secret loses a character, and no path does without a warning. A path that exists as it is written
 * stays, since earlier releases took every path so.
 */
public final class TypedValues {

    /** The keys with which the dialects of other programs name a folder. */
    private static final Pattern PATH_KEY = Pattern.compile(".*_(path|dir)");

    private static final Pattern EDGES =
            Pattern.compile("^[\\s\\p{Z}\\p{Cf}]+|(?<![\\s\\p{Z}\\p{Cf}])[\\s\\p{Z}\\p{Cf}]+$");

    /** The values that cannot be expanded. */
    final List<ConfigError> mistakes = new ArrayList<>();

    final List<String> warnings = new ArrayList<>();

    /** The variables that values name. */
    final Set<String> variables = new HashSet<>();

    private final Map<List<String>, Expansion> expansions = new HashMap<>();
    private final Map<String, String> secrets = new HashMap<>();
    private final Schema schema;
    private final Map<String, String> environment;
    private final Predicate<String> exists;

    /** @param exists whether there is a file or folder at a path of the config */
    TypedValues(Schema schema, Map<String, String> environment, Predicate<String> exists) {
        this.schema = schema;
        this.environment = environment;
        this.exists = exists;
    }

    /** Expands a value, or notes why that is impossible and returns it as it is. */
    String expanded(String key, String written, String origin) {
        forget(key, origin);
        if (!written.contains(Expansion.OPENING)) {
            return isPath(key) ? path(key, written, origin) : written;
        }
        if (isPath(key) && exists.test(upToReference(written))) {
            warnings.add(
                    "%s: %s is not expanded, since '%s' exists under that very name; to keep it, write '$${' for '${', or else move it to where the variable points"
                            .formatted(origin, key, upToReference(written)));
            return written;
        }
        try {
            Expansion expansion = expand(key, written);
            expansions.put(place(key, origin), expansion);
            return isPath(key) ? path(key, expansion.text(), origin) : expansion.text();
        } catch (IllegalArgumentException e) {
            mistakes.add(new ConfigError(origin, key, String.valueOf(e.getMessage())));
            return written;
        }
    }

    private Expansion expand(String key, String written) {
        if (TypedText.isSecret(key) && !Expansion.isReference(written)) {
            throw new IllegalArgumentException(
                    "is a secret with '${' in it: put all of it into a variable, and write only ${NAME}");
        }
        Expansion expansion = Expansion.of(written, environment);
        variables.addAll(expansion.variables().keySet());
        if (isPath(key) && expansion.hasSecret() && Expansion.isReference(written) && !exists.test(expansion.text())) {
            throw new IllegalArgumentException(
                    "must be the name of a file, not its content, and %s names none".formatted(written));
        }
        expansion.variables().entrySet().stream()
                .filter(variable -> TypedText.isSecret(key) || TypedText.isSecret(variable.getKey()))
                .filter(variable -> !variable.getValue().isBlank())
                .forEach(variable -> secrets.put(variable.getValue().strip(), variable.getKey()));
        return expansion;
    }

    /** Expands a value of another program's dialect, and removes what was pasted with it. */
    public String ofDialect(String key, String written, String origin) {
        String text = expanded(key, written, origin);
        return isPath(key) || schema.settings().containsKey(key) ? text : TypedText.stripped(text);
    }

    /** Forgets a value that has no effect, so that its variables need not be set. */
    public void forget(String key, String origin) {
        mistakes.removeIf(
                mistake -> mistake.key().equals(key) && mistake.origin().equals(origin));
        expansions.remove(place(key, origin));
    }

    /** A place in the file has one value, under whichever key; all of {@code --set} is one origin. */
    private static List<String> place(String key, String origin) {
        return List.of(origin, origin.equals(ConfigSources.SET) ? key : "");
    }

    private boolean isPath(String key) {
        Setting setting = schema.settings().get(key);
        return setting == null ? PATH_KEY.matcher(key).matches() : setting.type() == Setting.Type.PATH;
    }

    /** A path up to the end of its first name that has a reference. */
    private static String upToReference(String path) {
        int end = path.indexOf('/', path.indexOf(Expansion.OPENING));
        return end < 0 ? path : path.substring(0, end);
    }

    private String path(String key, String path, String origin) {
        String trimmed = EDGES.matcher(path).replaceAll("");
        if (trimmed.equals(path) || trimmed.isEmpty() || exists.test(path)) {
            return path;
        }
        String what = TypedText.firstUnusual(path).orElse("a space");
        warnings.add("%s: %s is taken without %s at its start or end".formatted(origin, key, what));
        return trimmed;
    }

    /** The canonical spelling of a setting's value. */
    String canonical(String key, String text, String origin) {
        Setting setting = schema.settings().get(key);
        if (setting == null) {
            return text;
        }
        String value = TypedText.among(schema.wordsOf(key), setting.canonical(text));
        if (setting.problem(value).isEmpty() && schema.wordsOf(key).isEmpty()) {
            TypedText.firstUnusual(value)
                    .map(what ->
                            "%s: %s has the character %s, which counts; if it was pasted by accident, type the value again"
                                    .formatted(origin, key, what))
                    .ifPresent(warnings::add);
        }
        return value;
    }

    /** A value as it was written; empty if it has no reference. */
    Optional<String> written(String key, ConfigValue value) {
        return Optional.ofNullable(expansions.get(place(key, value.origin()))).map(Expansion::written);
    }

    /** A value that a dialect has derived from those at {@code origins}, with their references. */
    public Optional<String> restored(String derived, List<String> origins) {
        String restored = derived;
        for (String origin : origins) {
            Expansion expansion = expansions.get(place("", origin));
            restored = expansion == null ? restored : expansion.restoreIn(restored);
        }
        return Optional.of(restored).filter(text -> !text.equals(derived));
    }

    /** A message with the name of the variable in the place of each expanded secret. */
    String withoutSecrets(String message) {
        String masked = message;
        for (Map.Entry<String, String> secret : secrets.entrySet()) {
            masked = masked.replace(secret.getKey(), "${" + secret.getValue() + "}");
        }
        return masked;
    }
}
