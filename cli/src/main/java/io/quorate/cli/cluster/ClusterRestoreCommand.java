package io.quorate.cli.cluster;

import io.quorate.admin.json.Json;
import io.quorate.api.HostPort;
import io.quorate.api.NodeId;
import io.quorate.backup.archive.Archive;
import io.quorate.backup.restore.Reach;
import io.quorate.cli.backup.ArchiveOptions;
import io.quorate.cli.backup.ArchivedCluster;
import io.quorate.cli.backup.BackupInput;
import io.quorate.cli.backup.BackupStore;
import io.quorate.cli.backup.NamespaceChoices;
import io.quorate.cli.backup.NamespaceState;
import io.quorate.cli.backup.Restoration;
import io.quorate.cli.backup.RestorePlan;
import io.quorate.cli.backup.RestorePointConverter;
import io.quorate.cli.backup.RestoreReport;
import io.quorate.cli.backup.ScratchFolder;
import io.quorate.cli.backup.ServerBackups;
import io.quorate.cli.command.ConfigFiles;
import io.quorate.cli.command.ExitCode;
import io.quorate.cli.command.ProgressLine;
import io.quorate.cli.command.SetOption;
import io.quorate.cli.command.UsageException;
import io.quorate.cli.command.Uses;
import io.quorate.cli.command.Warning;
import io.quorate.cli.local.ApplicationFile;
import io.quorate.config.application.ReplicaReading;
import io.quorate.runtime.backup.BackupFile;
import io.quorate.runtime.backup.BackupInfo;
import io.quorate.runtime.backup.RestorePoint;
import io.quorate.runtime.restore.DataFolders;
import io.quorate.server.config.Config;
import io.quorate.server.config.DeploymentMode;
import io.quorate.server.config.NodeConfig;
import io.quorate.support.OpenParts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate cluster restore}. */
@Command(
        name = "restore",
        description = {
            "Creates the data directories of a new cluster, or a standalone node, from a backup.",
            "No node of the new cluster may run meanwhile. If they are on several machines, do it"
                    + " for EVERY node, from the same backup, before any of them is started: nodes"
                    + " without it could bootstrap an empty cluster. Engine, transport and store may differ from those of the saved"
                    + " cluster; the name must differ.",
            "It brings back all namespaces, with their options. From scheduled backups, --at makes a point-in-time restore to any second.",
            "It exits with 1, and writes nothing, if it lacks a namespace that --without does not name, or if the backups end before the time in --at.",
            "Versions, etcd's revisions and generated ids continue far above those of the saved"
                    + " cluster, so none is given out twice. Sessions end, and watchers are told to"
                    + " read again. Counters that applications keep in values go back.",
            "For an application, --data or its --config puts the backup into its replicas' empty folders. At their"
                    + " next start they bootstrap a new group from it, under any name. Positions and"
                    + " fencing tokens continue far above those of the saved group."
        },
        footer = {
            "  quorate cluster restore monday.backup --config new/quorate.toml",
            "  quorate cluster restore monday.backup --config new/quorate.toml --node 2 --json",
            "  quorate cluster restore monday.backup --with shop=shop.backup --config new/quorate.toml",
            "  quorate cluster restore monday.backup --data data-1 data-2 data-3",
            "  quorate cluster restore --at 2027-01-31T14:05:09Z --identity backup.key --config new/quorate.toml",
            "  quorate cluster restore s3://backups/shop --at latest --identity backup.key --data data-1"
        })
@Uses({Uses.JSON, "--group"})
final class ClusterRestoreCommand extends ClusterCommand {

    private static final String SET_ASIDE = "--set-aside";
    private static final String AT = "--at";

    @Parameters(
            paramLabel = "SOURCE",
            arity = "0..1",
            description =
                    "A file that 'quorate cluster backup' wrote, or - for standard input. With --at, the folder or URL of scheduled backups (default: that in --config).")
    private @Nullable String source;

    @Option(
            names = AT,
            paramLabel = "POINT",
            converter = RestorePointConverter.class,
            description = BackupFetchCommand.AT_DESCRIPTION)
    private @Nullable RestorePoint point;

    @Mixin
    private ArchiveOptions archive = new ArchiveOptions();

    @Option(
            names = "--config",
            paramLabel = "FILE",
            description = "The config of the new cluster: a server's, or an application's.")
    private @Nullable Path configFile;

    @Option(
            names = "--node",
            paramLabel = "N",
            description = "Only this member (default: all, if all are on this machine).")
    private @Nullable String node;

    @Mixin
    private NamespaceChoices namespaces = new NamespaceChoices();

    @Mixin
    private SetOption overrides = new SetOption();

    @Mixin
    private DataOption data = new DataOption();

    @Option(
            names = SET_ASIDE,
            description =
                    "For an application: moves a folder's present files into a subfolder, instead of refusing it.")
    private boolean setsAside;

    /** What the backup was read from, for the report. */
    private String origin = "";

    /** Empty if that is a file. */
    private Optional<ArchivedCluster> archived = Optional.empty();

    @Override
    public Integer call() throws IOException {
        try (OpenParts temporary = new OpenParts()) {
            if (data.isGiven()) {
                restoreApplication(Map.of(), temporary);
            } else if (configFile != null && ApplicationFile.isOne(configFile)) {
                ReplicaReading config = ConfigFiles.readApplication(configFile, overrides.all());
                if (node == null) {
                    requireAllHere(config.members().stream().map(member -> member.text("address")));
                }
                data.takeFrom(config, node == null ? List.of() : List.of(node));
                restoreApplication(config.values(), temporary);
            } else if (configFile != null) {
                given().refuse("is for an application", SET_ASIDE, "--group");
                restoreServer(ConfigFiles.read(configFile, System.getenv(), overrides.all(), err()), temporary);
            } else {
                throw DataOption.neitherThisNorConfig();
            }
        }
        return ExitCode.DONE;
    }

    /**
     * The verified backup. From scheduled backups, it has only the first state.
     *
     * @param temporary takes the folder of one that is no file yet
     */
    private BackupInput read(Map<String, String> config, OpenParts temporary) throws IOException {
        if (source == null || !BackupInput.isFile(source)) {
            archived = Optional.of(rebuild(config, temporary));
            return new BackupInput(origin, archived.get().backup(), Map.of());
        }
        given().refuse(
                        "is for scheduled backups, but " + source + " is no folder or URL",
                        AT,
                        ArchiveOptions.IDENTITY,
                        ArchiveOptions.OF,
                        ArchiveOptions.S3);
        origin = source;
        return BackupInput.open(source, archive.scratch(), temporary, err());
    }

    private ArchivedCluster rebuild(Map<String, String> config, OpenParts temporary) throws IOException {
        if (point == null) {
            throw new UsageException(
                    source == null
                            ? "name the backup's file, or a state of scheduled backups by " + AT
                            : source
                                    + " is a folder or URL, and not a backup; choose a state of its scheduled backups by "
                                    + AT);
        }
        Path scratch = temporary.add(new ScratchFolder(archive.scratch())).path();
        BackupStore store = temporary.add(archive.store(source, config));
        origin = store.location();
        Archive chosen = store.archive(archive.of(), groupInStore(), Optional.empty());
        return new ArchivedCluster(chosen, point, archive, scratch, err());
    }

    /** The group to restore to is also the saved one, unless --of names that. */
    private OptionalInt groupInStore() {
        return archive.of().contains("/") ? OptionalInt.empty() : endpoints().group();
    }

    private void restoreApplication(Map<String, String> config, OpenParts temporary) throws IOException {
        data.refuseConfig(given());
        DataFolders folders = data.folders(given(), NamespaceChoices.WITH, NamespaceChoices.WITHOUT);
        BackupInput input = read(config, temporary);
        if (!input.further().isEmpty()) {
            throw BackupFile.ofServer(input.name());
        }
        BackupFile backup = input.first();
        BackupInfo info = backup.info();
        int group = endpoints().group().orElse(info.group());
        folders.restore(backup, group, setsAside);
        report(
                ClusterBackupCommand.json(info)
                        .put("file", origin)
                        .put("newGroup", group)
                        .put(
                                "directories",
                                data.paths().stream().map(Path::toString).toList()),
                () -> {
                    for (Path folder : data.paths()) {
                        out().printf(
                                        "%s%s begins with the state of cluster %s as of position %s%n",
                                        group == 0 ? "" : "group " + group + " in ",
                                        folder,
                                        info.cluster(),
                                        info.position());
                    }
                    printHint("next: once every member's folder has this backup, start them all");
                });
    }

    private void restoreServer(Config given, OpenParts temporary) throws IOException {
        List<NodeConfig> nodes = nodes(given);
        if (point instanceof RestorePoint.Latest
                && nodes.size() < given.members().size()) {
            err().println(
                            "warning: the latest state may change while the saved cluster runs; in that case, give --at one fixed time, and use that value for every node");
        }
        RestorePlan plan = plan(read(given.values(), temporary), given, nodes, temporary);
        // Validate all nodes before the first one is written.
        List<Restoration> restorations = UsageException.ifInvalid(
                () -> nodes.stream().map(each -> new Restoration(each, plan)).toList());
        if (nodes.stream().anyMatch(NodeConfig::allowsDowngrade)) {
            err().println(
                            "warning: releases before 0.4.0 cannot open a restored cluster, despite kv.allow_downgrade; to go back to one, restore with its own command");
        }
        ProgressLine writing = new ProgressLine(err(), "bytes written");
        long size = plan.backup().info().size();
        long total = size * restorations.size();
        if (node == null) {
            Restoration.runAll(restorations, done -> writing.update(done, total, ""));
        } else {
            restorations.get(0).run(done -> writing.update(done, total, ""));
        }
        writing.end(total, total);
        plan.warning().ifPresent(text -> Warning.print(err(), text));
        print(plan, nodes, nodes.size() >= given.members().size());
    }

    private RestorePlan plan(BackupInput input, Config given, List<NodeConfig> nodes, OpenParts temporary)
            throws IOException {
        BackupFile backup = ServerBackups.checked(input.first());
        if (nodes.get(0).mode() == DeploymentMode.STANDALONE) {
            given().refuse("is for a cluster: a standalone node has no further namespaces", NamespaceChoices.WITH);
            namespaces.requireWhole(backup, Set.of(), "a standalone node cannot have them. Restore a cluster instead");
            return RestorePlan.ofDefault(backup);
        }
        if (archived.isEmpty()) {
            namespaces.requireWhole(
                    backup, input.further().keySet(), input.name() + " lacks them. Add --with NAME=FILE for each");
        }
        NamespaceState.Source stored = archived.isPresent() ? archived.get().namespaces() : input.namespaces();
        NamespaceChoices.Opener files =
                file -> BackupInput.open(file.toAbsolutePath().toString(), archive.scratch(), temporary, err());
        return RestorePlan.of(backup, namespaces.before(stored, backup, files), given, nodes);
    }

    private void print(RestorePlan plan, List<NodeConfig> nodes, boolean isComplete) {
        BackupInfo info = plan.backup().info();
        Reach reach = archived.map(ArchivedCluster::reach).orElse(Reach.ofFile(info));
        RestoreReport report = new RestoreReport(plan);
        if (json()) {
            out().println(RestoreReport.add(reach, json(info, nodes)).put("namespaces", report.json()));
            return;
        }
        for (NodeConfig each : nodes) {
            out().printf(
                            "node %s of cluster %s begins with the state of cluster %s as of position %s%n",
                            each.self(), each.cluster(), info.cluster(), info.position());
        }
        if (archived.isPresent()) {
            out().println("namespace default " + RestoreReport.text(reach));
        }
        report.lines().forEach(out()::println);
        if (!isComplete) {
            out().println("do the same for all its nodes before any of them is started");
        }
    }

    private Json json(BackupInfo info, List<NodeConfig> nodes) {
        List<Json> rows = new ArrayList<>();
        for (NodeConfig each : nodes) {
            rows.add(new Json().put("node", each.self().value()).put("directory", each.dataDirectory()));
        }
        NodeConfig first = nodes.get(0);
        return ClusterBackupCommand.json(info)
                .put("file", origin)
                .put("newCluster", first.cluster())
                .put("newNode", first.self().value())
                .put("directory", first.dataDirectory())
                .put("newNodes", rows);
    }

    private List<NodeConfig> nodes(Config given) {
        if (node != null) {
            return List.of(ConfigFiles.nodeConfig(given, number(given, node)));
        }
        if (given.members().isEmpty()) {
            throw new UsageException("the config lists no members: name a standalone node by --node N");
        }
        requireAllHere(given.members().stream().map(Config.MemberConfig::address));
        return given.members().stream()
                .map(member -> ConfigFiles.nodeConfig(given, member.id()))
                .toList();
    }

    private static void requireAllHere(Stream<String> addresses) {
        if (addresses
                .flatMap(address -> HostPort.findLenient(address).stream())
                .anyMatch(address -> !HostPort.isLoopback(address.host()))) {
            throw new UsageException("the nodes are on several machines: name the one that is here by --node N");
        }
    }

    private static NodeId number(Config given, String node) {
        return UsageException.ifInvalid(() -> given.numbers().node(node));
    }
}
