package io.quorate.cli.cluster;

import io.quorate.admin.json.Json;
import io.quorate.admin.v1.FoundReply;
import io.quorate.api.Member;
import io.quorate.cli.command.ConfigFiles;
import io.quorate.cli.command.Endpoints;
import io.quorate.cli.command.ExitCode;
import io.quorate.cli.command.OptionValues;
import io.quorate.cli.command.SetOption;
import io.quorate.cli.command.UsageException;
import io.quorate.cli.command.Uses;
import io.quorate.cli.local.ApplicationFile;
import io.quorate.cli.local.ClusterFolder;
import io.quorate.kv.client.KvAdmin;
import io.quorate.server.config.Config;
import io.quorate.server.config.DeploymentMode;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.history.FoundingFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code quorate cluster found}. */
@Command(
        name = "found",
        description = {
            "Lets a node without data bootstrap a new, empty cluster, once, as soon as a majority"
                    + " of the voters is up.",
            "Use it only if the missing nodes have no data: they would be left out for good, which"
                    + " is a split brain if they have a quorum. It does nothing to a node that belongs to a cluster, or hears of one.",
            "With --endpoints, it asks the running node there. With a server's config or folder, run"
                    + " it on the node's machine, as the user who owns its data; the node need not run."
        },
        footer = {
            "  quorate cluster found --node 1",
            "  quorate cluster found --endpoints localhost:7200",
            "  quorate cluster found --config /etc/quorate/quorate.toml --node 2 --json"
        })
@Uses({Uses.CONNECTION, Uses.JSON})
final class ClusterFoundCommand extends ClusterCommand implements Endpoints.WholeCluster {

    @Option(
            names = "--config",
            paramLabel = "FILE",
            description = "The node's config (default: that of the cluster's folder).")
    private @Nullable Path configFile;

    @Option(names = "--node", paramLabel = "N", description = "A voter (default with --endpoints: the node there).")
    private @Nullable String node;

    @Mixin
    private SetOption overrides = new SetOption();

    @Override
    public Integer call() throws IOException {
        Optional<Path> file = Optional.ofNullable(configFile)
                .or(() -> endpoints().target().ownFolder().map(ClusterFolder::config));
        if (file.isEmpty()) {
            return askRunningNode();
        }
        if (ApplicationFile.isOne(file.get())) {
            throw new UsageException("for an application, name the admin port of one running replica with --endpoints");
        }
        if (node == null) {
            throw new UsageException("name a voter with --node");
        }
        if (configFile != null) {
            given().ignore("with --config", "--endpoints");
        }
        return leaveRequest(file.get(), node);
    }

    private int askRunningNode() {
        List<String> named = endpoints().target().endpoints();
        if (!endpoints().target().areEndpointsListed() || named.size() != 1) {
            throw new UsageException("name one running node with --endpoints, or a server's --config or --dir");
        }
        given().ignore("without a config", "--set");
        FoundReply reply;
        try (KvAdmin admin = endpoints().connectAdmin()) {
            reply = admin.foundAt(named.get(0), Optional.ofNullable(node).map(OptionValues::node));
        }
        report(
                new Json().put("node", reply.getNode()).put("hadHistory", reply.getHadHistory()),
                "node "
                        + reply.getNode()
                        + (reply.getHadHistory()
                                ? " belongs to a cluster already; nothing was changed"
                                : " may bootstrap its cluster with a majority, until it stops"));
        return ExitCode.DONE;
    }

    private int leaveRequest(Path file, String voter) throws IOException {
        Config given = ConfigFiles.read(file, System.getenv(), overrides.all(), err());
        NodeConfig config = ConfigFiles.nodeConfig(
                given, UsageException.ifInvalid(() -> given.numbers().node(voter)));
        if (config.mode() != DeploymentMode.REPLICATED || !isVoter(config)) {
            throw new UsageException("node " + config.self() + " is not a voter of a cluster");
        }
        Path request = new FoundingFiles(config).request();
        report(
                new Json().put("node", config.self().value()).put("request", request),
                () -> out().printf(
                                "node %s may bootstrap cluster %s with a majority, until it stops; if it is not running, at its next start%n",
                                config.self(), config.cluster()));
        return ExitCode.DONE;
    }

    private static boolean isVoter(NodeConfig config) {
        return config.members().stream()
                .filter(Member::isVoter)
                .anyMatch(member -> member.id().equals(config.self()));
    }
}
