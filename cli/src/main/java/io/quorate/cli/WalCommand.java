package io.quorate.cli;

import io.quorate.admin.json.Json;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.Providers;
import io.quorate.api.RecordSummary;
import io.quorate.api.StorageProvider;
import io.quorate.api.StorageReport;
import io.quorate.cli.command.Amount;
import io.quorate.cli.command.CommandRunner;
import io.quorate.cli.command.ExitCode;
import io.quorate.cli.command.JsonCommand;
import io.quorate.cli.command.Table;
import io.quorate.cli.command.TypedName;
import io.quorate.cli.command.UsageException;
import io.quorate.cli.command.Uses;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.node.NodeTrial;
import io.quorate.server.node.RecoveryAdvice;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ScopeType;

/** {@code quorate wal}. */
@Command(
        name = "wal",
        description = "Inspects the log of a stopped node. Changes nothing.",
        footer = {
            "  quorate wal inspect data/node-1",
            "  quorate wal inspect data/node-1 --records 20 --json",
            "  quorate wal verify data/node-1"
        })
final class WalCommand extends JsonCommand {

    @Option(
            names = "--storage",
            paramLabel = "NAME",
            scope = ScopeType.INHERIT,
            description = "The storage that wrote the log (default: ${DEFAULT-VALUE}).")
    private String storage = "wal";

    @Override
    public Integer call() {
        throw new UsageException("use 'quorate wal inspect DIR' or 'quorate wal verify DIR'");
    }

    @Command(
            name = "inspect",
            mixinStandardHelpOptions = true,
            description = {
                "Shows the node, files, positions, epochs and snapshots of a log.",
                "Exit code 1 if it is damaged."
            },
            footer = {
                "  quorate wal inspect data/node-1",
                "  quorate wal inspect data/node-1 --records 20"
            })
    @Uses({Uses.JSON, "--storage"})
    int inspect(
            @Parameters(paramLabel = "DIR", description = "A node's folder.") Path directory,
            @Option(
                            names = "--records",
                            paramLabel = "N",
                            defaultValue = "0",
                            description = "Also shows the newest N records.")
                    int records) {
        if (records < 0) {
            throw new UsageException("--records " + records + " is negative");
        }
        return readAndReport(directory, new LogContents(records), true);
    }

    @Command(
            name = "verify",
            mixinStandardHelpOptions = true,
            description = {
                "Verifies everything that the node reads at startup, including its store.",
                "Exit code 1 if it would not start; the output gives the reason, and "
                        + "locates any damage."
            },
            footer = "  quorate wal verify data/node-1 --json")
    @Uses({Uses.JSON, "--storage"})
    int verify(@Parameters(paramLabel = "DIR", description = "A node's folder.") Path directory) {
        return readAndReport(directory, new LogContents(0), false);
    }

    /**
     * Reads the log and prints the outcome.
     *
     * @param inspect true to list the contents; false to check that the node would start
     */
    private int readAndReport(Path directory, LogContents contents, boolean inspect) {
        StorageProvider provider =
                UsageException.ifInvalid(() -> Providers.storages().named(storage));
        try {
            Path log = storageIn(directory);
            StorageReport report = read(provider, log, contents);
            if (inspect) {
                report(asJson(report, contents), () -> print(out(), report, contents));
                return ExitCode.DONE;
            }
            Optional<String> refusal = refusal(directory, provider, log, report);
            if (refusal.isPresent()) {
                report(
                        new Json().put("sound", false).put("problem", refusal.get()),
                        "the node does not start: " + refusal.get());
                return ExitCode.FAILED;
            }
            String records = Amount.of(contents.count(), "records");
            report(
                    asJson(report, contents),
                    "sound: " + records + ", " + Amount.of(contents.bytes(), "bytes"));
            return ExitCode.DONE;
        } catch (ConsensusException e) {
            if (!(e.error() instanceof ConsensusError.Corrupt damage)) {
                throw e;
            }
            reportDamage(directory, damage);
            return ExitCode.FAILED;
        }
    }

    /**
     * Reads the log. If the cluster has changed its engine, reads it a second time, to decode each
     * log group with the engine that wrote it.
     */
    private static StorageReport read(StorageProvider provider, Path log, LogContents contents) {
        StorageReport report = provider.inspect(log, contents);
        SortedMap<Integer, String> engines = NodeTrial.engines(provider, log, report);
        if (engines.containsValue(report.engine())) {
            return report;
        }
        contents.restartWith(engines);
        provider.inspect(log, contents);
        return new StorageReport(
                report.cluster(),
                report.node(),
                Objects.requireNonNull(engines.get(engines.lastKey())),
                report.incarnation(),
                report.files(),
                report.groups().stream()
                        .filter(group -> engines.containsKey(group.group()))
                        .toList());
    }

    /** Why the node would refuse to start although its log is readable; empty if it would start. */
    private static Optional<String> refusal(
            Path directory, StorageProvider provider, Path log, StorageReport report) {
        try {
            NodeTrial.run(directory, provider, log, report);
            return Optional.empty();
        } catch (RuntimeException e) {
            if (e instanceof ConsensusException known
                    && known.error() instanceof ConsensusError.Corrupt) {
                throw e;
            }
            return Optional.of(CommandRunner.message(e));
        }
    }

    /** The folder of the log: the subfolder for consensus, if this is a node's data directory. */
    private static Path storageIn(Path directory) {
        Path within = directory.resolve(NodeConfig.CONSENSUS_FOLDER);
        return Files.isDirectory(within) ? within : directory;
    }

    private void reportDamage(Path directory, ConsensusError.Corrupt damage) {
        String advice = TypedName.in(RecoveryAdvice.withoutConfig(directory, damage));
        report(
                new Json()
                        .put("sound", false)
                        .put("file", damage.file())
                        .put("offset", damage.offset())
                        .put("problem", damage.detail())
                        .put("cure", advice),
                "damaged: %s at offset %s: %s%n%s"
                        .formatted(damage.file(), damage.offset(), damage.detail(), advice));
    }

    private static void print(PrintWriter out, StorageReport report, LogContents contents) {
        out.printf(
                "node %s of cluster %s, engine %s, incarnation %s%n",
                report.node(), report.cluster(), report.engine(), report.incarnation());
        Table files = new Table("file", "bytes", "");
        for (StorageReport.FileReport file : report.files()) {
            files.row(Path.of(file.name()).getFileName(), file.bytes(), file.detail());
        }
        files.print(out);
        for (StorageReport.GroupReport group : report.groups()) {
            String snapshot =
                    group.snapshot()
                            .map(
                                    found ->
                                            "snapshot at position %s of %s bytes"
                                                    .formatted(found.position(), found.size()))
                            .orElse("no snapshot");
            out.printf(
                    "group %s: records %s to %s, %s, %s%n",
                    group.group(),
                    group.firstLsn(),
                    group.lastLsn(),
                    contents.of(group.group()),
                    snapshot);
        }
        if (!contents.newest().isEmpty()) {
            Table records = new Table("group", "record", "bytes", "positions", "epoch", "");
            for (LogContents.Line line : contents.newest()) {
                RecordSummary summary = line.summary();
                records.row(
                        line.group(),
                        line.lsn(),
                        line.bytes(),
                        summary.firstPosition() + " to " + summary.lastPosition(),
                        summary.epoch(),
                        summary.kind());
            }
            records.print(out);
        }
    }

    private static Json asJson(StorageReport report, LogContents contents) {
        List<Json> files = new ArrayList<>();
        for (StorageReport.FileReport file : report.files()) {
            files.add(
                    new Json()
                            .put("file", file.name())
                            .put("bytes", file.bytes())
                            .put("detail", file.detail()));
        }
        List<Json> groups = new ArrayList<>();
        report.groups().forEach(group -> groups.add(asJson(group, contents.of(group.group()))));
        List<Json> records = contents.newest().stream().map(LogContents.Line::json).toList();
        return new Json()
                .put("sound", true)
                .put("cluster", report.cluster())
                .put("node", report.node().value())
                .put("engine", report.engine())
                .put("incarnation", report.incarnation())
                .put("records", contents.count())
                .put("bytes", contents.bytes())
                .put("files", files)
                .put("groups", groups)
                .put("newest", records);
    }

    private static Json asJson(StorageReport.GroupReport group, LogContents.Span span) {
        return new Json()
                .put("group", group.group())
                .put("firstRecord", group.firstLsn())
                .put("lastRecord", group.lastLsn())
                .put("firstPosition", span.firstPosition())
                .put("lastPosition", span.lastPosition())
                .put("firstEpoch", span.firstEpoch())
                .put("lastEpoch", span.lastEpoch())
                .put(
                        "snapshotPosition",
                        group.snapshot().map(snapshot -> snapshot.position()).orElse(0L));
    }
}
