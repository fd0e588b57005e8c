package io.quorate.cli;

import io.quorate.api.HostPort;
import io.quorate.api.NodeId;
import io.quorate.cli.command.BackgroundTasks;
import io.quorate.cli.command.ExitCode;
import io.quorate.cli.command.StandardOutput;
import io.quorate.cli.local.ClusterFolder;
import io.quorate.cli.local.Deadline;
import io.quorate.cli.training.TrainingLoad;
import io.quorate.kv.protocol.KvFrontEndProvider;
import io.quorate.server.config.ClientProtocols;
import io.quorate.server.config.Config;
import io.quorate.server.log.Logging;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/**
 * A training run of {@code quorate-prepare}. It creates a cluster in the working directory, serves its nodes in this
 * process, and sends them requests, while the JVM records what it loads and runs. The nodes stop when the process
 * exits.
 */
final class TrainingRun {

    /** Selects a training run instead of a command; its value is the seconds of load. */
    private static final String SECONDS = "quorate.training";

    private static final Duration START_TIMEOUT = Duration.ofSeconds(60);
    private static final long POLL_MILLIS = 250;
    private static final List<String> COMMANDS = List.of(
            "kv put key value",
            "kv get key",
            "kv put key value --timeout 10",
            "kv put other value --ttl 1h",
            "kv get key missing --json",
            "kv get --prefix k",
            "kv list",
            "kv export",
            "kv delete key",
            "status",
            "status --json",
            "cluster status",
            "cluster members");

    private final PrintWriter out = new PrintWriter(System.err, true, StandardCharsets.UTF_8);
    private final ClusterFolder folder = new ClusterFolder(ClusterFolder.DEFAULT_PATH);

    static boolean isRequested() {
        return Integer.getInteger(SECONDS) != null;
    }

    /**
     * Returns the exit code: 0 if the cluster has served.
     *
     * @param withCommands whether to train the short commands too, and not only the nodes
     */
    int run(boolean withCommands) {
        try {
            init();
            if (withCommands) {
                // This run has the options of a client, which has no log.
                Logging.loadClasses();
                trainFailure();
            }
            LocalCluster cluster = LocalCluster.read(folder);
            serve(cluster);
            int exit = withCommands ? trainCommands(cluster) : ExitCode.DONE;
            Duration length = Duration.ofSeconds(Integer.getInteger(SECONDS, 0));
            TrainingLoad.run(addresses(cluster.config()), length)
                    .forEach(reason -> out.println("a request failed: " + reason));
            return exit;
        } catch (IOException | InterruptedException | RuntimeException e) {
            e.printStackTrace(out);
            return ExitCode.FAILED;
        }
    }

    private void init() {
        List<String> words = new ArrayList<>(List.of("init", folder.path().toString()));
        words.addAll(List.of("--client-port=0", "--peer-port=0", "--http-port=0"));
        for (KvFrontEndProvider protocol : ClientProtocols.further()) {
            words.add("--" + protocol.name() + "-port=0");
        }
        if (Main.run(out, out, words.toArray(String[]::new)) != ExitCode.DONE) {
            throw new IllegalStateException("no cluster was created");
        }
    }

    /**
     * Runs a command that finds its cluster in the default folder, as commands without options do. That cluster is not
     * running yet, so the classes that report a failure are loaded too.
     */
    private void trainFailure() {
        StandardOutput.open().println("standard output");
        Main.runRaw(StandardOutput.open(), out, "kv", "get", "key", "--timeout", "1");
    }

    private void serve(LocalCluster cluster) throws InterruptedException {
        List<NodeId> nodes = List.copyOf(cluster.endpoints().keySet());
        List<CompletableFuture<?>> exits = new ArrayList<>();
        for (NodeId node : nodes) {
            String[] words = {"serve", "--config", folder.config().toString(), "--node", node.toString()};
            exits.add(CompletableFuture.runAsync(() -> Main.run(out, out, words), BackgroundTasks.named("serve")));
        }
        boolean serves = Deadline.after(START_TIMEOUT).await(POLL_MILLIS, () -> {
            if (exits.stream().anyMatch(CompletableFuture::isDone)) {
                throw new IllegalStateException("a node has stopped");
            }
            return nodes.stream().allMatch(cluster::answers) && nodes.stream().anyMatch(cluster::leads);
        });
        if (!serves) {
            throw new IllegalStateException("no cluster has started");
        }
    }

    private int trainCommands(LocalCluster cluster) {
        String endpoints = String.join(",", cluster.endpoints().values());
        int worst = ExitCode.DONE;
        for (String command : COMMANDS) {
            String line = command + " --endpoints " + endpoints;
            worst = Math.max(worst, Main.run(out, out, line.split(" ", -1)));
        }
        // The exit code FAILED is expected, since one command reads a missing key.
        return worst > ExitCode.FAILED ? worst : ExitCode.DONE;
    }

    private static Map<String, List<HostPort>> addresses(Config config) {
        Map<String, List<HostPort>> all = new TreeMap<>();
        for (Config.MemberConfig member : config.members()) {
            Map<String, String> own = new TreeMap<>(member.furtherAddresses());
            own.put(ClientProtocols.MAIN, member.clientAddress());
            own.forEach((protocol, address) ->
                    all.computeIfAbsent(protocol, absent -> new ArrayList<>()).add(HostPort.parse(address)));
        }
        return all;
    }
}
