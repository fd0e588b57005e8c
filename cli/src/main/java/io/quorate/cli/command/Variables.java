package io.quorate.cli.command;

import io.quorate.config.reader.Similar;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Reads the environment variables that provide defaults for options. */
public final class Variables {

    private static final String PREFIX = "QUORATE_";

    /** The variables that a client of a cluster reads, without the prefix. */
    private static final List<String> OF_CLIENTS = List.of("ENDPOINTS", "DIR", "NAMESPACE", "TOKEN", "TOKEN_FILE");

    private Variables() {}

    /**
     * A warning for each environment variable that looks like a misspelled variable of the client. Other unknown
     * variables with the prefix get none, since they may be meant for nodes.
     */
    static List<String> misspelled(Map<String, String> environment, CommandSpec command) {
        List<String> warnings = new ArrayList<>();
        for (String variable : new TreeSet<>(environment.keySet())) {
            String name = variable.startsWith(PREFIX) ? variable.substring(PREFIX.length()) : "";
            if (!name.isEmpty() && !OF_CLIENTS.contains(name)) {
                advice(name, command).ifPresent(advice -> warnings.add(variable + " has no effect: " + advice));
            }
        }
        return warnings;
    }

    private static Optional<String> advice(String name, CommandSpec command) {
        OptionSpec option =
                command.findOption("--" + name.toLowerCase(Locale.ROOT).replace('_', '-'));
        if (option != null && !option.versionHelp()) {
            return Optional.of("use the option " + option.longestName());
        }
        // Require the same first letter: otherwise short names such as UID, which container images
        // set, would all count as similar to DIR.
        return Similar.among(OF_CLIENTS, name)
                .filter(meant -> meant.charAt(0) == name.charAt(0))
                .map(meant -> "did you mean " + PREFIX + meant + "?");
    }

    /**
     * The value of a variable, if it is set.
     *
     * @throws UsageException if it is set but blank, which is probably a mistake in a script
     */
    public static Optional<String> value(Map<String, String> environment, String name) {
        Optional<String> value = Optional.ofNullable(environment.get(name));
        if (value.isPresent() && value.get().isBlank()) {
            throw new UsageException(name + " is empty: give the variable a value, or unset it");
        }
        return value;
    }
}
