package io.quorate.cli;

import io.quorate.api.NodeId;
import io.quorate.cli.command.CommandRunner;
import io.quorate.cli.command.ExitCode;
import io.quorate.cli.command.OptionValues;
import io.quorate.cli.command.Table;
import io.quorate.cli.command.UsageException;
import io.quorate.cli.local.ClusterFolder;
import io.quorate.kv.client.KvClient;
import io.quorate.kv.client.KvClientConfig;
import io.quorate.server.json.Json;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code quorate down}. */
@Command(
        name = "down",
        description = {
            "Stops the background processes of a cluster, the leader last.",
            "Exit code 0 if all have stopped; 1 if one had to be killed, unless you asked for that."
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {
            "  quorate down",
            "  quorate down --dir my-cluster --node 2",
            "  quorate down --node leader --kill",
            "  quorate down --wait 60 --json"
        })
final class DownCommand implements Callable<Integer> {

    private static final String LEADER = "leader";
    private static final Duration ELECTION = Duration.ofSeconds(5);
    private static final long PAUSE_MILLIS = 100;

    @Spec private CommandSpec spec = CommandSpec.create();

    @Mixin private FolderOption option = new FolderOption();

    @Option(
            names = "--node",
            paramLabel = "N",
            description = "Only this node, or 'leader' for the one that leads (default: all).")
    private String only = "";

    @Option(
            names = "--wait",
            paramLabel = "SECONDS",
            description =
                    "How long each may take to stop before it is killed (default:"
                            + " ${DEFAULT-VALUE} s).")
    private double seconds = 30;

    @Option(
            names = "--kill",
            description = "Kills them at once, as a crash would, to see what the others do.")
    private boolean kill;

    @Option(names = "--json", description = "Prints one JSON object.")
    private boolean json;

    @Override
    public Integer call() throws IOException, InterruptedException {
        ClusterFolder folder = option.folder();
        if (!folder.isMade()) {
            throw new UsageException("there is no cluster in " + folder.path());
        }
        Duration patience = patience();
        TreeMap<NodeId, KvClientConfig> endpoints = endpoints(folder);
        return folder.exclusively(() -> down(folder, endpoints, patience));
    }

    /** Only the search for the leader needs the config, so its mistakes prevent nothing else. */
    private TreeMap<NodeId, KvClientConfig> endpoints(ClusterFolder folder) {
        try {
            // Warnings are for the start of a cluster.
            return FolderOption.asked(
                    FolderOption.config(folder, new PrintWriter(Writer.nullWriter())));
        } catch (UsageException e) {
            if (only.equals(LEADER)) {
                throw e;
            }
            spec.commandLine().getErr().println("warning: " + e.getMessage());
            return new TreeMap<>();
        }
    }

    private Duration patience() {
        try {
            return OptionValues.seconds("--wait", seconds);
        } catch (IllegalArgumentException e) {
            throw new UsageException(CommandRunner.message(e));
        }
    }

    private int down(
            ClusterFolder folder, TreeMap<NodeId, KvClientConfig> endpoints, Duration patience)
            throws IOException, InterruptedException {
        TreeMap<NodeId, ProcessHandle> running = new TreeMap<>();
        List<String> problems = new ArrayList<>();
        for (NodeId node : chosen(folder, endpoints)) {
            try {
                Optional<ProcessHandle> process = folder.process(node);
                if (process.isPresent()) {
                    running.put(node, process.get());
                } else {
                    folder.forget(node);
                }
            } catch (IOException e) {
                problems.add("node " + node + ": " + CommandRunner.message(e));
            }
        }
        Table table = new Table("node", "process", "");
        List<Json> rows = new ArrayList<>();
        boolean stuck = false;
        for (NodeId node : leaderLast(endpoints, running)) {
            ProcessHandle process = running.get(node);
            if (process != null) {
                boolean ended = end(folder, node, process, patience);
                stuck |= !ended;
                String how =
                        ended
                                ? (kill ? "killed" : "stopped")
                                : "killed: it had not ended in " + patience.toSeconds() + " s";
                table.row(node, process.pid(), how);
                rows.add(
                        new Json()
                                .put("node", node.value())
                                .put("process", process.pid())
                                .put("killed", kill || !ended));
            }
        }
        print(folder, table, rows);
        problems.forEach(spec.commandLine().getErr()::println);
        return stuck || !problems.isEmpty() ? ExitCode.FAILED : ExitCode.DONE;
    }

    /** Returns whether the process ended on request. */
    private boolean end(ClusterFolder folder, NodeId node, ProcessHandle process, Duration patience)
            throws IOException, InterruptedException {
        if (kill) {
            folder.kill(node, process);
            return true;
        }
        return folder.stop(node, process, System.nanoTime() + patience.toNanos());
    }

    private void print(ClusterFolder folder, Table table, List<Json> rows) {
        PrintWriter out = spec.commandLine().getOut();
        if (json) {
            out.println(new Json().put("folder", folder.path()).put("stopped", rows));
        } else if (rows.isEmpty()) {
            out.println("no node of " + folder.path() + " is up");
        } else {
            table.print(out);
        }
    }

    private List<NodeId> chosen(ClusterFolder folder, TreeMap<NodeId, KvClientConfig> endpoints)
            throws IOException, InterruptedException {
        if (only.isEmpty()) {
            return folder.started();
        }
        if (only.equals(LEADER)) {
            return List.of(leader(endpoints));
        }
        NodeId node = OptionValues.node(only);
        if (!endpoints.isEmpty() && !endpoints.containsKey(node) && !folder.wasStarted(node)) {
            throw new UsageException("node " + node + " is not in the config");
        }
        return List.of(node);
    }

    /** Waits for the end of an election, and asks again if a node was too slow to answer. */
    private static NodeId leader(TreeMap<NodeId, KvClientConfig> endpoints)
            throws InterruptedException {
        long begun = System.nanoTime();
        while (System.nanoTime() - begun < ELECTION.toNanos()) {
            for (Map.Entry<NodeId, KvClientConfig> entry : endpoints.entrySet()) {
                if (leads(entry.getValue())) {
                    return entry.getKey();
                }
            }
            Thread.sleep(PAUSE_MILLIS);
        }
        throw new IllegalStateException("no node leads now; name the node by its number");
    }

    /** The nodes in an order that changes the leader as rarely as possible. */
    private static List<NodeId> leaderLast(
            TreeMap<NodeId, KvClientConfig> endpoints, TreeMap<NodeId, ProcessHandle> running) {
        List<NodeId> order = new ArrayList<>();
        List<NodeId> leaders = new ArrayList<>();
        for (Map.Entry<NodeId, ProcessHandle> entry : running.entrySet()) {
            KvClientConfig endpoint = endpoints.get(entry.getKey());
            boolean last = running.size() > 1 && endpoint != null && leads(endpoint);
            (last ? leaders : order).add(entry.getKey());
        }
        order.addAll(leaders);
        return order;
    }

    private static boolean leads(KvClientConfig endpoint) {
        try (KvClient client = KvClient.create(endpoint)) {
            return client.status(false).join().getLeading();
        } catch (RuntimeException e) {
            return false;
        }
    }
}
