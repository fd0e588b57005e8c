package io.quorate.cli.command;

import io.quorate.api.internal.TypedText;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/**
 * Gives the arguments of every command their canonical spelling: choices are put in lower case, and addresses and
 * amounts lose what was pasted with them. Keys, values and paths stay as they are.
 */
final class TypedArguments {

    /** The names of the options, and the labels of the parameters, that take a choice. */
    private static final Set<String> CHOICES = Set.of(
            "--engine",
            "--engines",
            "--transport",
            "--transports",
            "--storage",
            "--store",
            "--stores",
            "--protocol",
            "--workload",
            "--course",
            "--quorum",
            "--on",
            "ENGINE",
            "KIND");

    /** The labels of arguments that never have an unusual space or an invisible character. */
    private static final Set<String> PLAIN = Set.of("HOST:PORT", "HOST", "N", "NODE", "SIZE", "TIME");

    private TypedArguments() {}

    static void respell(ParseResult parsed) {
        for (ArgSpec argument : parsed.matchedArgs()) {
            String name = argument instanceof OptionSpec option ? option.longestName() : argument.paramLabel();
            if (CHOICES.contains(name)) {
                respell(argument, TypedArguments::choice);
            } else if (PLAIN.contains(argument.paramLabel())) {
                respell(argument, TypedText::stripped);
            }
        }
        if (parsed.hasSubcommand()) {
            respell(parsed.subcommand());
        }
    }

    /** A plugin's command may take a path under one of the names. */
    private static String choice(String text) {
        return text.contains("/") ? text : TypedText.word(text);
    }

    private static void respell(ArgSpec argument, UnaryOperator<String> spelling) {
        Object given = argument.getValue();
        if (given != null && !given.equals(respelled(given, spelling))) {
            argument.setValue(respelled(given, spelling));
        }
    }

    private static Object respelled(Object given, UnaryOperator<String> spelling) {
        if (given instanceof List<?> list) {
            return list.stream()
                    .map(each -> respelled(each, spelling))
                    .collect(Collectors.toCollection(ArrayList::new));
        }
        return given instanceof String text ? spelling.apply(text) : given;
    }
}
