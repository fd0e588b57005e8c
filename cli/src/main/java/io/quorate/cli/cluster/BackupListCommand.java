package io.quorate.cli.cluster;

import io.quorate.admin.json.Json;
import io.quorate.backup.archive.Archive;
import io.quorate.backup.archive.ArchiveId;
import io.quorate.backup.archive.LogName;
import io.quorate.backup.archive.SnapshotIndex;
import io.quorate.backup.archive.SnapshotSurvey;
import io.quorate.backup.restore.Coverage;
import io.quorate.cli.backup.ArchiveOptions;
import io.quorate.cli.backup.BackupStore;
import io.quorate.cli.backup.CommandListing;
import io.quorate.cli.backup.OpenArchive;
import io.quorate.cli.backup.RestorePointConverter;
import io.quorate.cli.command.ExitCode;
import io.quorate.cli.command.Table;
import io.quorate.cli.command.Warning;
import io.quorate.runtime.backup.RestorePoint;
import io.quorate.server.backup.NamespaceArchive;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate cluster backup list}. */
@Command(
        name = "list",
        description = {
            "Lists what scheduled backups can restore: ranges of time and positions, and snapshots.",
            "It covers every namespace, unless --namespace names one. A position in --since or --until holds only for default, or the one --namespace.",
            "With the secret key, it also lists the destructive commands, such as FLUSHALL, also those that were refused."
                    + " To undo one, restore --at the position before it; in a further namespace, use 'quorate namespace create --from'."
        },
        footer = {
            "  quorate cluster backup list --config quorate.toml --identity backup.key",
            "  quorate cluster backup list s3://backups/shop --json",
            "  quorate cluster backup list backups --namespace jobs",
            "  quorate cluster backup list backups --identity backup.key --commands --since 2027-01-31T14:05:00Z --until 2027-01-31T14:06:00Z"
        })
final class BackupListCommand extends ArchiveCommand {
    private static final RestorePoint BEGINNING = new RestorePoint.Position(0);

    @Parameters(paramLabel = "STORE", arity = "0..1", description = ArchiveOptions.STORE_DESCRIPTION)
    private @Nullable String location;

    @Option(
            names = "--commands",
            description =
                    "Lists every command, with its first bytes; for applications, whose commands Quorate cannot judge.")
    private boolean listsAll;

    @Option(
            names = "--since",
            paramLabel = "POINT",
            converter = RestorePointConverter.class,
            description = "Only commands after this time or position.")
    private RestorePoint since = BEGINNING;

    @Option(
            names = "--until",
            paramLabel = "POINT",
            converter = RestorePointConverter.class,
            description = "Only commands up to this time or position.")
    private RestorePoint until = RestorePoint.LATEST;

    /** Whether objects with commands could not be read. */
    private boolean isIncomplete;

    /** What one archive holds. */
    private record Contents(
            ArchiveId id, SnapshotSurvey survey, Coverage coverage, Optional<List<CommandListing.Line>> commands) {

        /** Empty for {@code default}, and for an application. */
        Optional<String> namespace() {
            return NamespaceArchive.of(id).map(NamespaceArchive::name);
        }

        List<String> problems() {
            return Stream.concat(survey.damage().stream(), coverage.gapsAfter(0, System.currentTimeMillis()).stream())
                    .toList();
        }
    }

    @Override
    public Integer call() throws IOException {
        List<Contents> all = new ArrayList<>();
        List<String> namespaces;
        try (BackupStore store = store(location)) {
            namespaces = store.namespaces(options.of());
            List<Archive> archives = new ArrayList<>(store.archives(options.of(), group(), namespace()));
            if (!isNarrowed()) {
                archives.addAll(store.furtherArchives(options.of()));
            }
            for (Archive archive : archives) {
                SnapshotSurvey survey = SnapshotSurvey.of(archive);
                all.add(new Contents(archive.id(), survey, Coverage.of(archive, survey), commandsIn(archive, survey)));
            }
        }
        report(
                new Json()
                        .put(
                                "backups",
                                all.stream().map(BackupListCommand::json).toList())
                        .put("namespaces", namespaces)
                        .put("complete", !isIncomplete),
                () -> {
                    for (Contents contents : all) {
                        if (!contents.id().equals(all.get(0).id())) {
                            out().println();
                        }
                        print(contents);
                    }
                });
        return isIncomplete ? ExitCode.FAILED : ExitCode.DONE;
    }

    /** Empty if there may be some, but no key is given. */
    private Optional<List<CommandListing.Line>> commandsIn(Archive archive, SnapshotSurvey survey) throws IOException {
        boolean isApplication =
                survey.readable().stream().anyMatch(index -> index.origin().isApplication());
        // A position has a meaning only in one log.
        boolean isOtherLog =
                namespace().isEmpty() && NamespaceArchive.of(archive.id()).isPresent();
        CommandListing listing = new CommandListing(
                isOtherLog && since instanceof RestorePoint.Position ? BEGINNING : since,
                isOtherLog && until instanceof RestorePoint.Position ? RestorePoint.LATEST : until,
                listsAll,
                isApplication);
        List<LogName> objects = listing.objectsIn(archive);
        if (objects.isEmpty()) {
            return Optional.of(List.of());
        }
        if (!options.hasIdentity() && !listsAll) {
            return Optional.empty();
        }
        try (OpenArchive open = options.open(archive, err())) {
            List<CommandListing.Line> lines = listing.read(open.reader(), objects);
            isIncomplete |= open.hasFoundDamage();
            return Optional.of(lines);
        }
    }

    private void print(Contents contents) {
        out().println(contents.namespace()
                        .map(name -> "namespace " + name + ": ")
                        .orElse("")
                + contents.id());
        contents.coverage().ranges().forEach(range -> out().println(text(range)));
        if (contents.coverage().ranges().isEmpty()) {
            out().println("nothing can be restored: there is no complete snapshot");
        }
        contents.problems().forEach(problem -> Warning.print(err(), problem));
        out().println();
        Table snapshots = new Table("SNAPSHOT", "POSITION", "NODE", "ENGINE", "BYTES");
        for (SnapshotIndex index : contents.survey().complete()) {
            snapshots.row(
                    Instant.ofEpochMilli(index.name().timeMillis()),
                    index.name().position(),
                    index.name().node(),
                    index.engine(),
                    index.bytes());
        }
        snapshots.print(out());
        out().println();
        contents.commands()
                .ifPresentOrElse(
                        lines -> print(lines, contents),
                        () -> out().println("it has destructive commands; --identity lists them"));
    }

    private void print(List<CommandListing.Line> lines, Contents contents) {
        if (lines.isEmpty() && isIncomplete) {
            out().println("its commands cannot be read; check the key");
            return;
        }
        if (lines.isEmpty()) {
            out().println(listsAll ? "no commands" : "no command is known to be destructive");
            return;
        }
        // 'cluster restore' would take a further namespace's position for one of default.
        String undo =
                contents.namespace().map(name -> "--from " + name + " --at ").orElse("--at ");
        Table table = new Table("TIME", "POSITION", "UNDO WITH", "COMMAND");
        lines.forEach(line -> table.row(
                Instant.ofEpochMilli(line.timeMillis()),
                line.position(),
                contents.coverage().has(line.position() - 1) ? undo + (line.position() - 1) : "not restorable",
                line.text()));
        table.print(out(), "UNDO WITH");
    }

    static String text(Coverage.Range range) {
        return "restorable from %s (position %s) to %s (position %s)"
                .formatted(
                        Instant.ofEpochMilli(range.firstMillis()),
                        range.firstPosition(),
                        Instant.ofEpochMilli(range.lastMillis()),
                        range.lastPosition());
    }

    static Json json(Coverage.Range range) {
        return new Json()
                .put("firstPosition", range.firstPosition())
                .put("firstTimeMillis", range.firstMillis())
                .put("lastPosition", range.lastPosition())
                .put("lastTimeMillis", range.lastMillis());
    }

    private static Json json(Contents contents) {
        Json json = new Json()
                .put("of", contents.id().toString())
                .put(
                        "ranges",
                        contents.coverage().ranges().stream()
                                .map(BackupListCommand::json)
                                .toList())
                .put(
                        "snapshots",
                        contents.survey().complete().stream()
                                .map(BackupListCommand::json)
                                .toList())
                .put("problems", contents.problems());
        contents.namespace().ifPresent(name -> json.put("namespace", name));
        contents.commands()
                .ifPresent(lines -> json.put(
                        "commands", lines.stream().map(BackupListCommand::json).toList()));
        return json;
    }

    private static Json json(SnapshotIndex index) {
        return new Json()
                .put("position", index.name().position())
                .put("timeMillis", index.name().timeMillis())
                .put("node", index.name().node())
                .put("engine", index.engine())
                .put("bytes", index.bytes());
    }

    private static Json json(CommandListing.Line line) {
        return new Json()
                .put("position", line.position())
                .put("timeMillis", line.timeMillis())
                .put("command", line.text());
    }
}
