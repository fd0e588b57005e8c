package io.quorate.cli;

import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.Providers;
import io.quorate.api.RecordSummary;
import io.quorate.api.StorageProvider;
import io.quorate.api.StorageReport;
import io.quorate.cli.command.Amount;
import io.quorate.cli.command.CommandRunner;
import io.quorate.cli.command.ExitCode;
import io.quorate.cli.command.Table;
import io.quorate.cli.command.TypedName;
import io.quorate.cli.command.UsageException;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.json.Json;
import io.quorate.server.node.Cure;
import io.quorate.server.node.NodeTrial;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;

/** {@code quorate wal}. */
@Command(
        name = "wal",
        description = "Inspects the log of a stopped node. Changes nothing.",
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {
            "  quorate wal inspect data/node-1",
            "  quorate wal inspect data/node-1 --records 20 --json",
            "  quorate wal verify data/node-1"
        })
final class WalCommand implements Runnable {

    @Spec private CommandSpec spec = CommandSpec.create();

    @Option(
            names = "--storage",
            paramLabel = "NAME",
            scope = ScopeType.INHERIT,
            description = "The storage that wrote it (default: ${DEFAULT-VALUE}).")
    private String storage = "wal";

    @Option(names = "--json", scope = ScopeType.INHERIT, description = "Prints one JSON object.")
    private boolean json;

    @Override
    public void run() {
        throw new UsageException("use 'quorate wal inspect DIR' or 'quorate wal verify DIR'");
    }

    @Command(
            name = "inspect",
            description = {
                "Shows its node, files, positions, epochs and snapshots.",
                "Exit code 1 if it is damaged."
            },
            mixinStandardHelpOptions = true,
            footerHeading = "%nExamples:%n",
            footer = {
                "  quorate wal inspect data/node-1",
                "  quorate wal inspect data/node-1 --records 20"
            })
    int inspect(
            @Parameters(paramLabel = "DIR", description = "A node's folder.") Path directory,
            @Option(
                            names = "--records",
                            paramLabel = "N",
                            defaultValue = "0",
                            description = "Also shows the newest N records.")
                    int records) {
        return look(directory, new LogContents(Math.max(0, records)), true);
    }

    @Command(
            name = "verify",
            description = {
                "Reads and checks all that the node reads when it starts, its store included.",
                "Exit code 1 if it would not start; the output says why, and where damage is."
            },
            mixinStandardHelpOptions = true,
            footerHeading = "%nExample:%n",
            footer = "  quorate wal verify data/node-1 --json")
    int verify(@Parameters(paramLabel = "DIR", description = "A node's folder.") Path directory) {
        return look(directory, new LogContents(0), false);
    }

    private int look(Path directory, LogContents contents, boolean all) {
        StorageProvider provider;
        try {
            provider = Providers.storages().named(storage);
        } catch (IllegalArgumentException e) {
            throw new UsageException(CommandRunner.message(e));
        }
        PrintWriter out = spec.commandLine().getOut();
        StorageReport report;
        try {
            Path log = storageIn(directory);
            report = read(provider, log, contents);
            Optional<String> refusal =
                    all ? Optional.empty() : refusal(directory, provider, log, report);
            if (refusal.isPresent()) {
                out.println(
                        json
                                ? new Json().put("sound", false).put("problem", refusal.get())
                                : "the node does not start: " + refusal.get());
                return ExitCode.FAILED;
            }
        } catch (ConsensusException e) {
            if (!(e.error() instanceof ConsensusError.Corrupt)) {
                throw e;
            }
            damaged(out, directory, (ConsensusError.Corrupt) e.error());
            return ExitCode.FAILED;
        }
        if (json) {
            out.println(asJson(report, contents));
        } else if (all) {
            print(out, report, contents);
        } else {
            out.println(
                    "sound: "
                            + Amount.of(contents.count(), "records")
                            + ", "
                            + Amount.of(contents.bytes(), "bytes"));
        }
        return ExitCode.DONE;
    }

    /** After a change of engines, only the storage's note tells which engine wrote which log. */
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

    /** Why the node would not start, though its log can be read; empty if it would. */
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

    /** A node's folder has its storage in a subfolder. */
    private static Path storageIn(Path directory) {
        Path within = directory.resolve(NodeConfig.CONSENSUS_FOLDER);
        return Files.isDirectory(within) ? within : directory;
    }

    private void damaged(PrintWriter out, Path directory, ConsensusError.Corrupt damage) {
        String cure = TypedName.in(Cure.withoutConfig(directory, damage));
        out.println(
                json
                        ? new Json()
                                .put("sound", false)
                                .put("file", damage.file())
                                .put("offset", damage.offset())
                                .put("problem", damage.detail())
                                .put("cure", cure)
                        : "damaged: "
                                + damage.file()
                                + " at offset "
                                + damage.offset()
                                + ": "
                                + damage.detail()
                                + System.lineSeparator()
                                + cure);
    }

    private static void print(PrintWriter out, StorageReport report, LogContents contents) {
        out.println(
                "node "
                        + report.node()
                        + " of cluster "
                        + report.cluster()
                        + ", engine "
                        + report.engine()
                        + ", incarnation "
                        + report.incarnation());
        Table files = new Table("file", "bytes", "");
        report.files()
                .forEach(
                        file ->
                                files.row(
                                        Path.of(file.name()).getFileName(),
                                        file.bytes(),
                                        file.detail()));
        files.print(out);
        for (StorageReport.GroupReport group : report.groups()) {
            LogContents.Span span = contents.of(group.group());
            out.println(
                    "group "
                            + group.group()
                            + ": records "
                            + group.firstLsn()
                            + " to "
                            + group.lastLsn()
                            + ", "
                            + span
                            + group.snapshot()
                                    .map(
                                            snapshot ->
                                                    ", snapshot at position "
                                                            + snapshot.position()
                                                            + " of "
                                                            + snapshot.size()
                                                            + " bytes")
                                    .orElse(", no snapshot"));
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
        report.files()
                .forEach(
                        file ->
                                files.add(
                                        new Json()
                                                .put("file", file.name())
                                                .put("bytes", file.bytes())
                                                .put("detail", file.detail())));
        List<Json> groups = new ArrayList<>();
        report.groups().forEach(group -> groups.add(asJson(group, contents.of(group.group()))));
        List<Json> records = new ArrayList<>();
        contents.newest().forEach(line -> records.add(line.json()));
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
