package io.quorate.cli.cluster;

import io.quorate.admin.json.Json;
import io.quorate.admin.v1.BackupHeader;
import io.quorate.api.HostPort;
import io.quorate.api.NodeId;
import io.quorate.cli.backup.Backup;
import io.quorate.cli.backup.Restoration;
import io.quorate.cli.command.ConfigFiles;
import io.quorate.cli.command.ExitCode;
import io.quorate.cli.command.ProgressLine;
import io.quorate.cli.command.SetOption;
import io.quorate.cli.command.UsageException;
import io.quorate.cli.command.Uses;
import io.quorate.server.config.Config;
import io.quorate.server.config.NodeConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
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
                    + " for EVERY node, from the same file, before any of them is started: nodes"
                    + " without it could begin with an empty state. Engine, transport and store may differ from those of the saved"
                    + " cluster; the name must differ.",
            "Versions, etcd's revisions and generated ids continue far above those of the saved"
                    + " cluster, so none is given out twice. Sessions end, and watchers are told to"
                    + " read again. Counters that applications keep in values go back."
        },
        footer = {
            "  quorate cluster restore monday.backup --config new/quorate.toml",
            "  quorate cluster restore monday.backup --config new/quorate.toml --node 2 --json"
        })
@Uses(Uses.JSON)
final class ClusterRestoreCommand extends ClusterCommand {

    @Parameters(paramLabel = "FILE", description = "A file that 'quorate cluster backup' wrote.")
    private Path file = Path.of("");

    @Option(
            names = "--config",
            paramLabel = "FILE",
            required = true,
            description = "The config of the new cluster.")
    private Path configFile = Path.of("");

    @Option(
            names = "--node",
            paramLabel = "N",
            description = "Only this member (default: all, if all are on this machine).")
    private @Nullable String node;

    @Mixin private SetOption overrides = new SetOption();

    @Override
    public Integer call() throws IOException {
        Config given = ConfigFiles.read(configFile, System.getenv(), overrides.all(), err());
        List<NodeConfig> nodes = nodes(given);
        ProgressLine checking = new ProgressLine(err(), "bytes checked");
        long all = Files.size(file);
        Backup backup = Backup.open(file, done -> checking.update(done, all, ""));
        checking.end(all, all);
        // Validate all nodes before the first one is written.
        List<Restoration> restorations =
                UsageException.ifInvalid(
                        () -> nodes.stream().map(each -> new Restoration(each, backup)).toList());
        if (nodes.stream().anyMatch(NodeConfig::allowsDowngrade)) {
            err().println(
                            "warning: releases before 0.4.0 cannot open a restored cluster, despite kv.allow_downgrade; to go back to one, restore with its own command");
        }
        ProgressLine writing = new ProgressLine(err(), "bytes written");
        long size = backup.header().getSize();
        long total = size * restorations.size();
        if (node == null) {
            Restoration.runAll(restorations, done -> writing.update(done, total, ""));
        } else {
            restorations.get(0).run(done -> writing.update(done, total, ""));
        }
        writing.end(total, total);
        print(backup.header(), nodes, nodes.size() >= given.members().size());
        return ExitCode.DONE;
    }

    private void print(BackupHeader header, List<NodeConfig> nodes, boolean isComplete) {
        if (json()) {
            out().println(json(header, nodes));
            return;
        }
        for (NodeConfig each : nodes) {
            out().printf(
                            "node %s of cluster %s begins with the state of cluster %s as of position %s%n",
                            each.self(), each.cluster(), header.getCluster(), header.getPosition());
        }
        if (!isComplete) {
            out().println("do the same for all its nodes before any of them is started");
        }
    }

    private Json json(BackupHeader header, List<NodeConfig> nodes) {
        List<Json> rows = new ArrayList<>();
        for (NodeConfig each : nodes) {
            rows.add(
                    new Json()
                            .put("node", each.self().value())
                            .put("directory", each.dataDirectory()));
        }
        NodeConfig first = nodes.get(0);
        return ClusterBackupCommand.json(file, header)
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
            throw new UsageException(
                    "the config lists no members: name a standalone node by --node N");
        }
        for (Config.MemberConfig member : given.members()) {
            Optional<HostPort> address = HostPort.findLenient(member.address());
            if (address.isPresent() && !HostPort.isLoopback(address.get().host())) {
                throw new UsageException(
                        "the nodes are on several machines: name the one that is here by --node N");
            }
        }
        return given.members().stream()
                .map(member -> ConfigFiles.nodeConfig(given, member.id()))
                .toList();
    }

    private static NodeId number(Config given, String node) {
        return UsageException.ifInvalid(() -> given.numbers().node(node));
    }
}
