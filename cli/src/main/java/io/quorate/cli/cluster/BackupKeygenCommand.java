package io.quorate.cli.cluster;

import io.quorate.admin.json.Json;
import io.quorate.backup.archive.Identities;
import io.quorate.cli.backup.BackupOutput;
import io.quorate.cli.command.BaseCommand;
import io.quorate.cli.command.ExitCode;
import io.quorate.cli.command.UsageException;
import io.quorate.cli.command.Uses;
import io.quorate.runtime.backup.StagedFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code quorate cluster backup keygen}. */
@Command(
        name = "keygen",
        description = {
            "Creates a key for scheduled backups, as age-keygen does, and prints its public half for backup.recipients.",
            "Keep the file away from the nodes, and in two places: without it, no backup can be read."
        },
        footer = {"  quorate cluster backup keygen backup.key", "  quorate cluster backup keygen backup.key --json"})
@Uses(Uses.JSON)
final class BackupKeygenCommand extends BaseCommand {
    @Parameters(
            paramLabel = "FILE",
            description = "The new file for the secret key; an existing one is never overwritten.")
    private Path file = Path.of("");

    @Override
    public Integer call() throws IOException {
        if (BackupOutput.isPipe(file)) {
            throw new UsageException("name a file for the secret key");
        }
        Identities.NewKey key = Identities.generate();
        try (StagedFile staged = StagedFile.ofCommand(file)) {
            staged.out().write(key.identityFile().getBytes(StandardCharsets.US_ASCII));
            staged.publish();
        }
        report(new Json().put("file", file).put("recipient", key.recipient()), key.recipient());
        return ExitCode.DONE;
    }
}
