package io.quorate.server.dialect;

import io.quorate.api.internal.TypedText;
import io.quorate.config.reader.ConfigSources;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.tomlj.TomlArray;
import org.tomlj.TomlPosition;
import org.tomlj.TomlTable;

/**
 * The keys of a config file, flattened to dotted names such as {@code cluster.name}; the elements of a list are
 * numbered from 0. Taking a key removes it, so the remaining keys are those that no dialect understood.
 */
final class GivenKeys {

    private final Map<String, Given> left = new LinkedHashMap<>();
    private final List<String> overridden = new ArrayList<>();

    /** @param place formats a position in the file as {@code file:line:column} */
    GivenKeys(TomlTable file, Function<TomlPosition, String> place) {
        add("", file, place);
    }

    private void add(String prefix, TomlTable table, Function<TomlPosition, String> place) {
        for (String name : table.keySet()) {
            TomlPosition position = table.inputPositionOf(List.of(name));
            add(prefix + name, table.get(List.of(name)), position == null ? "" : place.apply(position), place);
        }
    }

    private void add(String key, Object value, String origin, Function<TomlPosition, String> place) {
        if (value instanceof TomlTable table) {
            add(key + ".", table, place);
        } else if (value instanceof TomlArray array) {
            for (int i = 0; i < array.size(); i++) {
                add(key + "." + i, array.get(i), place.apply(array.inputPositionOf(i)), place);
            }
        } else {
            left.put(key, new Given(String.valueOf(value), origin));
        }
    }

    /** Whether {@code key} is a key that has not been consumed yet, or a table that contains one. */
    boolean has(String key) {
        return left.containsKey(key) || left.keySet().stream().anyMatch(k -> k.startsWith(key + "."));
    }

    Optional<Given> take(String key) {
        return Optional.ofNullable(left.remove(key));
    }

    /** As {@link #take}, for a value that is one of a few words. */
    Optional<Given> takeWord(String key) {
        return take(key).map(given -> given.with(TypedText.word(given.text())));
    }

    void replaceAll(BiFunction<String, Given, Given> replacement) {
        left.replaceAll(replacement);
    }

    /** The first value in a list or table that has one. */
    Given firstIn(String table) {
        return left.entrySet().stream()
                .filter(entry -> entry.getKey().startsWith(table + "."))
                .findFirst()
                .orElseThrow()
                .getValue();
    }

    /** Renames a key, or a table with all its keys. */
    void rename(String name, String other) {
        for (String key : List.copyOf(left.keySet())) {
            if (key.equals(name) || key.startsWith(name + ".")) {
                String renamed = other + key.substring(name.length());
                Given value = take(key).orElseThrow();
                Given before = left.put(renamed, value);
                if (before != null && !before.text().equals(value.text())) {
                    overridden.add(ConfigSources.overridden(renamed, before.origin(), value.origin()));
                }
            }
        }
    }

    /** The numeric names directly below a table or list, in the order of the file. */
    Set<String> numbersIn(String table) {
        Set<String> numbers = new LinkedHashSet<>();
        for (String key : left.keySet()) {
            if (key.startsWith(table + ".")) {
                String name = key.substring(table.length() + 1).split("\\.", 2)[0];
                if (name.matches("\\d{1,9}")) {
                    numbers.add(name);
                }
            }
        }
        return numbers;
    }

    /** A warning for each value that {@link #rename} has replaced. */
    List<String> overridden() {
        return List.copyOf(overridden);
    }

    /** The keys that no dialect has consumed. */
    Map<String, Given> left() {
        return Map.copyOf(left);
    }
}
