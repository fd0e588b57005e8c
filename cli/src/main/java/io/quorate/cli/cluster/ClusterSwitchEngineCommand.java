package io.quorate.cli.cluster;

import io.quorate.admin.json.Json;
import io.quorate.api.NodeId;
import io.quorate.cli.command.Endpoints;
import io.quorate.cli.command.ExitCode;
import io.quorate.cli.command.OptionValues;
import io.quorate.cli.command.UsageException;
import io.quorate.cli.local.Deadline;
import io.quorate.kv.client.ClusterEngine;
import io.quorate.kv.client.KvAdmin;
import io.quorate.kv.client.KvClientConfig;
import io.quorate.kv.health.ConfigSummary;
import io.quorate.kv.v1.StatusReply;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate cluster switch-engine}. */
@Command(
        name = "switch-engine",
        description = {
            "Changes the consensus engine of the running cluster, without a restart.",
            "Writes pause for a moment, and clients retry them. If a member cannot run "
                    + "the engine, nothing changes."
        },
        footer = {
            "  quorate cluster switch-engine paxos --dir my-cluster",
            "  quorate cluster switch-engine paxos --set quorum=simple:2,2",
            "  quorate cluster switch-engine raft --without 3 --json"
        })
final class ClusterSwitchEngineCommand extends ClusterCommand {

    private static final long PAUSE_MILLIS = 100;
    private static final Duration STATUS_TIMEOUT = Duration.ofSeconds(2);

    @Parameters(paramLabel = "ENGINE", description = "The next engine: raft, paxos, or a plugin's.")
    private String engine = "";

    @Option(
            names = "--set",
            paramLabel = "KEY=VALUE",
            description = "A setting of that engine for all nodes, until the next change; it overrides their own.")
    private Map<String, String> settings = new TreeMap<>();

    @Option(
            names = "--without",
            paramLabel = "NODE",
            split = ",",
            description = "A member that is down, and so is left out of the check. It catches up when"
                    + " it is started again.")
    private List<String> without = new ArrayList<>();

    @Option(
            names = "--wait",
            paramLabel = "SECONDS",
            description =
                    "How long to show the progress of the nodes after the change (default: ${DEFAULT-VALUE} s); they complete it by themselves.")
    private double seconds = 60;

    @Override
    public Integer call() throws InterruptedException {
        Duration timeout = OptionValues.seconds("--wait", seconds);
        Set<NodeId> excluded = without.stream().map(OptionValues::node).collect(Collectors.toSet());
        if (engine.isBlank()) {
            throw new UsageException("the engine's name is empty; name one, such as paxos");
        }
        KvClientConfig config = endpoints().config();
        try (KvAdmin admin = endpoints().connectAdmin()) {
            ClusterEngine before = admin.engine();
            ClusterEngine after = admin.changeEngine(engine, engineSettings(), excluded);
            print(before, after, awaitNodes(config, after, timeout));
        }
        return ExitCode.DONE;
    }

    /** The settings of {@code --set}, without the optional prefix {@code consensus.ENGINE.}. */
    private Map<String, String> engineSettings() {
        String prefix = "consensus." + engine + ".";
        Map<String, String> own = new TreeMap<>();
        settings.forEach((key, value) -> own.put(key.startsWith(prefix) ? key.substring(prefix.length()) : key, value));
        return own;
    }

    /** Prints each node's progress, until all nodes that answer have completed the change. */
    private NodeReplies awaitNodes(KvClientConfig config, ClusterEngine after, Duration timeout)
            throws InterruptedException {
        KvClientConfig statusConfig = Endpoints.withTimeout(config, STATUS_TIMEOUT);
        Deadline deadline = Deadline.after(timeout);
        Set<String> shown = new HashSet<>();
        while (true) {
            NodeReplies nodes = NodeReplies.ask(statusConfig);
            List<String> steps = nodes.replies().values().stream()
                    .flatMap(node -> EngineText.progress(node, after.generation()).stream())
                    .toList();
            steps.stream().filter(shown::add).forEach(err()::println);
            boolean isDone = steps.isEmpty() && !nodes.replies().isEmpty();
            if (isDone || !deadline.pause(PAUSE_MILLIS)) {
                return nodes;
            }
        }
    }

    /** The members that have not reported that they have completed the change. */
    private static List<Integer> pending(Collection<StatusReply> nodes, int generation) {
        Set<Integer> pending = new TreeSet<>();
        nodes.forEach(node -> node.getMembersList().forEach(member -> pending.add(member.getNode())));
        nodes.stream()
                .filter(node -> EngineText.progress(node, generation).isEmpty())
                .forEach(node -> pending.remove(node.getNode()));
        return List.copyOf(pending);
    }

    private void print(ClusterEngine before, ClusterEngine after, NodeReplies nodes) {
        boolean changed = after.generation() != before.generation();
        List<Integer> pending = pending(nodes.replies().values(), after.generation());
        if (json()) {
            out().println(new Json()
                    .put("changed", changed)
                    .put("previousEngine", before.name())
                    .put("engine", after.name())
                    .put("generation", after.generation())
                    .put("position", after.start())
                    .put("pending", pending));
            return;
        }
        String engine = after.name() + ", generation " + after.generation();
        out().println(
                        changed
                                ? "switched from " + before.name() + " to " + engine
                                : "nothing to do: the engine is " + engine + "; --set changes its settings");
        for (int node : pending) {
            out().printf("node %s has not confirmed it yet; it follows by itself when it runs%n", node);
        }
        ConfigSummary configs = new ConfigSummary(nodes.replies().values());
        if (!configs.enginesOtherThan(after.name()).isEmpty()) {
            out().println("the config names another engine, which is ignored; " + configs.howToName(after.name()));
        }
    }
}
