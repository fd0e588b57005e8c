package io.quorate.cli.local;

import io.quorate.api.NodeId;
import io.quorate.api.support.TypedText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Edits single lines of a TOML config, and keeps all other lines and comments. It recognizes tables
 * only in the form that {@code quorate init} writes, so the caller must parse the result to check
 * it.
 */
final class ConfigText {

    private static final String MEMBER = "[[cluster.members]]";

    /** The lines of a table, from its header up to and including its last key. */
    private record Table(String header, int first, int end) {}

    private final List<String> lines;

    ConfigText(String text) {
        this.lines = new ArrayList<>(text.lines().toList());
    }

    /** Adds a learner after the last member. */
    void addLearner(NodeId node, Map<String, String> addresses) {
        List<String> added = new ArrayList<>(List.of("", MEMBER, "id = " + node));
        addresses.forEach((key, address) -> added.add(line(key, address)));
        added.add(line("role", "learner"));
        List<Table> members = tables(MEMBER);
        lines.addAll(
                members.isEmpty() ? lines.size() : members.get(members.size() - 1).end(), added);
    }

    void remove(NodeId node) {
        member(node)
                .ifPresent(table -> {
                    boolean hasGap = table.first() > 0 && lines.get(table.first() - 1).isBlank();
                    lines.subList(table.first() - (hasGap ? 1 : 0), table.end()).clear();
                });
    }

    void setVotes(NodeId node, boolean votes) {
        member(node)
                .ifPresent(table -> {
                    if (votes) {
                        find(table, "role", ".*").ifPresent(at -> lines.remove((int) at));
                    } else {
                        set(table, "role", "learner");
                    }
                });
    }

    /**
     * Sets a string value in a TOML table such as {@code cluster}, and creates the table if it is
     * missing.
     */
    void set(String table, String key, String value) {
        String header = "[" + table + "]";
        if (tables(header).isEmpty()) {
            lines.addAll(List.of("", header));
        }
        set(tables(header).get(0), key, value);
    }

    private void set(Table table, String key, String value) {
        find(table, key, ".*")
                .ifPresentOrElse(
                        at -> lines.set(at, line(key, value)),
                        () -> lines.add(table.end(), line(key, value)));
    }

    private static String line(String key, String value) {
        return key + " = " + LocalClusterConfig.quoted(value);
    }

    private Optional<Table> member(NodeId node) {
        return tables(MEMBER).stream()
                .filter(table -> find(table, "id", "\"?" + node + "\"?\\s*(#.*)?").isPresent())
                .findFirst();
    }

    private Optional<Integer> find(Table table, String key, String value) {
        Pattern pattern = Pattern.compile("\\s*" + key + "\\s*=\\s*" + value);
        for (int at = table.first(); at < table.end(); at++) {
            if (pattern.matcher(TypedText.plain(lines.get(at))).matches()) {
                return Optional.of(at);
            }
        }
        return Optional.empty();
    }

    private List<Table> tables(String header) {
        List<Table> tables = new ArrayList<>();
        for (int at = 0; at < lines.size(); at++) {
            String line = TypedText.plain(lines.get(at)).replaceAll("#.*|\\s", "");
            if (line.startsWith("[")) {
                tables.add(new Table(line, at, at + 1));
            } else if (!line.isEmpty() && !tables.isEmpty()) {
                Table open = tables.get(tables.size() - 1);
                tables.set(tables.size() - 1, new Table(open.header(), open.first(), at + 1));
            }
        }
        return tables.stream().filter(table -> table.header().equals(header)).toList();
    }

    @Override
    public String toString() {
        return String.join("\n", lines) + "\n";
    }
}
