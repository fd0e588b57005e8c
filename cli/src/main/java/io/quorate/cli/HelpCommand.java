package io.quorate.cli;

import io.quorate.cli.command.BaseCommand;
import io.quorate.cli.command.ExitCode;
import io.quorate.cli.command.UsageException;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code quorate help}. */
@Command(
        name = "help",
        description = "Shows the help of a command, as --help does.",
        footer = {"  quorate help", "  quorate help kv get"})
final class HelpCommand extends BaseCommand {

    @Parameters(paramLabel = "COMMAND", arity = "0..*", description = "The command, such as 'kv get'.")
    private List<String> words = new ArrayList<>();

    @Override
    public Integer call() {
        CommandLine shown = Main.withAll(out(), err());
        for (String word : words) {
            CommandLine below = shown.getSubcommands().get(word);
            if (below == null) {
                String group = shown.getCommandSpec().qualifiedName();
                throw new UsageException("there is no command '%s %s'; see '%s --help'".formatted(group, word, group));
            }
            shown = below;
        }
        shown.usage(shown.getOut());
        return ExitCode.DONE;
    }
}
