package io.quorate.cli;

import io.quorate.cli.command.BaseCommand;
import io.quorate.cli.command.ExitCode;
import io.quorate.cli.manual.ManualPage;
import io.quorate.server.config.Version;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code quorate manual}. */
@Command(
        name = "manual",
        description = "Writes the manual pages of all commands, for 'man'.",
        footer = "  quorate manual ~/.local/share/man/man1 && man quorate-kv-get")
final class ManualCommand extends BaseCommand {

    @Parameters(paramLabel = "DIR", description = "The folder; created if it is missing.")
    private Path folder = Path.of("");

    @Override
    public Integer call() throws IOException {
        CommandLine all = Main.withAll(out(), err());
        all.setCommandName("quorate");
        Files.createDirectories(folder);
        write(all);
        return ExitCode.DONE;
    }

    private void write(CommandLine command) throws IOException {
        Path file = folder.resolve(ManualPage.name(command) + ".1");
        Files.writeString(file, ManualPage.of(command, "Quorate " + Version.TEXT));
        for (CommandLine below : command.getSubcommands().values()) {
            write(below);
        }
    }
}
