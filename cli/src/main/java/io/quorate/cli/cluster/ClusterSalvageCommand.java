package io.quorate.cli.cluster;

import io.quorate.admin.status.ShellWord;
import io.quorate.api.NodeId;
import io.quorate.cli.backup.Salvage;
import io.quorate.cli.command.ConfigFiles;
import io.quorate.cli.command.ExitCode;
import io.quorate.cli.command.SetOption;
import io.quorate.cli.command.UsageException;
import io.quorate.cli.command.Uses;
import io.quorate.server.config.Config;
import io.quorate.server.config.DeploymentMode;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.config.NodeFolder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate cluster salvage}. */
@Command(
        name = "salvage",
        description = {
            "Writes a backup from the files of stopped nodes, after a quorum is lost for good.",
            "It holds their newest state, and all later writes in their logs. Copy the folders of"
                    + " all surviving nodes into one server.data_dir to use them together. Their"
                    + " files do not change. Writes may be lost, so this command asks first.",
            "It also turns the folder of a standalone node, or a copy of it, into a backup."
        },
        footer = {
            "  quorate cluster salvage last.backup --config quorate.toml",
            "  quorate cluster salvage last.backup --config quorate.toml --node 1 --yes --json"
        })
@Uses(Uses.JSON)
final class ClusterSalvageCommand extends ClusterCommand {

    @Parameters(
            paramLabel = "FILE",
            description = "The new file; an existing one is never overwritten.")
    private Path file = Path.of("");

    @Option(
            names = "--config",
            paramLabel = "FILE",
            required = true,
            description = "The config of the old cluster.")
    private Path configFile = Path.of("");

    @Option(
            names = "--node",
            paramLabel = "N",
            split = ",",
            description = "Only these members (default: all that have files on this machine).")
    private List<String> nodes = new ArrayList<>();

    @Mixin private SetOption overrides = new SetOption();
    @Mixin private LossConsent consent = new LossConsent();

    @Override
    public Integer call() throws IOException {
        List<NodeConfig> survivors =
                survivors(ConfigFiles.read(configFile, System.getenv(), overrides.all(), err()));
        if (survivors.get(0).mode() == DeploymentMode.REPLICATED) {
            consent.require(
                    "This saves what is left of cluster %s in %s, for a new cluster."
                            .formatted(
                                    survivors.get(0).cluster(),
                                    survivors.stream().map(NodeConfig::dataDirectory).toList()),
                    err());
        }
        Salvage salvage = Salvage.into(file, survivors, text -> err().println("warning: " + text));
        report(
                ClusterBackupCommand.json(file, salvage.header())
                        .put("committed", salvage.applied())
                        .put("nodes", salvage.nodes().stream().map(NodeId::value).toList()),
                () -> {
                    out().println(salvage.summary());
                    printHint(
                            "next, with the config of a new cluster: quorate cluster restore "
                                    + ShellWord.of(file)
                                    + " --config NEW.toml");
                });
        return ExitCode.DONE;
    }

    private List<NodeConfig> survivors(Config config) {
        List<NodeId> ids =
                nodes.isEmpty()
                        ? config.members().stream().map(Config.MemberConfig::id).toList()
                        : UsageException.ifInvalid(
                                () ->
                                        nodes.stream()
                                                .map(config.numbers()::node)
                                                .distinct()
                                                .toList());
        if (ids.isEmpty()) {
            throw new UsageException(
                    "the config lists no members: name a standalone node by --node N");
        }
        List<NodeConfig> found = new ArrayList<>();
        for (NodeId id : ids) {
            NodeConfig node = ConfigFiles.nodeConfig(config, id);
            if (node.mode() == DeploymentMode.STANDALONE && ids.size() > 1) {
                throw new UsageException("standalone nodes share no data: name one by --node N");
            } else if (!new NodeFolder(node.dataDirectory()).isEmpty()) {
                found.add(node);
            } else if (!nodes.isEmpty()) {
                throw new UsageException("node " + id + " has no files in " + node.dataDirectory());
            }
        }
        if (found.isEmpty()) {
            throw new UsageException(
                    "no member has files in " + config.values().get("server.data_dir"));
        }
        return found;
    }
}
