package io.quorate.cli.command;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.ISetter;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Options that every command has: {@code --verbose}, and {@code --output} in addition to {@code
 * --json}.
 */
final class CommonOptions {

    static final String VERBOSE = "--verbose";
    static final String OUTPUT = "--output";
    static final String JSON = "--json";

    private CommonOptions() {}

    /** The form of a command's output. */
    enum Form {
        TABLE,
        JSON
    }

    /** Adds them to a command and all below it, unless it has options with these names. */
    static void addTo(CommandLine command) {
        CommandSpec spec = command.getCommandSpec();
        // A command that is a method declares these itself: picocli expects them before its others.
        if (Stream.of("-h", "--help", "-V", "--version")
                .allMatch(name -> spec.findOption(name) == null)) {
            spec.mixinStandardHelpOptions(true);
        }
        if (spec.findOption(VERBOSE) == null) {
            spec.addOption(
                    OptionSpec.builder(VERBOSE)
                            .type(boolean.class)
                            .description("With an error, also prints what lies behind it.")
                            .build());
        }
        OptionSpec json = json(spec);
        if (json != null && spec.findOption("-o") == null && spec.findOption(OUTPUT) == null) {
            spec.addOption(
                    OptionSpec.builder("-o", OUTPUT)
                            .paramLabel("FORM")
                            .type(Form.class)
                            .completionCandidates(List.of("table", "json"))
                            .description("table, or json for the same as --json.")
                            .setter(new Choice(json))
                            .build());
        }
        command.getSubcommands().values().forEach(CommonOptions::addTo);
    }

    /** The option for one JSON object; null if the command has none, or one for a file. */
    private static @Nullable OptionSpec json(CommandSpec spec) {
        OptionSpec json = spec.findOption(JSON);
        return json == null || json.arity().max() > 0 ? null : json;
    }

    /** Whether an option such as {@code --json} or {@code --verbose} is set. */
    static boolean isSet(CommandSpec spec, String name) {
        OptionSpec option = spec.findOption(name);
        return option != null && Boolean.TRUE.equals(option.getValue());
    }

    /** Whether invalid words contain a request for JSON. */
    static boolean asksForJson(CommandSpec spec, String... words) {
        List<String> typed = Arrays.asList(words);
        int output = Math.max(typed.indexOf("-o"), typed.indexOf(OUTPUT));
        return json(spec) != null
                && (typed.contains(JSON)
                        || typed.contains(OUTPUT + "=json")
                        || (output >= 0 && typed.subList(output, typed.size()).contains("json")));
    }

    /** Sets {@code --json}. */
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
