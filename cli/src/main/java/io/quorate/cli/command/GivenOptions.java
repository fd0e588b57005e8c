package io.quorate.cli.command;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/**
 * The options that the user has typed, for a command or for a group above it. Commands use this to report options that
 * do not apply: with a warning ({@link #ignore}) if the command still does what the user wants, and otherwise with an
 * error ({@link #refuse}).
 */
public final class GivenOptions {
    private static final String SET = "--set";

    private final CommandSpec command;

    private GivenOptions(CommandSpec command) {
        this.command = command;
    }

    /** The options of a command whose arguments have been parsed. */
    public static GivenOptions of(CommandSpec command) {
        return new GivenOptions(command);
    }

    public boolean has(String name) {
        return levels().stream().anyMatch(parsed -> parsed.hasMatchedOption(name));
    }

    /**
     * Warns about each of these options that was given.
     *
     * @param when the end of the sentence "--x has no effect", such as {@code with --kill}
     */
    public void ignore(String when, String... names) {
        given(names).forEach(name -> warn(name + " has no effect " + when));
    }

    /**
     * Throws a {@link UsageException} if one of these options was given.
     *
     * @param problem the end of a sentence that begins with the option
     */
    public void refuse(String problem, String... names) {
        List<String> given = given(names);
        if (!given.isEmpty()) {
            throw new UsageException(given.get(0) + " " + problem);
        }
    }

    /**
     * Refuses the options that were typed before this command's name. For commands that share no options with their
     * parent.
     */
    public void refuseThoseOfParent() {
        CommandSpec parent = command.parent();
        if (parent == null) {
            return;
        }
        for (OptionSpec option : parent.commandLine().getParseResult().matchedOptions()) {
            String name = option.longestName();
            if (!name.equals(CommonOptions.VERBOSE)) {
                throw new UsageException(
                        command.findOption(name) == null
                                ? "'%s' has no option %s".formatted(command.qualifiedName(), name)
                                : "write %s after '%s'".formatted(name, command.name()));
            }
        }
    }

    private List<String> given(String... names) {
        for (String name : names) {
            if (command.findOption(name) == null) {
                throw new IllegalStateException(command.name() + " has no option " + name);
            }
        }
        return Stream.of(names).filter(this::has).toList();
    }

    /**
     * Keeps a flag on if it is given both before and after a subcommand's name, where picocli would toggle it off
     * again.
     */
    void keepRepeatedFlags() {
        List<String> typed = levels().get(0).originalArgs();
        for (OptionSpec option : command.options()) {
            String name = option.longestName();
            if (option.arity().max() == 0
                    && isAtSeveralLevels(option)
                    && typed.stream().filter(name::equals).count() > 1) {
                option.setValue(true);
            }
        }
    }

    private boolean isAtSeveralLevels(OptionSpec option) {
        String name = option.longestName();
        return option.inherited()
                && levels().stream()
                                .filter(parsed -> parsed.hasMatchedOption(name))
                                .count()
                        > 1;
    }

    /** Warns about ignored, conflicting and repeated options. These checks apply to every command. */
    void warnAboutIgnored() {
        for (OptionSpec option : InheritedOptions.unused(command)) {
            ignore("on '" + command.name() + "'", option.longestName());
        }
        if (has(CommonOptions.JSON) && has(CommonOptions.OUTPUT) && command.findOption(CommonOptions.OUTPUT) != null) {
            boolean isJson = CommonOptions.isSet(command, CommonOptions.JSON);
            if (values(CommonOptions.OUTPUT).stream().anyMatch("table"::equalsIgnoreCase)) {
                warn(isJson ? "--json overrides --output table" : "--output table overrides --json");
            }
        }
        warnAboutRepeated();
        warnAboutRepeatedKeys();
    }

    /**
     * Warns about an option that is given both before and after a subcommand's name. Picocli refuses all other
     * repetitions itself.
     */
    private void warnAboutRepeated() {
        for (OptionSpec option : command.options()) {
            String name = option.longestName();
            if (option.arity().max() > 0
                    && isAtSeveralLevels(option)
                    && values(name).stream().distinct().count() > 1) {
                warn(name + " is given twice, and only the last one counts");
            }
        }
    }

    private void warnAboutRepeatedKeys() {
        Map<String, String> seen = new HashMap<>();
        for (String set : values(SET)) {
            String key = set.split("=", 2)[0].strip();
            String before = seen.put(key, set);
            if (before != null && !before.equals(set)) {
                warn(SET + " " + key + " is given twice, and only the last one counts");
            }
        }
    }

    private List<String> values(String name) {
        return levels().stream()
                .filter(parsed -> parsed.hasMatchedOption(name))
                .flatMap(parsed -> parsed.matchedOption(name).originalStringValues().stream())
                .toList();
    }

    /** The parsed arguments of each command from the root to this one. */
    private List<ParseResult> levels() {
        List<ParseResult> levels = new ArrayList<>();
        for (CommandSpec spec = command; spec != null; spec = spec.parent()) {
            ParseResult parsed = spec.commandLine().getParseResult();
            if (parsed != null) {
                levels.add(0, parsed);
            }
        }
        return levels;
    }

    private void warn(String text) {
        Warning.print(command.commandLine().getErr(), text);
    }
}
