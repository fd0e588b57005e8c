package io.quorate.cli;

import io.quorate.admin.json.Json;
import io.quorate.cli.command.ExitCode;
import io.quorate.cli.command.JsonCommand;
import io.quorate.server.config.Version;
import picocli.CommandLine.Command;

/** {@code quorate version}. */
@Command(
        name = "version",
        description = "Shows the version of this command, as --version does.",
        footer = "  quorate version --json")
final class VersionCommand extends JsonCommand {

    @Override
    public Integer call() {
        report(new Json().put("version", Version.TEXT), "quorate " + Version.TEXT);
        return ExitCode.DONE;
    }
}
