package io.quorate.cli.cluster;

import io.quorate.admin.json.Json;
import io.quorate.backup.archive.Archive;
import io.quorate.backup.archive.Sha256;
import io.quorate.backup.restore.Verifier;
import io.quorate.cli.backup.ArchiveOptions;
import io.quorate.cli.backup.BackupInput;
import io.quorate.cli.backup.BackupStore;
import io.quorate.cli.backup.RestorePointConverter;
import io.quorate.cli.backup.ScratchFolder;
import io.quorate.cli.backup.ScratchState;
import io.quorate.cli.backup.ServerBackups;
import io.quorate.cli.backup.Verification;
import io.quorate.cli.command.Amount;
import io.quorate.cli.command.ExitCode;
import io.quorate.cli.command.GivenOptions;
import io.quorate.cli.command.OptionValues;
import io.quorate.cli.command.TypedName;
import io.quorate.config.reader.BackupTable;
import io.quorate.kv.state.KeptWindow;
import io.quorate.runtime.backup.BackupFile;
import io.quorate.runtime.backup.BackupInfo;
import io.quorate.runtime.backup.RestorePoint;
import io.quorate.support.OpenParts;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate cluster backup verify}. */
@Command(
        name = "verify",
        description = {
            "Proves that scheduled backups can be restored. It exits with 1, and names each object that is missing, cut or changed, and each gap. It also fails for stale backups, which may lack recent writes.",
            "It reads every object, restores the oldest snapshot into a scratch folder, and replays the log. On the way it compares"
                    + " the digest of that state with each later snapshot, and with digests of the running cluster.",
            "It covers every namespace of the cluster, unless --namespace names one.",
            "An application's objects are checked, but its commands are not applied. A file of 'quorate cluster backup' can be verified too, with each namespace in it."
        },
        footer = {
            "  quorate cluster backup verify --config quorate.toml --identity backup.key",
            "  quorate cluster backup verify s3://backups/shop --identity backup.key --json",
            "  quorate cluster backup verify backups --identity backup.key --since latest",
            "  quorate cluster backup verify old-backups --identity backup.key --max-age 365d",
            "  quorate cluster backup verify monday.backup"
        })
final class BackupVerifyCommand extends ArchiveCommand {
    private static final String MAX_AGE = "--max-age";

    /** Many heartbeats, and room for the clocks of two machines to differ. */
    private static final Duration DELAY_MAX = Duration.ofMinutes(1);

    @Parameters(
            paramLabel = "STORE",
            arity = "0..1",
            description = ArchiveOptions.STORE_DESCRIPTION + " Or a backup file; - is standard input.")
    private @Nullable String location;

    @Option(
            names = "--since",
            paramLabel = "POINT",
            converter = RestorePointConverter.class,
            description =
                    "Only what is needed from this time or position on; 'latest' begins at the newest snapshot. A position holds only for default, or the one --namespace.")
    private @Nullable RestorePoint since;

    @Option(
            names = MAX_AGE,
            paramLabel = "TIME",
            description =
                    "Backups that end longer ago are stale (default: 1m, plus twice the backup.log_interval of --config).")
    private @Nullable String maxAge;

    @Override
    public Integer call() throws IOException {
        if (location != null && BackupInput.isFile(location)) {
            GivenOptions.of(spec)
                    .refuse("is for scheduled backups, not for a file", "--since", MAX_AGE, ArchiveOptions.OF);
            return verifyFile(location);
        }
        try (BackupStore store = store(location)) {
            Archive archive = archiveIn(store, location);
            Verification verification =
                    new Verification(options, Optional.ofNullable(since), ageMax(), logInterval(), err());
            List<Verification.Result> results =
                    isNarrowed() ? List.of(verification.of(archive)) : verification.ofCluster(archive);
            List<String> leftOut = new ArrayList<>(namespacesBeside(store, archive));
            results.forEach(result -> leftOut.remove(result.namespace()));
            report(json(results, leftOut), () -> print(results, leftOut));
            return faulty(results).isEmpty() ? ExitCode.DONE : ExitCode.FAILED;
        }
    }

    private Duration ageMax() {
        if (maxAge != null) {
            return OptionValues.time(MAX_AGE, maxAge);
        }
        return DELAY_MAX.plus(logInterval().multipliedBy(2));
    }

    private Duration logInterval() {
        return config().isEmpty() ? Duration.ZERO : BackupTable.typed(config()).duration("log_interval");
    }

    private int verifyFile(String name) throws IOException {
        try (OpenParts temporary = new OpenParts()) {
            BackupInput input = BackupInput.open(name, options.scratch(), temporary, err());
            BackupInfo info = input.first().info();
            Json json = ClusterBackupCommand.json(Path.of(name), info).put("intact", true);
            String text = "intact: cluster %s as of position %s".formatted(info.cluster(), info.position());
            if (!info.isApplication()) {
                String digest = restoredDigest(input.first(), input.name());
                Map<String, BackupInfo> further = new LinkedHashMap<>();
                for (Map.Entry<String, BackupFile> each : input.further().entrySet()) {
                    restoredDigest(each.getValue(), "namespace " + each.getKey() + " in " + input.name());
                    further.put(each.getKey(), each.getValue().info());
                }
                List<String> leftOut = new ArrayList<>(ServerBackups.furtherNamespaces(input.first()));
                leftOut.removeAll(further.keySet());
                ClusterBackupCommand.addFurther(json.put("digest", digest), further, leftOut);
                text += ", digest " + digest + BackupText.further(further, leftOut);
            }
            report(json, text);
            return ExitCode.DONE;
        }
    }

    private String restoredDigest(BackupFile backup, String name) throws IOException {
        try (ScratchFolder scratch = new ScratchFolder(options.scratch());
                ScratchState state = new ScratchState(scratch.path(), KeptWindow.DEFAULT);
                InputStream in = backup.state(done -> {});
                InputStream again = backup.state(done -> {})) {
            state.machine().restore(backup.info().position(), in);
            String digest = Verifier.digestOf(state.machine());
            if (!digest.equals(Sha256.of(again::transferTo))) {
                throw new IOException(
                        "the state that is restored from " + name + " has another digest than the saved one");
            }
            return digest;
        }
    }

    private static List<String> faulty(List<Verification.Result> results) {
        return results.stream()
                .filter(result -> !result.isGood())
                .map(Verification.Result::namespace)
                .toList();
    }

    /** The first archive, with the verdict on all, and the others within it. */
    private static Json json(List<Verification.Result> results, List<String> leftOut) {
        return json(results.get(0), faulty(results).isEmpty())
                .put(
                        "namespaces",
                        results.stream()
                                .skip(1)
                                .map(each -> json(each, each.isGood()).put("name", each.namespace()))
                                .toList())
                .put("leftOut", leftOut);
    }

    private static Json json(Verification.Result result, boolean isIntact) {
        Verifier.Report report = result.report();
        Json json = new Json()
                .put("of", result.id().toString())
                .put("intact", isIntact)
                .put("snapshots", report.snapshots())
                .put("logObjects", report.logObjects())
                .put("digestsCompared", report.digestsCompared())
                .put(
                        "ranges",
                        result.ranges().stream().map(BackupListCommand::json).toList())
                .put("gaps", report.gaps())
                .put("problems", report.problems());
        result.staleness().ifPresent(why -> json.put("stale", why));
        report.digest()
                .ifPresent(digest -> json.put("position", report.position()).put("digest", digest));
        return json;
    }

    private void print(List<Verification.Result> results, List<String> leftOut) {
        if (results.size() == 1) {
            print(results.get(0));
        } else {
            for (Verification.Result result : results) {
                out().println("namespace " + result.namespace());
                print(result);
                out().println();
            }
        }
        if (!leftOut.isEmpty()) {
            out().println("left out, as deleted or not asked for; --namespace verifies each: "
                    + String.join(", ", leftOut));
        }
        List<String> faulty = faulty(results);
        if (faulty.isEmpty()) {
            out().println("intact");
        } else if (results.size() > 1) {
            out().printf(
                            "FAILED for %s of %s namespaces: %s%n",
                            faulty.size(), results.size(), String.join(", ", faulty));
        }
        if (results.stream().anyMatch(result -> result.staleness().isPresent())) {
            out().println(TypedName.in(
                    "Stale backups can be restored. If the cluster runs, 'quorate status' says why its uploads fail; if their age is expected, raise "
                            + MAX_AGE
                            + "."));
        }
    }

    private void print(Verification.Result result) {
        Verifier.Report report = result.report();
        if (report.isIntact() && report.snapshots() == 0) {
            out().println("it is being created, and needs no backup yet");
            return;
        }
        out().printf(
                        "%s: read %s and %s, and compared %s%n",
                        result.id(),
                        Amount.of(report.snapshots(), "snapshots"),
                        Amount.of(report.logObjects(), "log objects"),
                        Amount.of(report.digestsCompared(), "digests"));
        report.digest()
                .ifPresent(digest ->
                        out().printf("the state at position %s has the digest %s%n", report.position(), digest));
        if (report.problems().isEmpty()) {
            result.ranges().forEach(range -> out().println(BackupListCommand.text(range)));
            if (!report.isIntact()) {
                out().println("INCOMPLETE:");
            }
        } else {
            out().println(
                            report.snapshots() == 0
                                    ? "CANNOT BE READ:"
                                    : "DAMAGED; what lies before a damaged object can still be restored:");
            report.problems().forEach(problem -> out().println("  " + problem));
        }
        report.gaps().forEach(gap -> out().println("  " + gap));
        result.staleness().ifPresent(why -> out().println("STALE: " + why));
    }
}
