package io.quorate.cli.manual;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/** Generates the completion script for fish; picocli supports only bash and zsh. */
public final class FishCompletion {

    private static final String NAME = "quorate";

    private final StringBuilder script = new StringBuilder();

    private FishCompletion() {}

    /** The script that completes the options and subcommands of a command, recursively. */
    public static String of(CommandLine command) {
        FishCompletion completion = new FishCompletion();
        completion.script.append("# Completion of quorate for fish, by 'quorate completion fish'.\n");
        completion.add(command, List.of());
        return completion.script.toString();
    }

    private void add(CommandLine command, List<String> words) {
        Map<String, CommandLine> below = command.getSubcommands();
        String condition = condition(words, below);
        below.forEach((name, each) -> line(condition, "-f -a " + name + " -d " + quoted(summary(each))));
        for (OptionSpec option : command.getCommandSpec().options()) {
            StringBuilder names = new StringBuilder();
            for (String name : option.names()) {
                names.append(name.startsWith("--") ? " -l " : " -s ").append(name.replaceFirst("^--?", ""));
            }
            String value = option.arity().max() > 0 ? " -r" : "";
            line(condition, names.substring(1) + value + " -d " + quoted(first(option)));
        }
        below.forEach((name, each) -> {
            List<String> more = new ArrayList<>(words);
            more.add(name);
            add(each, more);
        });
    }

    /** A fish condition: these commands have been typed, but none of the last one's subcommands. */
    private static String condition(List<String> words, Map<String, CommandLine> below) {
        List<String> parts = new ArrayList<>();
        words.forEach(word -> parts.add("__fish_seen_subcommand_from " + word));
        if (!below.isEmpty()) {
            parts.add("not __fish_seen_subcommand_from " + String.join(" ", below.keySet()));
        }
        return String.join("; and ", parts);
    }

    private void line(String condition, String what) {
        script.append("complete -c " + NAME + " -n '")
                .append(condition)
                .append("' ")
                .append(what)
                .append('\n');
    }

    private static String summary(CommandLine command) {
        String[] lines = command.getCommandSpec().usageMessage().description();
        return lines.length == 0 ? "" : lines[0];
    }

    private static String first(OptionSpec option) {
        return option.description().length == 0 ? "" : option.description()[0];
    }

    private static String quoted(String text) {
        String sentence = text.replaceFirst("(?s)(\\.|:) .*", "");
        return "'" + sentence.replace("\\", "\\\\").replace("'", "\\'") + "'";
    }
}
