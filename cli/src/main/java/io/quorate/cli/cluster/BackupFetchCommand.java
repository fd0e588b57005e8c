package io.quorate.cli.cluster;

import com.google.common.collect.Maps;
import io.quorate.admin.json.Json;
import io.quorate.admin.v1.Namespace;
import io.quorate.cli.backup.ArchiveOptions;
import io.quorate.cli.backup.ArchivedCluster;
import io.quorate.cli.backup.BackupOutput;
import io.quorate.cli.backup.BackupStore;
import io.quorate.cli.backup.NamespaceChoices;
import io.quorate.cli.backup.NamespaceState;
import io.quorate.cli.backup.RestorePointConverter;
import io.quorate.cli.backup.ScratchFolder;
import io.quorate.cli.command.ExitCode;
import io.quorate.cli.command.Uses;
import io.quorate.runtime.backup.BackupFile;
import io.quorate.runtime.backup.BackupInfo;
import io.quorate.runtime.backup.RestorePoint;
import io.quorate.server.catalog.CatalogInBackup;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate cluster backup fetch}. */
@Command(
        name = "fetch",
        description = {
            "Rebuilds the state at one point from scheduled backups, and writes it as an unencrypted backup file.",
            "The file has all namespaces, unless --namespace names one. If the backups of any end before the time in --at, the command fails.",
            "'quorate cluster restore' takes that file on each machine, so only this one needs the secret key and the store."
        },
        footer = {
            "  quorate cluster backup fetch s3://backups/shop before.backup --at 2027-01-31T14:05:09Z --identity backup.key",
            "  quorate cluster backup fetch backups - --at latest --identity backup.key | gzip > last.backup.gz"
        })
@Uses({Uses.JSON, Uses.NAMESPACE, "--group", NamespaceChoices.WITHOUT})
final class BackupFetchCommand extends ArchiveCommand {
    static final String AT_DESCRIPTION =
            "The state to rebuild: a time, such as 2027-01-31T14:05:09Z, a position, or 'latest'. A time without an offset is this machine's.";

    @Parameters(
            arity = "1..2",
            paramLabel = "[STORE] FILE",
            hideParamSyntax = true,
            description = ArchiveOptions.STORE_DESCRIPTION + " " + ClusterBackupCommand.FILE_DESCRIPTION)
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
        List<String> without = without();
        try (BackupStore store = store(location);
                BackupOutput output = new BackupOutput(file, out());
                ScratchFolder scratch = new ScratchFolder(options.scratch())) {
            ArchivedCluster cluster =
                    new ArchivedCluster(archiveIn(store, location), point, options, scratch.path(), err());
            BackupFile first = cluster.backup();
            Map<String, BackupFile> further = new TreeMap<>();
            List<String> leftOut = new ArrayList<>();
            if (!first.info().isApplication() && !isNarrowed()) {
                NamespaceState.Source source = cluster.namespaces();
                List<Namespace> all = CatalogInBackup.read(first).getNamespacesList();
                NamespaceChoices.requireKnown(without, all);
                for (Namespace saved : all) {
                    Optional<NamespaceState> state = saved.getEnding() || without.contains(saved.getName())
                            ? Optional.empty()
                            : find(source, saved);
                    if (state.isPresent()) {
                        further.put(saved.getName(), state.get().backup());
                    } else {
                        leftOut.add(saved.getName());
                    }
                }
            }
            output.writeAll(first, further);
            print(file, first.info(), Maps.transformValues(further, BackupFile::info), leftOut);
        }
        return ExitCode.DONE;
    }

    private static Optional<NamespaceState> find(NamespaceState.Source source, Namespace saved) throws IOException {
        try {
            return source.find(saved);
        } catch (IOException e) {
            throw new IOException(
                    "namespace %1$s: %2$s%nNo file was written. To fetch only the others, add --without %1$s"
                            .formatted(saved.getName(), e.getMessage()),
                    e);
        }
    }

    private void print(Path file, BackupInfo info, Map<String, BackupInfo> further, List<String> leftOut) {
        Json json = ClusterBackupCommand.addFurther(ClusterBackupCommand.json(file, info), further, leftOut);
        String text = "saved %s as of position %s, of %s, in %s%s"
                .formatted(
                        BackupText.subject(info.cluster(), namespace()),
                        info.position(),
                        Instant.ofEpochMilli(info.timeMillis()),
                        file,
                        BackupText.further(further, leftOut));
        (BackupOutput.isPipe(file) ? err() : out()).println(json() ? json : text);
    }
}
