package io.quorate.cli;

import io.quorate.api.NodeId;
import io.quorate.cli.command.CommandRunner;
import io.quorate.cli.command.ConfigFiles;
import io.quorate.cli.command.ExitCode;
import io.quorate.cli.command.OptionValues;
import io.quorate.cli.command.Table;
import io.quorate.cli.command.TypedName;
import io.quorate.cli.command.UsageException;
import io.quorate.cli.local.ClusterFolder;
import io.quorate.kv.client.KvClientConfig;
import io.quorate.server.config.Config;
import io.quorate.server.json.Json;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code quorate up}. */
@Command(
        name = "up",
        description = {
            "Starts the nodes of a cluster as background processes of this machine, and waits until"
                    + " all of them serve. A node that cannot take part is named, with exit code 1;"
                    + " the others serve.",
            "Makes the folder first, as 'quorate init' does, if it is missing. Nodes that are up"
                    + " are left alone. It tells why a node that it starts again had ended."
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {
            "  quorate up --nodes 3",
            "  quorate up --dir my-cluster --nodes 5 --engine paxos --tls",
            "  quorate up --dir my-cluster --json"
        })
final class UpCommand implements Callable<Integer> {

    private static final long STOP_SECONDS = 20;

    @Spec private CommandSpec spec = CommandSpec.create();

    @Mixin private FolderOption option = new FolderOption();

    @Mixin private NewClusterOptions options = new NewClusterOptions();

    @Option(
            names = "--wait",
            paramLabel = "SECONDS",
            description = "How long the nodes may take to serve (default: ${DEFAULT-VALUE} s).")
    private double seconds = 120;

    @Option(names = "--json", description = "Prints one JSON object.")
    private boolean json;

    @Override
    public Integer call() throws IOException, InterruptedException {
        Duration patience = patience();
        ClusterFolder folder = option.folder();
        Config config = config(folder);
        return folder.exclusively(() -> up(folder, config, patience));
    }

    private Duration patience() {
        try {
            return OptionValues.seconds("--wait", seconds);
        } catch (IllegalArgumentException e) {
            throw new UsageException(CommandRunner.message(e));
        }
    }

    private Config config(ClusterFolder folder) throws IOException {
        PrintWriter err = spec.commandLine().getErr();
        if (!folder.isMade()) {
            options.writeTo(folder, false);
            err.println("wrote " + folder.config());
            return told(folder, err);
        }
        Config config = told(folder, err);
        options.requireSame(folder, config);
        return config;
    }

    /** Reads the config, and prints its warnings, except those that the last start has printed. */
    private static Config told(ClusterFolder folder, PrintWriter err) throws IOException {
        Config config = FolderOption.config(folder, new PrintWriter(Writer.nullWriter()));
        folder.newWarnings(config.warnings()).forEach(text -> err.println("warning: " + text));
        return config;
    }

    private int up(ClusterFolder folder, Config config, Duration patience)
            throws IOException, InterruptedException {
        TreeMap<NodeId, String> endpoints = FolderOption.endpoints(config);
        ConfigFiles.refuse(ConfigFiles.mistakes(config, endpoints.keySet()));
        TreeMap<NodeId, ProcessHandle> running = new TreeMap<>();
        TreeMap<NodeId, String> problems = new TreeMap<>();
        EndedNodes ended =
                new EndedNodes(FolderOption.cluster(config), folder, FolderOption.asked(config));
        for (NodeId node : endpoints.keySet()) {
            try {
                ended.running(node).ifPresent(process -> running.put(node, process));
            } catch (IOException e) {
                problems.put(node, CommandRunner.message(e));
            }
        }
        TreeMap<NodeId, KvClientConfig> absent = FolderOption.asked(config);
        absent.keySet().removeAll(running.keySet());
        absent.keySet().removeAll(problems.keySet());
        Set<NodeId> elsewhere = StartedElsewhere.among(absent);
        absent.keySet().removeAll(elsewhere);
        List<NodeId> started = new ArrayList<>();
        try {
            for (NodeId node : absent.keySet()) {
                try {
                    running.put(node, folder.start(node, Main.class));
                    started.add(node);
                    ended.reason(node).ifPresent(why -> tellEnd(node, why));
                } catch (IOException e) {
                    problems.put(node, CommandRunner.message(e));
                }
            }
            StartedCluster cluster =
                    new StartedCluster(
                            FolderOption.cluster(config),
                            FolderOption.asked(config),
                            FolderOption.voters(config),
                            folder,
                            running,
                            elsewhere,
                            problems);
            NodeId leader = cluster.await(patience);
            List<NodeId> useless = new ArrayList<>(started);
            useless.retainAll(problems.keySet());
            stop(folder, running, useless);
            started.removeAll(useless);
            useless.forEach(running::remove);
            print(folder, config, running, started, leader);
            problems.putAll(cluster.waiting());
            problems.forEach(this::tellProblem);
            cluster.notAdded().forEach(this::tellNotAdded);
            elsewhere.removeAll(problems.keySet());
            elsewhere.forEach(this::tellElsewhere);
            return problems.isEmpty() && elsewhere.isEmpty() ? ExitCode.DONE : ExitCode.FAILED;
        } catch (IOException | RuntimeException | InterruptedException e) {
            // So that no half-started cluster stays.
            stop(folder, running, started);
            if (!started.isEmpty()) {
                spec.commandLine()
                        .getErr()
                        .println("the nodes that this command started were stopped again");
            }
            throw e;
        }
    }

    private void tellEnd(NodeId node, String why) {
        spec.commandLine()
                .getErr()
                .println("node " + node + " had ended, and is started again: " + why);
    }

    private void tellProblem(NodeId node, String why) {
        spec.commandLine().getErr().println("node " + node + " does not serve: " + why);
    }

    private void tellNotAdded(NodeId node) {
        spec.commandLine()
                .getErr()
                .println(
                        "node "
                                + node
                                + " runs, but is no member: add it with 'quorate cluster add'");
    }

    private void tellElsewhere(NodeId node) {
        spec.commandLine()
                .getErr()
                .println(
                        "node "
                                + node
                                + " runs already, not started by 'quorate up':"
                                + " 'quorate down' will not stop it");
    }

    private static void stop(
            ClusterFolder folder, Map<NodeId, ProcessHandle> running, List<NodeId> started)
            throws IOException, InterruptedException {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(STOP_SECONDS);
        for (NodeId node : started) {
            ProcessHandle process = running.get(node);
            if (process != null) {
                folder.stop(node, process, deadline);
            }
        }
    }

    private static Map<String, String> furtherEndpoints(Config config) {
        return config.members().stream()
                .flatMap(member -> member.furtherAddresses().entrySet().stream())
                .filter(address -> !address.getValue().isEmpty())
                .collect(
                        Collectors.toMap(
                                Map.Entry::getKey,
                                Map.Entry::getValue,
                                (some, next) -> some + "," + next,
                                TreeMap::new));
    }

    private void print(
            ClusterFolder folder,
            Config config,
            TreeMap<NodeId, ProcessHandle> running,
            List<NodeId> started,
            NodeId leader) {
        PrintWriter out = spec.commandLine().getOut();
        TreeMap<NodeId, String> endpoints = FolderOption.endpoints(config);
        List<Json> rows = new ArrayList<>();
        Table table = new Table("node", "process", "endpoint", "state");
        running.forEach(
                (node, process) -> {
                    String state = started.contains(node) ? "started" : "was running";
                    String endpoint = Optional.ofNullable(endpoints.get(node)).orElse("");
                    table.row(
                            node,
                            process.pid(),
                            endpoint,
                            state + (node.equals(leader) ? ", leads" : ""));
                    rows.add(
                            new Json()
                                    .put("node", node.value())
                                    .put("process", process.pid())
                                    .put("endpoint", endpoint)
                                    .put("log", folder.log(node))
                                    .put("state", state));
                });
        String all = String.join(",", endpoints.values());
        if (json) {
            out.println(
                    new Json()
                            .put("cluster", FolderOption.cluster(config))
                            .put("folder", folder.path())
                            .put("leader", leader.value())
                            .put("endpoints", all)
                            .put("nodes", rows));
            return;
        }
        table.print(out);
        out.println("endpoints: " + all);
        furtherEndpoints(config)
                .forEach((protocol, addresses) -> out.println(protocol + ": " + addresses));
        out.println("logs: " + folder.log(leader).getParent());
        for (Config.MemberConfig member : config.members()) {
            if (member.id().equals(leader) && !member.httpAddress().isEmpty()) {
                out.println(
                        "watch it: "
                                + (FolderOption.isHttps(config) ? "https://" : "http://")
                                + member.httpAddress()
                                + "/");
            }
        }
        out.println(TypedName.in("try:  quorate kv put greeting hello" + option.again()));
        out.println(TypedName.in("      quorate status" + option.again()));
        out.println(TypedName.in("      quorate down" + option.again()));
    }
}
