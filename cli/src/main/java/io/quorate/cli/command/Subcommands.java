package io.quorate.cli.command;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.ParseResult;

/**
 * The commands below a command, in the order of its help. Reading the options of a class takes long
 * at the start of a process. So only the called command is added, if the words identify it.
 */
public final class Subcommands {

    private final Map<String, Class<?>> classes = new LinkedHashMap<>();

    /** A command with others below it. */
    public interface Group {
        Subcommands subcommands();
    }

    public Subcommands with(String name, Class<?> command) {
        classes.put(name, command);
        return this;
    }

    /** Parses a command line, and returns the result for the innermost subcommand. */
    public static ParseResult parse(CommandLine root, String... words) {
        ParseResult parsed = root.parseArgs(words);
        while (parsed.hasSubcommand()) {
            parsed = parsed.subcommand();
        }
        return parsed;
    }

    /** Adds to a command, if it is a group, all that is below it. */
    public static void addAll(CommandLine command) {
        addNamed(command, List.of());
    }

    /**
     * Adds to a command, if it is a group, the one below it that the words name, and to that one
     * the same; or all, if they name none. The name may have been the value of an option: then
     * picocli does not understand the words.
     *
     * @return whether it has added only one
     */
    public static boolean addNamed(CommandLine command, List<String> words) {
        if (!(command.getCommand() instanceof Group group)) {
            return false;
        }
        Map<String, Class<?>> known = group.subcommands().classes;
        Optional<String> name = words.stream().filter(known::containsKey).findFirst();
        List<String> rest =
                name.map(found -> words.subList(words.indexOf(found) + 1, words.size()))
                        .orElse(List.of());
        known.forEach(
                (each, type) -> {
                    if (name.isEmpty() || name.get().equals(each)) {
                        CommandLine below = new CommandLine(type);
                        addNamed(below, rest);
                        command.addSubcommand(each, below);
                    }
                });
        return name.isPresent();
    }
}
