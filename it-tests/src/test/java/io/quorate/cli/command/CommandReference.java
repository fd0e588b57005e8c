package io.quorate.cli.command;

import io.quorate.cli.CommandParser;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/** Writes the help of all commands as Markdown, without examples. No row appears twice. */
public final class CommandReference {

    private static final Set<String> COMMON =
            Set.of(CommonOptions.JSON, CommonOptions.OUTPUT, CommonOptions.VERBOSE, "--help", "--version");

    /** The one default that differs between machines. */
    private static final String TEMPORARY_FOLDER = "(default: " + Path.of(System.getProperty("java.io.tmpdir")) + ")";

    private final StringBuilder page = new StringBuilder();

    /** For each row of an argument, a link to the command that shows it. */
    private final Map<String, String> shownAt = new HashMap<>();

    private CommandReference() {}

    public static String markdown() {
        CommandLine all = CommandParser.allCommands();
        all.setCommandName("quorate");
        CommandReference reference = new CommandReference();
        reference.writeSummary(all);
        reference.writeSharedOptions(all.getSubcommands().get("status").getCommandSpec());
        below(all).forEach(reference::write);
        return reference.page.toString();
    }

    /** Sorted by name, since plugins come in the order of the class path. */
    private static List<CommandLine> below(CommandLine command) {
        return new TreeMap<>(command.getSubcommands())
                .values().stream()
                        .filter(each -> !each.getCommandSpec().usageMessage().hidden())
                        .distinct()
                        .toList();
    }

    private void writeSummary(CommandLine command) {
        List<String> rows = new ArrayList<>();
        for (CommandLine each : below(command)) {
            CommandSpec spec = each.getCommandSpec();
            String summary = spec.usageMessage().description()[0].split("(?<=\\.) ", 2)[0];
            rows.add(row(link(spec.name(), spec), summary));
        }
        writeTable("command", rows);
    }

    private void writeSubcommands(CommandLine command) {
        List<String> links = below(command).stream()
                .map(CommandLine::getCommandSpec)
                .map(spec -> link(spec.name(), spec))
                .toList();
        if (!links.isEmpty()) {
            page.append("Subcommands: ").append(String.join(", ", links)).append(".\n\n");
        }
    }

    private static String link(String text, CommandSpec command) {
        return "[" + text + "](#" + command.qualifiedName("-") + ")";
    }

    private void writeSharedOptions(CommandSpec command) {
        page.append("## Common options\n\n");
        writeTable(
                "option",
                command.options().stream()
                        .filter(option -> COMMON.contains(option.longestName()))
                        .map(option -> row(command, option))
                        .toList());
        page.append("## Connection options\n\n");
        writeTable(
                "option",
                command.options().stream()
                        .filter(ConnectionOptions::includes)
                        .map(option -> row(command, option))
                        .toList());
    }

    private void write(CommandLine command) {
        CommandSpec spec = command.getCommandSpec();
        page.append(spec.parent().parent() == null ? "## " : "### ");
        page.append(spec.qualifiedName()).append("\n\n");
        writeUsage(spec);
        page.append(text(spec.usageMessage().description()));
        if (used(spec).stream().anyMatch(ConnectionOptions::includes)) {
            page.append(" It takes [connection options](#connection-options).");
        }
        page.append("\n\n");
        writeSubcommands(command);
        writeArguments(spec);
        below(command).forEach(this::write);
    }

    private static List<OptionSpec> used(CommandSpec command) {
        return command.options().stream()
                .filter(option -> !option.hidden() && !InheritedOptions.isUnused(command, option))
                .toList();
    }

    private void writeUsage(CommandSpec command) {
        StringBuilder arguments = new StringBuilder();
        for (PositionalParamSpec parameter : command.positionalParameters()) {
            String name = parameter.paramLabel() + (parameter.isMultiValue() ? "..." : "");
            if (!parameter.hidden()) {
                arguments.append(parameter.arity().min() == 0 ? " [" + name + "]" : " " + name);
            }
        }
        if (!arguments.isEmpty()) {
            page.append("`").append(command.qualifiedName()).append(arguments).append("`\n\n");
        }
    }

    private void writeArguments(CommandSpec command) {
        String here = link(command.qualifiedName().substring("quorate ".length()), command);
        List<String> rows = new ArrayList<>();
        Map<String, List<String>> elsewhere = new LinkedHashMap<>();
        for (Map.Entry<String, String> argument : rowsByName(command).entrySet()) {
            String first = shownAt.putIfAbsent(argument.getValue(), here);
            if (first == null) {
                rows.add(argument.getValue());
            } else {
                elsewhere.computeIfAbsent(first, link -> new ArrayList<>()).add(argument.getKey());
            }
        }
        writeTable("argument", rows);
        elsewhere.forEach(
                (link, names) -> page.append("As in %s: `%s`.\n\n".formatted(link, String.join("`, `", names))));
    }

    private static Map<String, String> rowsByName(CommandSpec command) {
        Map<String, String> rows = new LinkedHashMap<>();
        for (PositionalParamSpec parameter : command.positionalParameters()) {
            if (!parameter.hidden() && parameter.description().length > 0) {
                String name = parameter.paramLabel();
                rows.put(name, row("`" + name + "`", parameter.description()));
            }
        }
        for (OptionSpec option : used(command)) {
            if (!COMMON.contains(option.longestName()) && !ConnectionOptions.includes(option)) {
                rows.put(option.longestName(), row(command, option));
            }
        }
        return rows;
    }

    private void writeTable(String subject, List<String> rows) {
        if (!rows.isEmpty()) {
            page.append("| ").append(subject).append(" | meaning |\n|---|---|\n");
            page.append(String.join("", rows)).append('\n');
        }
    }

    private static String row(CommandSpec command, OptionSpec option) {
        String value = option.arity().max() == 0 ? "" : " " + option.paramLabel();
        String name = "`" + String.join(", ", option.names()) + value + "`";
        return row(name, HelpText.description(command, option));
    }

    private static String row(String name, String... description) {
        return "| " + name.replace("|", "\\|") + " | " + text(description) + " |\n";
    }

    /** One line, without the characters that Markdown would take for its own. */
    private static String text(String... lines) {
        return String.join(" ", lines)
                .replace(TEMPORARY_FOLDER, "(default: in the system's temporary folder)")
                .replace("%%", "%")
                .replace("%n", " ")
                .replaceAll("\\s+", " ")
                .replaceAll("[|<*]", "\\\\$0")
                .strip();
    }
}
