package io.quorate.kv.resp.acl;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Rules such as {@code +@all} and {@code -flushall}. A command is allowed if the last rule that names it has a plus.
 */
record CommandRules(List<String> rules) {

    static final CommandRules ALL = new CommandRules(List.of("+@all"));
    static final CommandRules NONE = new CommandRules(List.of("-@all"));

    /** Whether a rule names a category, or a command that Redis has. */
    static boolean isKnown(String rule) {
        return Categories.ALL_COMMANDS.stream().anyMatch(command -> names(rule, command));
    }

    private static boolean names(String rule, String command) {
        String name = rule.isEmpty() ? "" : rule.substring(1).toLowerCase(Locale.ROOT);
        if (name.startsWith("@")) {
            return name.equals("@all") || Categories.contains(name.substring(1), command);
        }
        return command.startsWith(name) && (command.length() == name.length() || command.charAt(name.length()) == '|');
    }

    boolean allows(String command) {
        for (int i = rules.size() - 1; i >= 0; i--) {
            if (names(rules.get(i), command)) {
                return rules.get(i).startsWith("+");
            }
        }
        return false;
    }

    boolean allowsAll() {
        return Categories.ALL_COMMANDS.stream().allMatch(this::allows);
    }

    /** Appends a rule, and drops those that it overrides for certain. */
    CommandRules then(String rule) {
        List<String> kept = new ArrayList<>(rules);
        kept.removeIf(
                each -> rule.endsWith("@all") || (each.length() == rule.length() && each.endsWith(rule.substring(1))));
        kept.add(rule);
        return new CommandRules(List.copyOf(kept));
    }

    /** The rules as ACL LIST shows them. */
    String text() {
        boolean hasBase = !rules.isEmpty() && rules.get(0).endsWith("@all");
        return ((hasBase ? "" : "-@all ") + String.join(" ", rules)).strip();
    }
}
