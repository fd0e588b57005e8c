package io.quorate.cli.cluster;

import io.quorate.admin.json.Json;
import io.quorate.backup.archive.Archive;
import io.quorate.backup.archive.ArchiveId;
import io.quorate.backup.archive.Sha256;
import io.quorate.backup.archive.SnapshotSurvey;
import io.quorate.backup.restore.Coverage;
import io.quorate.backup.restore.Verifier;
import io.quorate.cli.backup.ArchiveOptions;
import io.quorate.cli.backup.BackupInput;
import io.quorate.cli.backup.BackupStore;
import io.quorate.cli.backup.OpenArchive;
import io.quorate.cli.backup.RestorePointConverter;
import io.quorate.cli.backup.ScratchFolder;
import io.quorate.cli.backup.ScratchState;
import io.quorate.cli.command.Amount;
import io.quorate.cli.command.ExitCode;
import io.quorate.cli.command.GivenOptions;
import io.quorate.kv.state.KeptWindow;
import io.quorate.runtime.backup.BackupFile;
import io.quorate.runtime.backup.BackupInfo;
import io.quorate.runtime.backup.RestorePoint;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate cluster backup verify}. */
@Command(
        name = "verify",
        description = {
            "Proves that scheduled backups can be restored. It exits with 1, and names each object that is missing, cut or changed, and each gap.",
            "It reads every object, restores the oldest snapshot into a scratch folder, and replays the log. On the way it compares"
                    + " the digest of that state with each later snapshot, and with digests of the running cluster.",
            "An application's objects are checked, but its commands are not applied. A file of 'quorate cluster backup' can be verified too."
        },
        footer = {
            "  quorate cluster backup verify --config quorate.toml --identity backup.key",
            "  quorate cluster backup verify s3://backups/shop --identity backup.key --json",
            "  quorate cluster backup verify backups --identity backup.key --since latest",
            "  quorate cluster backup verify monday.backup"
        })
final class BackupVerifyCommand extends ArchiveCommand {
    @Parameters(
            paramLabel = "STORE",
            arity = "0..1",
            description =
                    ArchiveOptions.STORE_DESCRIPTION + " Or a backup file; - is standard input.")
    private @Nullable String location;

    @Option(
            names = "--since",
            paramLabel = "POINT",
            converter = RestorePointConverter.class,
            description =
                    "Only what is needed from this time or position on; 'latest' begins at the newest snapshot.")
    private @Nullable RestorePoint since;

    @Override
    public Integer call() throws IOException {
        if (location != null && BackupInput.isFile(location)) {
            GivenOptions.of(spec)
                    .refuse(
                            "is for scheduled backups, not for a file",
                            "--since",
                            ArchiveOptions.OF);
            return verifyFile(location);
        }
        try (BackupStore store = store(location)) {
            Archive archive = archiveIn(store, location);
            Verifier.Report report;
            try (OpenArchive open = options.open(archive, err())) {
                report = open.verify(Optional.ofNullable(since));
            }
            print(archive.id(), report, Coverage.of(archive, SnapshotSurvey.of(archive)).ranges());
            return report.isIntact() ? ExitCode.DONE : ExitCode.FAILED;
        }
    }

    private int verifyFile(String name) throws IOException {
        try (ScratchFolder scratch = new ScratchFolder(options.scratch())) {
            BackupFile backup = BackupInput.open(name, scratch.path(), err());
            BackupInfo info = backup.info();
            Optional<String> digest =
                    info.isApplication()
                            ? Optional.empty()
                            : Optional.of(restoredDigest(backup, scratch.path()));
            Json json = ClusterBackupCommand.json(Path.of(name), info).put("intact", true);
            digest.ifPresent(hex -> json.put("digest", hex));
            report(
                    json,
                    "intact: cluster %s as of position %s%s"
                            .formatted(
                                    info.cluster(),
                                    info.position(),
                                    digest.map(hex -> ", digest " + hex).orElse("")));
            return ExitCode.DONE;
        }
    }

    private static String restoredDigest(BackupFile backup, Path scratch) throws IOException {
        try (ScratchState state = new ScratchState(scratch, KeptWindow.DEFAULT);
                InputStream in = backup.state(done -> {});
                InputStream again = backup.state(done -> {})) {
            state.machine().restore(backup.info().position(), in);
            String digest = Verifier.digestOf(state.machine());
            if (!digest.equals(Sha256.of(again::transferTo))) {
                throw new IOException(
                        "the state that is restored from "
                                + backup.path()
                                + " has another digest than the saved one");
            }
            return digest;
        }
    }

    private void print(ArchiveId id, Verifier.Report report, List<Coverage.Range> ranges) {
        Json json =
                new Json()
                        .put("of", id.toString())
                        .put("intact", report.isIntact())
                        .put("snapshots", report.snapshots())
                        .put("logObjects", report.logObjects())
                        .put("digestsCompared", report.digestsCompared())
                        .put("ranges", ranges.stream().map(BackupListCommand::json).toList())
                        .put("gaps", report.gaps())
                        .put("problems", report.problems());
        report.digest()
                .ifPresent(digest -> json.put("position", report.position()).put("digest", digest));
        report(json, () -> printText(id, report, ranges));
    }

    private void printText(ArchiveId id, Verifier.Report report, List<Coverage.Range> ranges) {
        out().printf(
                        "%s: read %s and %s, and compared %s%n",
                        id,
                        Amount.of(report.snapshots(), "snapshots"),
                        Amount.of(report.logObjects(), "log objects"),
                        Amount.of(report.digestsCompared(), "digests"));
        report.digest()
                .ifPresent(
                        digest ->
                                out().printf(
                                                "the state at position %s has the digest %s%n",
                                                report.position(), digest));
        if (report.problems().isEmpty()) {
            ranges.forEach(range -> out().println(BackupListCommand.text(range)));
            out().println(report.isIntact() ? "intact" : "INCOMPLETE:");
        } else {
            out().println("DAMAGED; what lies before a damaged object can still be restored:");
            report.problems().forEach(problem -> out().println("  " + problem));
        }
        report.gaps().forEach(gap -> out().println("  " + gap));
    }
}
