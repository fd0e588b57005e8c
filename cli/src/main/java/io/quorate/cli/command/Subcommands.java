package io.quorate.cli.command;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.ParseResult;

/**
 * The subcommands of a command, in the order of its help. Reflecting on the options of a class is slow at startup, so
 * only the subcommand that the arguments name is added to the parser.
 */
public final class Subcommands {

    /** The class or the instance of each command. */
    private final Map<String, Object> commands = new LinkedHashMap<>();

    /** A command that has subcommands. */
    public interface Group {
        Subcommands subcommands();
    }

    public Subcommands with(String name, Class<?> command) {
        return withInstance(name, command);
    }

    /** Adds a command that has been created already. */
    public Subcommands withInstance(String name, Object command) {
        commands.put(name, command);
        return this;
    }

    /** Whether any of the words is the name of one of these commands. */
    public boolean isNamedIn(List<String> words) {
        return words.stream().anyMatch(commands::containsKey);
    }

    /** Parses a command line, and returns the result for the innermost subcommand. */
    public static ParseResult parse(CommandLine root, String... words) {
        ParseResult parsed = root.parseArgs(words);
        while (parsed.hasSubcommand()) {
            parsed = parsed.subcommand();
        }
        return parsed;
    }

    /**
     * Adds the subcommand that the arguments name, recursively, or all if they name none. If that name was really the
     * value of an option, parsing fails, and the caller adds all subcommands.
     *
     * @return whether only one subcommand was added
     */
    public static boolean addNamed(CommandLine command, List<String> words) {
        if (!(command.getCommand() instanceof Group group)) {
            return false;
        }
        Map<String, Object> known = group.subcommands().commands;
        Optional<String> name = words.stream().filter(known::containsKey).findFirst();
        List<String> rest = name.map(found -> words.subList(words.indexOf(found) + 1, words.size()))
                .orElse(List.of());
        known.forEach((each, definition) -> {
            if (name.isEmpty() || name.get().equals(each)) {
                CommandLine below = new CommandLine(definition);
                addNamed(below, rest);
                command.addSubcommand(each, below);
            }
        });
        return name.isPresent();
    }
}
