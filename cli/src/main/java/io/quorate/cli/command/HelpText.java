package io.quorate.cli.command;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.IHelpSectionRenderer;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/** The layout of {@code --help}: options in groups, and examples that can be copied. */
public final class HelpText {

    private static final Set<String> COMMON =
            Set.of(CommonOptions.JSON, CommonOptions.OUTPUT, CommonOptions.VERBOSE, "--help", "--version");

    /** Matches the part of an option's description that names an environment variable as default. */
    private static final Pattern VARIABLE = Pattern.compile(" \\(default: \\$QUORATE_(?!TOKEN)[^)]*\\)");

    private HelpText() {}

    /** Applies this layout to a command and its subcommands. */
    static void applyTo(CommandLine command) {
        Map<String, IHelpSectionRenderer> sections = command.getHelpSectionMap();
        sections.put(UsageMessageSpec.SECTION_KEY_OPTION_LIST, new Options());
        sections.put(UsageMessageSpec.SECTION_KEY_FOOTER, new Examples());
        command.setHelpSectionMap(sections);
        layOut(command);
    }

    /** Sets the headings, and abbreviates the usage line so that required arguments stand out. */
    private static void layOut(CommandLine command) {
        UsageMessageSpec usage = command.getCommandSpec().usageMessage();
        usage.abbreviateSynopsis(true);
        usage.commandListHeading("%nCommands:%n");
        if (usage.footerHeading().isEmpty() && usage.footer().length > 0) {
            usage.footerHeading(usage.footer().length == 1 ? "%nExample:%n" : "%nExamples:%n");
        }
        if (command.getCommandSpec().positionalParameters().isEmpty()) {
            usage.optionListHeading("%n");
        } else {
            usage.parameterListHeading("%n");
        }
        command.getSubcommands().values().forEach(HelpText::layOut);
    }

    /** The description of an option, with its default as it would be typed. */
    public static String[] description(CommandSpec command, OptionSpec option) {
        if (InheritedOptions.isUnused(command, option)) {
            return new String[] {"Accepted, but without effect here."};
        }
        boolean isNamed = command.userObject() instanceof Endpoints.AskedByNameOnly;
        return Arrays.stream(option.description())
                .map(line -> withList(option, line))
                .map(line -> isNamed ? VARIABLE.matcher(line).replaceAll(" (default: none)") : line)
                .toArray(String[]::new);
    }

    /**
     * Returns the option with its description adapted for the help. Copies the option only if the description changes,
     * since a copy loses its link to the command.
     */
    private static OptionSpec described(CommandSpec command, OptionSpec option) {
        String[] description = description(command, option);
        return Arrays.equals(description, option.description())
                ? option
                : OptionSpec.builder(option).description(description).build();
    }

    private static String withList(OptionSpec option, String line) {
        return option.initialValue() instanceof List<?> values
                ? line.replace(
                        values.toString(), values.stream().map(Object::toString).collect(Collectors.joining(",")))
                : line;
    }

    private static final class Options implements IHelpSectionRenderer {
        @Override
        public String render(Help help) {
            return options(help);
        }
    }

    private static final class Examples implements IHelpSectionRenderer {
        @Override
        public String render(Help help) {
            return examples(help);
        }
    }

    private static String options(Help help) {
        List<OptionSpec> own = new ArrayList<>();
        List<OptionSpec> connection = new ArrayList<>();
        List<OptionSpec> common = new ArrayList<>();
        List<String> unused = new ArrayList<>();
        for (OptionSpec option : help.commandSpec().options()) {
            if (InheritedOptions.isUnused(help.commandSpec(), option)) {
                unused.add(option.longestName());
            } else if (ConnectionOptions.includes(option)) {
                connection.add(option);
            } else {
                (COMMON.contains(option.longestName()) ? common : own).add(option);
            }
        }
        boolean isAlone = own.isEmpty() && connection.isEmpty();
        return group(help, "", own)
                + group(help, "%nConnection options:%n", connection)
                + group(help, isAlone ? "" : "%nCommon options:%n", common)
                + listOfUnused(help, unused);
    }

    private static String listOfUnused(Help help, List<String> names) {
        if (names.isEmpty()) {
            return "";
        }
        StringBuilder text = new StringBuilder(String.format("%nAccepted, but without effect here:%n"));
        StringBuilder line = new StringBuilder(" ");
        for (String name : names) {
            if (line.length() + name.length()
                    >= help.commandSpec().usageMessage().width()) {
                text.append(line).append(System.lineSeparator());
                line = new StringBuilder(" ");
            }
            line.append(' ').append(name);
        }
        return text.append(line).append(System.lineSeparator()).toString();
    }

    private static String group(Help help, String heading, List<OptionSpec> options) {
        if (options.isEmpty()) {
            return "";
        }
        // Compute the column widths from all options, so that the groups are aligned.
        Help.Layout layout = help.createDefaultLayout(
                help.commandSpec().options(), help.commandSpec().positionalParameters(), help.colorScheme());
        for (OptionSpec option : options) {
            layout.addOption(described(help.commandSpec(), option), help.createDefaultParamLabelRenderer());
        }
        return String.format(heading) + layout;
    }

    /** Renders the examples without picocli's line wrapping, so that they can be copied. */
    private static String examples(Help help) {
        return Arrays.stream(help.commandSpec().usageMessage().footer())
                .map(line -> TypedName.in(String.format(line)) + System.lineSeparator())
                .collect(Collectors.joining());
    }
}
