package io.quorate.cli.command;

import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.ISetter;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Adds the options that all commands have: {@code --help}, {@code --version}, {@code --verbose}, and {@code --output}
 * wherever there is {@code --json}.
 */
final class CommonOptions {

    static final String VERBOSE = "--verbose";
    static final String OUTPUT = "--output";
    static final String JSON = "--json";

    private CommonOptions() {}

    /** The values of {@code --output}. */
    enum Form {
        TABLE,
        JSON
    }

    /**
     * Adds the common options to a command and its subcommands, except where a command already has an option of the
     * same name.
     */
    static void addTo(CommandLine command) {
        CommandSpec spec = command.getCommandSpec();
        // Much quicker than findOption, which expands the variables in each name.
        Set<String> names = spec.optionsMap().keySet();
        // A subcommand that is a method must declare --help and --version itself, since picocli
        // expects them before the method's parameters.
        if (Stream.of("-h", "--help", "-V", "--version").noneMatch(names::contains)) {
            spec.mixinStandardHelpOptions(true);
        }
        if (!names.contains(VERBOSE)) {
            spec.addOption(OptionSpec.builder(VERBOSE)
                    .type(boolean.class)
                    .description("Prints the stack trace of an error.")
                    .build());
        }
        OptionSpec json = json(spec);
        if (json != null && !names.contains("-o") && !names.contains(OUTPUT)) {
            spec.addOption(OptionSpec.builder("-o", OUTPUT)
                    .paramLabel("FORM")
                    .type(Form.class)
                    .completionCandidates(List.of("table", "json"))
                    .description("table, or json for the same as --json.")
                    .setter(new Choice(json))
                    .build());
        }
        command.getSubcommands().values().forEach(CommonOptions::addTo);
    }

    /** The flag {@code --json}; null if the command lacks it, or if it takes a file name. */
    private static @Nullable OptionSpec json(CommandSpec spec) {
        OptionSpec json = spec.optionsMap().get(JSON);
        return json == null || json.arity().max() > 0 ? null : json;
    }

    /** Whether an option such as {@code --json} or {@code --verbose} is set. */
    static boolean isSet(CommandSpec spec, String name) {
        OptionSpec option = spec.findOption(name);
        return option != null && Boolean.TRUE.equals(option.getValue());
    }

    /** Whether arguments that could not be parsed ask for JSON output. */
    static boolean asksForJson(CommandSpec spec, String... words) {
        List<String> typed = Arrays.asList(words);
        int output = Math.max(typed.indexOf("-o"), typed.indexOf(OUTPUT));
        return json(spec) != null
                && (typed.contains(JSON)
                        || typed.contains(OUTPUT + "=json")
                        || (output >= 0 && typed.subList(output, typed.size()).contains("json")));
    }

    /** Applies the value of {@code --output} to the flag {@code --json}. */
    private record Choice(OptionSpec json) implements ISetter {
        @Override
        public <T> @Nullable T set(@Nullable T chosen) {
            if (chosen != null) {
                json.setValue(chosen == Form.JSON);
            }
            return chosen;
        }
    }
}
