package io.quorate.admin.status;

import java.util.List;

/**
 * The options that make an offered command run against one cluster. Concerns, pages and the command line write such a
 * command without them, as {@code quorate cluster replace 3}, and only this class knows which of them it takes.
 *
 * <p>Each text of options is quoted for a shell, and has a space before each option.
 *
 * @param program the command to type for {@code quorate}
 * @param folder the option {@code --dir}; empty if no folder is known
 * @param connection the other options that reach the cluster, or an application's group
 * @param namespace the name of the namespace that the commands are about; empty to name none
 */
public record CommandOptions(String program, String folder, String connection, String namespace) {

    /** The name of the command. */
    public static final String NAME = "quorate";

    /** The commands that connect to no cluster, and are offered with all their options. */
    private static final List<String> LOCAL = List.of("serve", "tls", "cluster salvage");

    /** The commands that work on a cluster's folder. */
    private static final List<String> OF_FOLDER = List.of("up", "cluster recover");

    /**
     * The commands that refuse a namespace. Any other gets it: if a later release offers a command that is missing
     * here, a refusal is safer than a change of {@code default}.
     */
    private static final List<String> OF_WHOLE_CLUSTER = List.of(
            "cluster add",
            "cluster promote",
            "cluster rebalance",
            "cluster reject",
            "cluster remove",
            "cluster replace",
            "namespace");

    /** Options for a cluster whose folder is not known. */
    public static CommandOptions connecting(String connection) {
        return new CommandOptions(NAME, "", connection, "");
    }

    /** The command with the options that it takes. An empty one, or that of another program, stays as it is. */
    public String complete(String command) {
        if (!command.startsWith(NAME + " ")) {
            return command;
        }
        String words = command.substring(NAME.length() + 1);
        return program + " " + words + optionsOf(words);
    }

    private String optionsOf(String words) {
        if (isAmong(LOCAL, words)) {
            return "";
        }
        if (isAmong(OF_FOLDER, words)) {
            return folder;
        }
        return namespace.isEmpty() || isAmong(OF_WHOLE_CLUSTER, words)
                ? folder + connection
                : folder + connection + " --namespace " + ShellWord.of(namespace);
    }

    private static boolean isAmong(List<String> commands, String words) {
        return commands.stream().anyMatch(command -> (words + " ").startsWith(command + " "));
    }
}
