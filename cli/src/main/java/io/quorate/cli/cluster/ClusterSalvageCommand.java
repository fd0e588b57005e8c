package io.quorate.cli.cluster;

import io.quorate.admin.json.Json;
import io.quorate.admin.status.ShellWord;
import io.quorate.api.NodeId;
import io.quorate.cli.backup.BackupOutput;
import io.quorate.cli.backup.ClusterSalvage;
import io.quorate.cli.backup.RestorePointConverter;
import io.quorate.cli.backup.ScratchFolder;
import io.quorate.cli.backup.ServerBackups;
import io.quorate.cli.command.ConfigFiles;
import io.quorate.cli.command.ExitCode;
import io.quorate.cli.command.SetOption;
import io.quorate.cli.command.UsageException;
import io.quorate.cli.command.Uses;
import io.quorate.cli.local.ApplicationFile;
import io.quorate.runtime.backup.RestorePoint;
import io.quorate.runtime.backup.Salvage;
import io.quorate.runtime.restore.DataFolders;
import io.quorate.server.config.Config;
import io.quorate.server.config.DeploymentMode;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.config.NodeFolder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate cluster salvage}. */
@Command(
        name = "salvage",
        description = {
            "Writes a backup from the files of stopped nodes, for disaster recovery after a lost quorum or a mistake.",
            "It holds their newest state, and all later writes in their logs. Copy the folders of"
                    + " all surviving nodes into one server.data_dir to use them together. Their"
                    + " files do not change. Writes may be lost, so this command asks first.",
            "With --at, it holds an earlier state for a point-in-time restore, if the files still reach back that far."
                    + " Otherwise the command says which positions and times they cover.",
            "It saves all namespaces. If one cannot be saved, it saves the others, and exits with 1.",
            "With --namespace, it saves only that namespace, for 'quorate namespace create --from-file'.",
            "It also turns the folder of a standalone node, or a copy of it, into a backup.",
            "For an application, name the folders of its stopped replicas by --data, or its --config."
        },
        footer = {
            "  quorate cluster salvage last.backup --config quorate.toml",
            "  quorate cluster salvage last.backup --config quorate.toml --node 1 --yes --json",
            "  quorate cluster salvage before.backup --config quorate.toml --at 2027-01-31T14:05:09Z",
            "  quorate cluster salvage last.backup --data data-1"
        })
@Uses({Uses.JSON, Uses.NAMESPACE, "--group"})
final class ClusterSalvageCommand extends ClusterCommand {

    @Parameters(paramLabel = "FILE", description = ClusterBackupCommand.FILE_DESCRIPTION)
    private Path file = Path.of("");

    @Option(
            names = "--config",
            paramLabel = "FILE",
            description = "The config of the old cluster: a server's, or an application's.")
    private @Nullable Path configFile;

    @Option(
            names = "--node",
            paramLabel = "N",
            split = ",",
            description = "Only these members (default: all that have files on this machine).")
    private List<String> nodes = new ArrayList<>();

    @Option(
            names = "--at",
            paramLabel = "TIME|POSITION",
            converter = RestorePointConverter.class,
            description = "Leaves out the first write after this time or position, and all later ones. A time"
                    + " without an offset is local (default: the newest state).")
    private RestorePoint point = RestorePoint.LATEST;

    @Mixin
    private SetOption overrides = new SetOption();

    @Mixin
    private DataOption data = new DataOption();

    @Mixin
    private LossConsent consent = new LossConsent();

    @Override
    public Integer call() throws IOException {
        if (!data.isGiven() && configFile != null && ApplicationFile.isOne(configFile)) {
            data.takeFrom(ConfigFiles.readApplication(configFile, overrides.all()), nodes);
        }
        if (data.isGiven()) {
            data.refuseConfig(given());
            salvageApplication(data.folders(given(), Uses.NAMESPACE));
            return ExitCode.DONE;
        }
        if (configFile == null) {
            throw DataOption.neitherThisNorConfig();
        }
        given().refuse("is for an application", "--group");
        return salvageServer(survivors(ConfigFiles.read(configFile, System.getenv(), overrides.all(), err())));
    }

    private void salvageApplication(DataFolders folders) throws IOException {
        String plan = "This saves what is left in %s, for a new group.".formatted(folders.survivors());
        if (point.equals(RestorePoint.LATEST)) {
            consent.requireForApplication(plan, err());
        } else {
            consent.requireToGoBack(plan, point, err());
        }
        print(
                save((target, scratch) -> ClusterSalvage.Result.ofOne(
                        folders.salvage(target, scratch, endpoints().group(), point, this::warn))),
                "next, for every member: " + restore() + " --data DIR --set-aside");
    }

    private int salvageServer(List<NodeConfig> survivors) throws IOException {
        Optional<String> namespace = endpoints().namespace();
        if (survivors.get(0).mode() == DeploymentMode.REPLICATED) {
            String plan = "This saves what is left of %s in %s, for a new %s."
                    .formatted(
                            BackupText.subject(survivors.get(0).cluster().name(), namespace),
                            survivors.stream().map(NodeConfig::dataDirectory).toList(),
                            namespace.isEmpty() ? "cluster" : "namespace");
            if (point.equals(RestorePoint.LATEST)) {
                consent.require(plan, err());
            } else {
                consent.requireToGoBack(plan, point, err());
            }
        }
        // A standalone node has no further namespaces, whatever a restored catalog lists.
        boolean isWhole = !endpoints().isNarrowed() && survivors.get(0).mode() == DeploymentMode.REPLICATED;
        ClusterSalvage.Result saved = save((target, scratch) -> isWhole
                ? new ClusterSalvage(survivors, point, scratch, this::warn).writeTo(target)
                : ClusterSalvage.Result.ofOne(
                        ServerBackups.salvage(target, scratch, survivors, namespace, point, this::warn)));
        print(
                saved,
                namespace.isPresent()
                        ? "next, once the nodes run again: quorate namespace create NAME --from-file "
                                + ShellWord.of(file)
                        : "next, with the config of a new cluster: " + restore() + " --config NEW.toml");
        return saved.leftOut().isEmpty() ? ExitCode.DONE : ExitCode.FAILED;
    }

    private interface Source {
        ClusterSalvage.Result writeTo(BackupOutput target, Path scratch) throws IOException;
    }

    private ClusterSalvage.Result save(Source source) throws IOException {
        Path beside = BackupOutput.isPipe(file) ? null : file.toAbsolutePath().getParent();
        try (BackupOutput output = new BackupOutput(file, out());
                ScratchFolder scratch = new ScratchFolder(beside)) {
            return source.writeTo(output, scratch.path());
        }
    }

    private String restore() {
        return "quorate cluster restore " + ShellWord.of(file);
    }

    private void warn(String text) {
        err().println("warning: " + text);
    }

    private void print(ClusterSalvage.Result saved, String next) {
        Salvage salvage = saved.first();
        String text = salvage.summary() + BackupText.further(saved.further(), saved.leftOut());
        Json json = ClusterBackupCommand.addFurther(
                        ClusterBackupCommand.json(file, salvage.info()), saved.further(), saved.leftOut())
                .put("committed", salvage.applied())
                .put("nodes", salvage.nodes().stream().map(NodeId::value).toList());
        salvage.reachedMillis().ifPresent(millis -> json.put("reachedMillis", millis));
        if (BackupOutput.isPipe(file)) {
            err().println(json() ? json : text);
            return;
        }
        report(json, () -> {
            out().println(text);
            printHint(next);
        });
    }

    private List<NodeConfig> survivors(Config config) {
        List<NodeId> ids = nodes.isEmpty()
                ? config.members().stream().map(Config.MemberConfig::id).toList()
                : UsageException.ifInvalid(() ->
                        nodes.stream().map(config.numbers()::node).distinct().toList());
        if (ids.isEmpty()) {
            throw new UsageException("the config lists no members: name a standalone node by --node N");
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
            throw new UsageException("no member has files in " + config.values().get("server.data_dir"));
        }
        return found;
    }
}
