package io.quorate.kv.resp.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** The documentation of a command, from {@code commands.txt} or one of the files beside it. */
record CommandDoc(String name, String group, String since, List<KeySpec> keys, String syntax, String summary) {

    private static final List<String> FILES = List.of("commands", "collections", "sorted-sets", "streams", "scripts");

    /** All entries, sorted by name. */
    static final Map<String, CommandDoc> ALL = load();

    private static Map<String, CommandDoc> load() {
        Map<String, CommandDoc> entries = new TreeMap<>();
        String group = "";
        for (String line : FILES.stream().flatMap(file -> text(file).lines()).toList()) {
            if (line.startsWith("[")) {
                group = line.substring(1, line.length() - 1);
            } else if (!line.isEmpty() && !line.startsWith("#")) {
                String[] fields = line.split("; *", -1);
                entries.put(
                        fields[0],
                        new CommandDoc(fields[0], group, fields[1], KeySpec.parse(fields[2]), fields[3], fields[4]));
            }
        }
        return Collections.unmodifiableMap(entries);
    }

    private static String text(String file) {
        try (InputStream in = CommandDoc.class.getResourceAsStream(file + ".txt")) {
            return new String(Objects.requireNonNull(in).readAllBytes(), UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * The first position, last position and step of the keys at fixed argument positions; all three are 0 if the
     * command has no such keys.
     */
    KeySpec.Range fixedKeys() {
        return !keys.isEmpty() && keys.get(0) instanceof KeySpec.Range range ? range : new KeySpec.Range(0, 0, 0);
    }

    boolean hasMovableKeys() {
        return keys.stream().anyMatch(spec -> !(spec instanceof KeySpec.Range));
    }

    static List<CommandDoc> topLevel() {
        return ALL.values().stream().filter(entry -> !entry.name.contains("|")).toList();
    }

    static List<CommandDoc> subcommandsOf(String container) {
        String prefix = container + "|";
        return ALL.values().stream()
                .filter(entry -> entry.name.startsWith(prefix))
                .toList();
    }
}
