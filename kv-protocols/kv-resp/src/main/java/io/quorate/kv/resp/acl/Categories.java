package io.quorate.kv.resp.acl;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The categories of commands, from {@code categories.txt}. */
public final class Categories {

    private static final Map<String, Set<String>> COMMANDS = load();

    /** Every command and subcommand that a rule can name. */
    static final Set<String> ALL_COMMANDS = allIn(COMMANDS);

    private Categories() {}

    private static Map<String, Set<String>> load() {
        Map<String, Set<String>> categories = new LinkedHashMap<>();
        Set<String> current = new TreeSet<>();
        for (String word : text().replaceAll("#.*", "").strip().split("\\s+", -1)) {
            if (word.startsWith("@")) {
                current = categories.computeIfAbsent(word.substring(1), name -> new TreeSet<>());
            } else {
                current.add(word);
            }
        }
        Set<String> slow = allIn(categories);
        slow.removeAll(categories.getOrDefault("fast", Set.of()));
        categories.put("slow", slow);
        return categories;
    }

    private static Set<String> allIn(Map<String, Set<String>> categories) {
        return categories.values().stream().flatMap(Set::stream).collect(Collectors.toCollection(TreeSet::new));
    }

    private static String text() {
        try (InputStream in = Categories.class.getResourceAsStream("categories.txt")) {
            return new String(Objects.requireNonNull(in).readAllBytes(), UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The names of the categories, without {@code @}. */
    public static List<String> names() {
        return List.copyOf(COMMANDS.keySet());
    }

    public static boolean contains(String category, String command) {
        return COMMANDS.getOrDefault(category, Set.of()).contains(command);
    }

    /** The categories of a command or subcommand. */
    public static List<String> of(String command) {
        return names().stream().filter(category -> contains(category, command)).toList();
    }
}
