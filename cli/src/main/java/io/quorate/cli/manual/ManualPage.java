package io.quorate.cli.manual;

import io.quorate.cli.command.ExitCode;
import io.quorate.cli.command.HelpText;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/** Generates the manual page of a command, in the roff format of {@code man}. */
public final class ManualPage {

    private final StringBuilder page = new StringBuilder();

    private ManualPage() {}

    /** The name of the page: {@code quorate-kv-get}. */
    public static String name(CommandLine command) {
        return command.getCommandSpec().qualifiedName("-");
    }

    /** The text of the page, with the program's version in its footer. */
    public static String of(CommandLine command, String version) {
        ManualPage manual = new ManualPage();
        manual.write(command, version);
        return manual.page.toString();
    }

    private void write(CommandLine command, String version) {
        CommandSpec spec = command.getCommandSpec();
        UsageMessageSpec usage = spec.usageMessage();
        List<String> description = List.of(usage.description());
        String summary = description.isEmpty() ? "" : description.get(0);
        macro("TH \"" + name(command).toUpperCase(Locale.ROOT) + "\" 1 \"\" \"" + version + "\"");
        section("NAME");
        text(name(command) + " - " + summary.replaceFirst("\\.$", ""));
        section("SYNOPSIS");
        text(command.getHelp().synopsis(0).strip());
        section("DESCRIPTION");
        description.forEach(this::paragraph);
        commands(command.getSubcommands());
        arguments(spec);
        section("EXIT STATUS");
        for (int code = 0; code < ExitCode.MEANINGS.size(); code++) {
            item(Integer.toString(code), ExitCode.MEANINGS.get(code));
        }
        section("EXAMPLES");
        macro("nf");
        List.of(usage.footer()).forEach(this::text);
        macro("fi");
    }

    private void commands(Map<String, CommandLine> below) {
        if (below.isEmpty()) {
            return;
        }
        section("COMMANDS");
        below.forEach((name, command) -> {
            String[] lines = command.getCommandSpec().usageMessage().description();
            item(name, lines.length == 0 ? "" : lines[0]);
        });
    }

    private void arguments(CommandSpec spec) {
        section("OPTIONS");
        for (PositionalParamSpec parameter : spec.positionalParameters()) {
            argument(parameter.paramLabel(), parameter.description());
        }
        for (OptionSpec option : spec.options()) {
            String value = option.arity().max() == 0 ? "" : " " + option.paramLabel();
            argument(String.join(", ", option.names()) + value, HelpText.description(spec, option));
        }
    }

    private void argument(String name, String... description) {
        item(name, String.join("\n", description));
    }

    private void item(String name, String text) {
        macro("TP");
        macro("B " + escaped(name));
        text(text);
    }

    private void section(String title) {
        macro("SH " + title);
    }

    private void paragraph(String text) {
        macro("PP");
        text(text);
    }

    private void macro(String line) {
        page.append('.').append(line).append('\n');
    }

    /** Appends text, and escapes each line so that roff does not read it as a macro. */
    private void text(String text) {
        text.lines().forEach(line -> page.append("\\&").append(escaped(line)).append('\n'));
    }

    private static String escaped(String text) {
        return text.replace("\\", "\\e").replace("-", "\\-");
    }
}
