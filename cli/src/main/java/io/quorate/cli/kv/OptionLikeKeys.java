package io.quorate.cli.kv;

import io.quorate.cli.command.Subcommands;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/**
 * Allows keys and values that look like options, such as {@code -5}. An argument in the position of a required key or
 * value is treated as that key or value, unless it is an option of the command. After {@code --}, no argument is
 * treated as an option.
 */
public final class OptionLikeKeys {

    private static final Set<Class<?>> COMMANDS =
            Set.of(GetCommand.class, PutCommand.class, DeleteCommand.class, DeleteRangeCommand.class);

    private OptionLikeKeys() {}

    /** Rearranges the arguments so that keys and values that look like options follow {@code --}. */
    public static String[] marked(CommandLine root, String... words) {
        CommandLine command = root;
        int at = 0;
        while (at < words.length && !command.getSubcommands().isEmpty()) {
            CommandLine named = command.getSubcommands().get(words[at]);
            at += named == null ? width(command.getCommandSpec(), words[at]) : 1;
            command = named == null ? command : named;
        }
        CommandSpec spec = command.getCommandSpec();
        if (!COMMANDS.contains(spec.userObject().getClass()) || isRequest(root, words)) {
            return words;
        }
        while (at < words.length && isSetting(spec, words[at])) {
            at += width(spec, words[at]);
        }
        int end = at + spec.positionalParameters().size();
        if (end > words.length || mayBeMistake(spec, words, at)) {
            return words;
        }
        // An option of the command stands where a key or value belongs, perhaps because an unset
        // shell variable left out an argument. Do not take that option for the key or value.
        if (Arrays.stream(words, at, end).anyMatch(word -> isSetting(spec, word))) {
            return words;
        }
        List<String> marked = new ArrayList<>(Arrays.asList(words).subList(0, at));
        marked.addAll(Arrays.asList(words).subList(end, words.length));
        marked.add("--");
        marked.addAll(Arrays.asList(words).subList(at, end));
        String[] all = marked.toArray(new String[0]);
        return isRequest(root, all) && keys(root, all) == end - at ? all : words;
    }

    /**
     * The number of arguments that parse as keys or values. If there are more than the command requires, the caller
     * treats the argument that looks like an option as a mistyped option rather than as a key.
     */
    private static int keys(CommandLine root, String... words) {
        return Subcommands.parse(root, words).matchedPositionals().stream()
                .mapToInt(each -> each.originalStringValues().size())
                .sum();
    }

    /** Whether the arguments are valid and complete, and do not ask for help or the version. */
    private static boolean isRequest(CommandLine root, String... words) {
        try {
            ParseResult parsed = Subcommands.parse(root, words);
            boolean isComplete = !(parsed.commandSpec().userObject() instanceof PutCommand put) || put.isComplete();
            return isComplete && !parsed.isUsageHelpRequested() && !parsed.isVersionHelpRequested();
        } catch (ParameterException e) {
            return false;
        }
    }

    /** Whether a word is an option other than {@code --help} and {@code --version}. */
    private static boolean isSetting(CommandSpec spec, String word) {
        OptionSpec option = option(spec, word);
        return option != null && !option.usageHelp() && !option.versionHelp();
    }

    /**
     * Whether the word at {@code first} must not be taken as a key. That is so if it is an option and the last word,
     * such as {@code -h}, or if it starts with a dash in {@code delete-range}, where a mistyped option must not become
     * the start of the deleted range.
     */
    private static boolean mayBeMistake(CommandSpec spec, String[] words, int first) {
        return (words.length == first + 1 && option(spec, words[first]) != null)
                || (spec.userObject() instanceof DeleteRangeCommand && words[first].startsWith("-"));
    }

    /** How many arguments an option occupies, including its value. */
    private static int width(CommandSpec spec, String word) {
        OptionSpec option = option(spec, word);
        return option == null || option.arity().max() == 0 || word.contains("=") ? 1 : 2;
    }

    private static OptionSpec option(CommandSpec spec, String word) {
        int end = word.indexOf('=');
        return spec.findOption(end < 0 ? word : word.substring(0, end));
    }
}
