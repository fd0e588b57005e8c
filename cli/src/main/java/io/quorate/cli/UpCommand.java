package io.quorate.cli;

import io.quorate.admin.json.Json;
import io.quorate.api.NodeId;
import io.quorate.cli.backup.FolderRecovery;
import io.quorate.cli.command.CommandRunner;
import io.quorate.cli.command.ConfigFiles;
import io.quorate.cli.command.ExitCode;
import io.quorate.cli.command.JsonCommand;
import io.quorate.cli.command.OptionValues;
import io.quorate.cli.command.Table;
import io.quorate.cli.command.TypedName;
import io.quorate.cli.command.UsageException;
import io.quorate.cli.command.Warning;
import io.quorate.cli.local.ClusterFolder;
import io.quorate.cli.local.Deadline;
import io.quorate.cli.local.FolderMembers;
import io.quorate.process.SameJava;
import io.quorate.server.config.Config;
import io.quorate.server.config.NodeFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code quorate up}. */
@Command(
        name = "up",
        description = {
            "Starts the nodes of a cluster as background processes of this machine, and"
                    + " waits until all of them serve the namespace default. If a node fails to start,"
                    + " the others keep running, and the exit code is 1.",
            "Creates the folder if it is missing, as 'quorate init' does. Running nodes"
                    + " are left alone. For each node that it restarts, it reports why the node "
                    + "had exited."
        },
        footer = {
            "  quorate up --nodes 3",
            "  quorate up --dir my-cluster --nodes 5 --engine paxos --tls",
            "  quorate up --dir my-cluster --json"
        })
final class UpCommand extends JsonCommand {

    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(20);

    @Mixin
    private FolderOption option = new FolderOption();

    @Mixin
    private NewClusterOptions options = new NewClusterOptions();

    @Option(
            names = "--wait",
            paramLabel = "SECONDS",
            description = "How long the nodes may take to serve (default: ${DEFAULT-VALUE} s).")
    private double seconds = 120;

    /** The running processes of the local cluster's nodes, whether this command or an earlier one has started them. */
    private final TreeMap<NodeId, ProcessHandle> running = new TreeMap<>();

    /** The nodes that this command has started. */
    private final List<NodeId> started = new ArrayList<>();

    /** The nodes that run although no {@code quorate up} has started them. */
    private final Set<NodeId> unmanaged = new TreeSet<>();

    /** The reason for each node that does not serve. */
    private final TreeMap<NodeId, String> problems = new TreeMap<>();

    @Override
    public Integer call() throws IOException, InterruptedException {
        Duration timeout = OptionValues.seconds("--wait", seconds);
        LocalCluster cluster = readOrCreate(option.folder());
        return cluster.folder().exclusively(() -> up(withoutRemoved(cluster), timeout));
    }

    private LocalCluster withoutRemoved(LocalCluster cluster) throws IOException, InterruptedException {
        ClusterFolder folder = cluster.folder();
        if (Files.exists(folder.recoveryBackup()) && new FolderRecovery(folder, notice -> {}).isCommitted()) {
            throw new UsageException("a recovery was cut short: repeat it: quorate cluster recover" + option.again());
        }
        List<NodeId> removed = new FolderMembers(folder).dropRemoved();
        removed.forEach(node -> warn(node, "was removed: it is stopped, and dropped from the config"));
        if (removed.isEmpty()) {
            return cluster;
        }
        LocalCluster left = LocalCluster.read(folder);
        printNewWarnings(left);
        return left;
    }

    /** Waits until removed nodes are dropped from the config, since warnings count the voters. */
    private void printNewWarnings(LocalCluster cluster) throws IOException {
        FolderMembers members = new FolderMembers(cluster.folder());
        if (cluster.endpoints().keySet().stream().noneMatch(node -> members.has(node, FolderMembers.Mark.REMOVED))) {
            ConfigFiles.printWarnings(
                    cluster.folder().newWarnings(cluster.config().warnings()), err());
        }
    }

    private LocalCluster readOrCreate(ClusterFolder folder) throws IOException {
        boolean isNew = !folder.hasConfig();
        if (isNew) {
            options.writeTo(folder, false);
            err().println("wrote " + folder.config());
        }
        LocalCluster cluster = LocalCluster.read(folder);
        printNewWarnings(cluster);
        if (!isNew) {
            options.requireSame(folder, cluster.config());
        }
        return cluster;
    }

    private int up(LocalCluster cluster, Duration timeout) throws IOException, InterruptedException {

        ConfigFiles.refuse(
                ConfigFiles.mistakes(cluster.config(), cluster.endpoints().keySet()));
        warnAboutJavaOptions();
        ConfigFiles.printWarnings(
                NodeFiles.warnings(cluster.config(), cluster.endpoints().keySet()), err());
        ExitedNodes exited = new ExitedNodes(cluster);
        List<NodeId> absent = findAbsent(cluster, exited);
        try {
            absent.forEach(node -> start(cluster.folder(), node, exited));
            ClusterStartup startup = new ClusterStartup(cluster, running, problems);
            NodeId leader = startup.await(timeout);
            stop(
                    cluster.folder(),
                    started.stream().filter(problems::containsKey).toList());
            report(toJson(cluster, leader), () -> print(cluster, leader));
            printProblems(startup);
            return problems.isEmpty() && unmanaged.isEmpty() ? ExitCode.DONE : ExitCode.FAILED;
        } catch (IOException | RuntimeException | InterruptedException e) {
            // Do not leave a half-started cluster behind.
            if (!started.isEmpty()) {
                stop(cluster.folder(), List.copyOf(started));
                err().println("the nodes that this command started were stopped again");
            }
            throw e;
        }
    }

    private void warnAboutJavaOptions() {
        for (String word : System.getenv().getOrDefault("QUORATE_JAVA_OPTS", "").split("\\s+", -1)) {
            if (word.startsWith("-") && !SameJava.isInherited(word)) {
                Warning.print(
                        err(),
                        word
                                + " in QUORATE_JAVA_OPTS is not passed on to the nodes; start a node with 'quorate serve' to use it");
            }
        }
    }

    /** Returns the nodes that need to be started, and records the state of all others. */
    private List<NodeId> findAbsent(LocalCluster cluster, ExitedNodes exited) throws InterruptedException {
        List<NodeId> absent = new ArrayList<>();
        for (NodeId node : cluster.endpoints().keySet()) {
            try {
                Optional<ProcessHandle> process = exited.running(node);
                if (process.isPresent()) {
                    running.put(node, process.get());
                } else if (cluster.answers(node)) {
                    unmanaged.add(node);
                } else {
                    absent.add(node);
                }
            } catch (IOException e) {
                problems.put(node, CommandRunner.message(e));
            }
        }
        return absent;
    }

    private void start(ClusterFolder folder, NodeId node, ExitedNodes exited) {
        try {
            running.put(node, folder.start(node, Main.class));
            started.add(node);
            exited.reason(node).ifPresent(why -> warn(node, "had ended, and is started again: " + why));
        } catch (IOException e) {
            problems.put(node, CommandRunner.message(e));
        }
    }

    private void stop(ClusterFolder folder, List<NodeId> nodes) throws IOException, InterruptedException {
        Deadline deadline = Deadline.after(STOP_TIMEOUT);
        for (NodeId node : nodes) {
            folder.stop(node, Objects.requireNonNull(running.get(node)), deadline);
            running.remove(node);
            started.remove(node);
        }
    }

    private void printProblems(ClusterStartup startup) {
        problems.putAll(startup.waiting());
        problems.forEach((node, why) -> warn(node, "does not serve: " + why));
        for (NodeId node : startup.notAdded()) {
            warn(
                    node,
                    TypedName.in(
                            "runs, but is not a member: add it with 'quorate cluster add %1$s', or drop it with 'quorate cluster remove %1$s'"
                                    .formatted(node + option.again())));
        }
        unmanaged.removeAll(problems.keySet());
        for (NodeId node : unmanaged) {
            warn(node, "runs already, not started by 'quorate up': 'quorate down' will not stop it");
        }
    }

    private void warn(NodeId node, String text) {
        err().println("node " + node + " " + text);
    }

    private String state(NodeId node) {
        return started.contains(node) ? "started" : "was running";
    }

    private Json toJson(LocalCluster cluster, NodeId leader) {
        List<Json> rows = new ArrayList<>();
        running.forEach((node, process) -> rows.add(new Json()
                .put("node", node.value())
                .put("process", process.pid())
                .put("endpoint", cluster.endpoint(node))
                .put("log", cluster.folder().log(node))
                .put("state", state(node))));
        return new Json()
                .put("cluster", cluster.name())
                .put("folder", cluster.folder().path())
                .put("leader", leader.value())
                .put("endpoints", String.join(",", cluster.endpoints().values()))
                .put("nodes", rows);
    }

    private void print(LocalCluster cluster, NodeId leader) {
        Table table = new Table("node", "process", "endpoint", "state");
        running.forEach((node, process) -> {
            String state = state(node) + (node.equals(leader) ? ", leads" : "");
            table.row(node, process.pid(), cluster.endpoint(node), state);
        });
        table.print(out());
        out().println("endpoints: " + String.join(",", cluster.endpoints().values()));
        otherEndpoints(cluster.config()).forEach((protocol, all) -> out().println(protocol + ": " + all));
        out().println("logs: " + cluster.folder().log(leader).getParent());
        String scheme = "true".equals(cluster.config().values().get("http.tls")) ? "https" : "http";
        for (Config.MemberConfig member : cluster.config().members()) {
            if (member.id().equals(leader) && !member.httpAddress().isEmpty()) {
                out().println("watch it: " + scheme + "://" + member.httpAddress() + "/");
            }
        }
        printHint("try:  quorate kv put greeting hello" + option.again());
        printHint("      quorate status" + option.again());
        printHint("      quorate down" + option.again());
    }

    /** The addresses of the client protocols other than gRPC, separated by commas, by protocol. */
    private static Map<String, String> otherEndpoints(Config config) {
        return config.members().stream()
                .flatMap(member -> member.furtherAddresses().entrySet().stream())
                .filter(address -> !address.getValue().isEmpty())
                .collect(Collectors.toMap(
                        Map.Entry::getKey, Map.Entry::getValue, (some, next) -> some + "," + next, TreeMap::new));
    }
}
