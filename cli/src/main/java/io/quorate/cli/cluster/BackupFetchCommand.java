package io.quorate.cli.cluster;

import io.quorate.admin.json.Json;
import io.quorate.backup.restore.StateRestore;
import io.quorate.cli.backup.ArchiveOptions;
import io.quorate.cli.backup.BackupOutput;
import io.quorate.cli.backup.BackupStore;
import io.quorate.cli.backup.OpenArchive;
import io.quorate.cli.backup.RestorePointConverter;
import io.quorate.cli.command.ExitCode;
import io.quorate.runtime.backup.BackupOrigin;
import io.quorate.runtime.backup.RestorePoint;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate cluster backup fetch}. */
@Command(
        name = "fetch",
        description = {
            "Rebuilds one state from scheduled backups, and writes it as an unencrypted backup file.",
            "'quorate cluster restore' takes that file on each machine, so only this one needs the secret key and the store."
        },
        footer = {
            "  quorate cluster backup fetch s3://backups/shop before.backup --at 2027-01-31T14:05:09Z --identity backup.key",
            "  quorate cluster backup fetch backups - --at latest --identity backup.key | gzip > last.backup.gz"
        })
final class BackupFetchCommand extends ArchiveCommand {
    static final String AT_DESCRIPTION =
            "The state to rebuild: a time, such as 2027-01-31T14:05:09Z, a position, or 'latest'. A time without an offset is this machine's.";

    @Parameters(
            arity = "1..2",
            paramLabel = "[STORE] FILE",
            hideParamSyntax = true,
            description =
                    ArchiveOptions.STORE_DESCRIPTION + " " + ClusterBackupCommand.FILE_DESCRIPTION)
    private List<String> words = new ArrayList<>();

    @Option(
            names = "--at",
            required = true,
            paramLabel = "POINT",
            converter = RestorePointConverter.class,
            description = AT_DESCRIPTION)
    private RestorePoint point = RestorePoint.LATEST;

    @Override
    public Integer call() throws IOException {
        String location = words.size() > 1 ? words.get(0) : null;
        Path file = Path.of(words.get(words.size() - 1));
        StateRestore.Result result;
        List<String> leftOut;
        try (BackupStore store = store(location);
                BackupOutput output = new BackupOutput(file, out());
                OpenArchive open = options.open(archiveIn(store, location), err())) {
            leftOut = namespacesBeside(store, open.reader().archive());
            result = open.save(point, output);
        }
        BackupOrigin origin = result.snapshot().origin();
        Json json =
                new Json()
                        .put("file", file)
                        .put("cluster", origin.cluster())
                        .put("position", result.position())
                        .put("timeMillis", result.timeMillis())
                        .put("application", origin.isApplication())
                        .put("leftOut", leftOut);
        String text =
                "saved %s as of position %s, of %s, in %s"
                        .formatted(
                                BackupText.subject(origin.cluster().name(), namespace()),
                                result.position(),
                                Instant.ofEpochMilli(result.timeMillis()),
                                file);
        (BackupOutput.isPipe(file) ? err() : out()).println(json() ? json : text);
        ClusterBackupCommand.warnOfLack(err(), leftOut);
        return ExitCode.DONE;
    }
}
