package io.quorate.cli.cluster;

import io.quorate.admin.json.Json;
import io.quorate.api.Member;
import io.quorate.cli.command.ConfigFiles;
import io.quorate.cli.command.ExitCode;
import io.quorate.cli.command.SetOption;
import io.quorate.cli.command.UsageException;
import io.quorate.cli.command.Uses;
import io.quorate.cli.local.ClusterFolder;
import io.quorate.server.config.Config;
import io.quorate.server.config.DeploymentMode;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.history.FoundingFiles;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code quorate cluster found}. */
@Command(
        name = "found",
        description = {
            "Lets a node without data begin a new, empty cluster, once, as soon as a majority of"
                    + " the voters is up.",
            "Use it only if the missing nodes have no data: they would be left out for good. It"
                    + " does nothing to a node that belongs to a cluster, or hears of one.",
            "Run it on the node's machine, as the user who owns its data. The node may be running."
        },
        footer = {
            "  quorate cluster found --node 1",
            "  quorate cluster found --config /etc/quorate/quorate.toml --node 2 --json"
        })
@Uses({"--dir", Uses.JSON})
final class ClusterFoundCommand extends ClusterCommand {

    @Option(
            names = "--config",
            paramLabel = "FILE",
            description = "The node's config (default: that of the cluster's folder).")
    private @Nullable Path configFile;

    @Option(names = "--node", paramLabel = "N", required = true, description = "A voter.")
    private String node = "";

    @Mixin private SetOption overrides = new SetOption();

    @Override
    public Integer call() throws IOException {
        Config given = ConfigFiles.read(configFile(), System.getenv(), overrides.all(), err());
        NodeConfig config =
                ConfigFiles.nodeConfig(
                        given, UsageException.ifInvalid(() -> given.numbers().node(node)));
        if (config.mode() != DeploymentMode.REPLICATED || !isVoter(config)) {
            throw new UsageException("node " + config.self() + " is not a voter of a cluster");
        }
        Path request = new FoundingFiles(config).request();
        report(
                new Json().put("node", config.self().value()).put("request", request),
                () ->
                        out().printf(
                                        "node %s may found cluster %s with a majority, until it stops; if it is not running, at its next start%n",
                                        config.self(), config.cluster()));
        return ExitCode.DONE;
    }

    private static boolean isVoter(NodeConfig config) {
        return config.members().stream()
                .filter(Member::isVoter)
                .anyMatch(member -> member.id().equals(config.self()));
    }

    private Path configFile() {
        return configFile != null
                ? configFile
                : endpoints()
                        .target()
                        .ownFolder()
                        .map(ClusterFolder::config)
                        .orElseThrow(
                                () ->
                                        new UsageException(
                                                "name the node's --config, or the cluster's --dir"));
    }
}
