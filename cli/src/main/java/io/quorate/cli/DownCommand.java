package io.quorate.cli;

import io.quorate.admin.json.Json;
import io.quorate.api.NodeId;
import io.quorate.cli.command.CommandRunner;
import io.quorate.cli.command.ExitCode;
import io.quorate.cli.command.GivenOptions;
import io.quorate.cli.command.JsonCommand;
import io.quorate.cli.command.OptionValues;
import io.quorate.cli.command.Table;
import io.quorate.cli.command.UsageException;
import io.quorate.cli.local.ClusterFolder;
import io.quorate.cli.local.Deadline;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code quorate down}. */
@Command(
        name = "down",
        description = {
            "Stops the background processes of a cluster, the leader last.",
            "Exit code 0 if all have stopped; 1 if one had to be killed, unless you asked for that."
        },
        footer = {
            "  quorate down",
            "  quorate down --dir my-cluster --node 2",
            "  quorate down --node leader --kill",
            "  quorate down --wait 60 --json"
        })
final class DownCommand extends JsonCommand {

    private static final String LEADER = "leader";
    private static final Duration ELECTION = Duration.ofSeconds(5);
    private static final long PAUSE_MILLIS = 100;

    @Mixin
    private FolderOption option = new FolderOption();

    @Option(
            names = "--node",
            paramLabel = "N",
            description = "Only this node, or 'leader' for the one that leads (default: all).")
    private String only = "";

    @Option(
            names = "--wait",
            paramLabel = "SECONDS",
            description = "How long each node may take to stop before it is killed (default: " + "${DEFAULT-VALUE} s).")
    private double seconds = 30;

    @Option(names = "--kill", description = "Kills the processes at once, to simulate a crash.")
    private boolean kill;

    @Override
    public Integer call() throws IOException, InterruptedException {
        GivenOptions given = GivenOptions.of(spec);
        if (only.isBlank()) {
            given.refuse("has no number; is a variable empty?", "--node");
        }
        if (kill) {
            given.ignore("with --kill", "--wait");
        }
        ClusterFolder folder = option.folder();
        if (!folder.hasConfig()) {
            throw new UsageException("there is no cluster in " + folder.path());
        }
        Duration timeout = OptionValues.seconds("--wait", seconds);
        Optional<LocalCluster> cluster = read(folder);
        return folder.exclusively(() -> down(folder, cluster, timeout));
    }

    /**
     * Reads the folder's config. If it has mistakes, warns and returns empty, or throws if the user asked to stop the
     * leader, which cannot be found without the config.
     */
    private Optional<LocalCluster> read(ClusterFolder folder) {
        try {
            return Optional.of(LocalCluster.read(folder));
        } catch (UsageException e) {
            if (only.equals(LEADER)) {
                throw e;
            }
            err().println("warning: " + e.getMessage());
            return Optional.empty();
        }
    }

    private int down(ClusterFolder folder, Optional<LocalCluster> cluster, Duration timeout)
            throws IOException, InterruptedException {
        TreeMap<NodeId, ProcessHandle> running = new TreeMap<>();
        List<String> problems = new ArrayList<>();
        for (NodeId node : chosen(folder, cluster)) {
            try {
                folder.process(node).ifPresent(process -> running.put(node, process));
                if (!running.containsKey(node)) {
                    folder.forget(node);
                }
            } catch (IOException e) {
                problems.add("node " + node + ": " + CommandRunner.message(e));
            }
        }
        Table table = new Table("node", "process", "");
        List<Json> rows = new ArrayList<>();
        boolean anyTimedOut = false;
        for (NodeId node : leaderLast(cluster, running.keySet())) {
            ProcessHandle process = Objects.requireNonNull(running.get(node));
            boolean timedOut = !stop(folder, node, process, timeout);
            anyTimedOut |= timedOut;
            String late = "killed: it had not exited in " + timeout.toSeconds() + " s";
            table.row(node, process.pid(), timedOut ? late : kill ? "killed" : "stopped");
            rows.add(new Json()
                    .put("node", node.value())
                    .put("process", process.pid())
                    .put("killed", kill || timedOut));
        }
        Json result = new Json().put("folder", folder.path()).put("stopped", rows);
        if (rows.isEmpty()) {
            report(result, "no node of " + folder.path() + " is up");
        } else {
            report(result, () -> table.print(out()));
        }
        problems.forEach(err()::println);
        return anyTimedOut || !problems.isEmpty() ? ExitCode.FAILED : ExitCode.DONE;
    }

    /** Returns false if the process had to be killed because it did not exit in time. */
    private boolean stop(ClusterFolder folder, NodeId node, ProcessHandle process, Duration timeout)
            throws IOException, InterruptedException {
        if (kill) {
            folder.kill(process);
            return true;
        }
        return folder.stop(node, process, Deadline.after(timeout));
    }

    private List<NodeId> chosen(ClusterFolder folder, Optional<LocalCluster> cluster)
            throws IOException, InterruptedException {
        if (only.isEmpty()) {
            return folder.started();
        }
        if (only.equals(LEADER)) {
            return List.of(awaitLeader(cluster.orElseThrow()));
        }
        NodeId node = OptionValues.node(only);
        boolean isUnknown = cluster.isPresent() && !cluster.get().endpoints().containsKey(node);
        if (isUnknown && !folder.wasStarted(node)) {
            throw new UsageException("node " + node + " is not in the config");
        }
        return List.of(node);
    }

    /**
     * Finds the leader. Polls, since an election may be in progress, or a single status request to the leader may time
     * out.
     */
    private static NodeId awaitLeader(LocalCluster cluster) throws InterruptedException {
        Set<NodeId> nodes = cluster.endpoints().keySet();
        return Deadline.after(ELECTION)
                .poll(PAUSE_MILLIS, () -> nodes.stream().filter(cluster::leads).findFirst())
                .orElseThrow(() -> new IllegalStateException("no node leads now; name the node by its number"));
    }

    /** Puts the leader last, so that stopping the nodes in order causes no needless election. */
    private static List<NodeId> leaderLast(Optional<LocalCluster> cluster, Set<NodeId> nodes) {
        List<NodeId> order = new ArrayList<>(nodes);
        if (nodes.size() > 1 && cluster.isPresent()) {
            List<NodeId> leaders = nodes.stream().filter(cluster.get()::leads).toList();
            order.removeAll(leaders);
            order.addAll(leaders);
        }
        return order;
    }
}
