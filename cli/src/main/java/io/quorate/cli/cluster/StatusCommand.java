package io.quorate.cli.cluster;

import io.quorate.admin.json.Json;
import io.quorate.admin.json.StatusJson;
import io.quorate.admin.json.VerdictJson;
import io.quorate.cli.command.CommandRunner;
import io.quorate.cli.command.EndedByShutdown;
import io.quorate.cli.command.Endpoints;
import io.quorate.cli.command.ExitCode;
import io.quorate.cli.command.JsonCommand;
import io.quorate.cli.command.NodeProgress;
import io.quorate.cli.command.Terminal;
import io.quorate.kv.client.KvClientConfig;
import io.quorate.kv.health.ClusterVerdict;
import io.quorate.kv.v1.StatusReply;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code quorate status}. */
@Command(
        name = "status",
        description = {
            "Shows the health of a cluster, and the status of each node.",
            "Exit code 0 if it serves reads and writes, even if it is degraded; 1 if not; and 6 if no node answers."
        },
        footer = {
            "  quorate status",
            "  quorate status --watch",
            "  quorate status --links",
            "  quorate status --endpoints localhost:50051 --digest --json"
        })
public final class StatusCommand extends JsonCommand {

    private static final long WATCH_MILLIS = 2_000;

    /** The default timeout, after which a node that has not replied is shown as unreachable. */
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    static final String CLEAR_SCREEN = "\u001B[H\u001B[2J\u001B[3J";

    @Mixin
    private Endpoints endpoints = new Endpoints();

    @Option(names = "--watch", description = "Refreshes the status every 2 s, until Ctrl-C.")
    private boolean watch;

    @Option(
            names = "--digest",
            description = "Also shows a digest of each node's state, which it must read completely.")
    private boolean digest;

    @Option(names = "--links", description = "Also shows each node's links to the others.")
    private boolean links;

    @Override
    public Integer call() throws IOException {
        if (!watch) {
            return show("");
        }
        boolean isTerminal = Terminal.isTerminal(out());
        try {
            return EndedByShutdown.run(() -> {
                while (!out().checkError()) {
                    endpoints.restartTimeout();
                    show(isTerminal && !json() ? CLEAR_SCREEN : "");
                    Thread.sleep(WATCH_MILLIS);
                }
                return ExitCode.DONE;
            });
        } catch (InterruptedException e) {
            return ExitCode.DONE;
        }
    }

    /** Requests the status of all nodes and prints it, preceded by {@code prefix}. */
    private int show(String prefix) {
        KvClientConfig config = digest ? endpoints.config() : endpoints.config(TIMEOUT);
        NodeReplies statuses = ask(config);
        NodeReplies nodes = digest ? withDigests(statuses) : statuses;
        if (nodes.replies().isEmpty() && !watch) {
            return CommandRunner.failed(nodes.whyNoReply(), spec.commandLine(), json() ? json(nodes) : new Json());
        }
        out().print(prefix);
        if (json()) {
            out().println(json(nodes));
        } else {
            StatusText.print(out(), nodes, endpoints);
            if (links) {
                out().println();
                LinkTable.print(out(), nodes.replies().values());
            }
        }
        return nodes.serves() ? ExitCode.DONE : ExitCode.FAILED;
    }

    /** Clusters of different names are shown side by side. Of two with one name, only one can be. */
    private NodeReplies ask(KvClientConfig config) {
        NodeReplies all = NodeReplies.ask(endpoints.inAnyCluster(config));
        return all.hasNamesakes() ? NodeReplies.ask(config) : all;
    }

    private NodeReplies withDigests(NodeReplies nodes) {
        try (NodeDigests digests =
                new NodeDigests(endpoints.inAnyCluster(endpoints.configAfresh()), new NodeProgress(endpoints, err()))) {
            return digests.at(0, nodes);
        }
    }

    /** The verdict as JSON; a list of verdicts if the nodes belong to several clusters. */
    static Json verdicts(Map<String, Map<String, StatusReply>> clusters) {
        if (clusters.size() < 2) {
            return verdict(clusters.values().stream().findFirst().orElse(Map.of()));
        }
        List<Json> verdicts = new ArrayList<>();
        clusters.forEach((name, replies) -> verdicts.add(verdict(replies).put("cluster", name)));
        return new Json().put("clusters", verdicts);
    }

    private static Json verdict(Map<String, StatusReply> replies) {
        ClusterVerdict verdict = ClusterVerdict.of(replies.values(), Instant.now());
        return new Json()
                .put("verdict", VerdictJson.of(verdict, Instant::toString))
                .put("members", VerdictJson.members(verdict));
    }

    private Json json(NodeReplies nodes) {
        return verdicts(nodes.clusters()).put("nodes", nodes.toJson(StatusJson::of));
    }
}
