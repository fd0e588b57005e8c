package io.quorate.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.NodeId;
import io.quorate.cli.Cli;
import io.quorate.cli.local.ClusterFolder;
import io.quorate.cli.local.FolderMembers;
import io.quorate.cli.local.Folders;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.config.NodeConfigs;
import io.quorate.server.history.FoundingFiles;
import io.quorate.server.node.Node;
import io.quorate.server.node.TestNodes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** A cluster's folder, whose nodes run in this process or in those of {@code quorate up}. */
final class FolderCluster implements AutoCloseable {

    private static final Pattern VERSION = Pattern.compile("version\\W+(\\d+)");

    private final ClusterFolder folder;
    private final TreeMap<Integer, Node> running = new TreeMap<>();
    private long lastVersion;

    FolderCluster(Path directory, String... options) throws IOException {
        folder = new ClusterFolder(directory);
        List<String> words = new ArrayList<>(List.of("init", directory.toString()));
        words.addAll(List.of("--client-port=0", "--peer-port=0", "--http-port=0"));
        words.addAll(List.of(options));
        succeeded(Cli.run(words.toArray(String[]::new)));
        // Long enough that a busy machine does not change the leader by itself.
        Files.writeString(folder.config(), """
                [consensus.raft]
                election_timeout_min = "1s"
                election_timeout_max = "1500ms"
                [consensus.paxos]
                election_timeout = "1s"
                """ + TestNodes.SMALL_SEGMENTS, StandardOpenOption.APPEND);
    }

    static Cli succeeded(Cli cli) {
        assertThat(cli.exit()).as(cli.out() + cli.err()).isZero();
        return cli;
    }

    ClusterFolder folder() {
        return folder;
    }

    NodeConfig config(int id) {
        return NodeConfigs.of(new FolderMembers(folder).config(), NodeId.of(id));
    }

    /** Starts nodes in this process. */
    void start(int... ids) {
        for (int id : ids) {
            running.put(id, Node.start(config(id)));
        }
    }

    /** Starts nodes that may found a cluster without the others, and although one was founded. */
    void found(int... ids) throws IOException {
        for (int id : ids) {
            new FoundingFiles(config(id)).request();
        }
        start(ids);
    }

    Node node(int id) {
        Node node = running.get(id);
        assertThat(node).as("node %d", id).isNotNull();
        return node;
    }

    void kill(int... ids) {
        for (int id : ids) {
            node(id).kill();
            running.remove(id);
        }
    }

    void wipe(int... ids) {
        for (int id : ids) {
            Folders.remove(config(id).dataDirectory());
        }
    }

    /** Waits until a node in this process leads, and returns it. */
    int leader() {
        int[] leader = {0};
        TestNodes.await(() -> {
            for (Map.Entry<Integer, Node> node : running.entrySet()) {
                if (node.getValue().engineStatus().orElseThrow().leading()) {
                    leader[0] = node.getKey();
                }
            }
            return leader[0] > 0;
        });
        return leader[0];
    }

    /** Waits until all nodes in this process have applied the last put in default, and what any of them has. */
    void awaitApplied() {
        // A status trails the replies of its node by up to a tick.
        long newest =
                running.values().stream().mapToLong(FolderCluster::applied).reduce(lastVersion, Math::max);
        TestNodes.await(() -> running.values().stream().allMatch(node -> applied(node) >= newest));
    }

    private static long applied(Node node) {
        return node.engineStatus().orElseThrow().applied();
    }

    /** Runs a command on this folder. */
    Cli run(String... words) {
        List<String> all = new ArrayList<>(List.of(words));
        all.addAll(List.of("--dir", folder.path().toString()));
        if (List.of("kv", "cluster").contains(words[0]) && !all.contains("--timeout")) {
            all.addAll(List.of("--timeout", "60"));
        }
        return Cli.run(all.toArray(String[]::new));
    }

    /** Runs a command that has to succeed. */
    Cli ok(String... words) {
        Cli done = succeeded(run(words));
        List<String> given = List.of(words);
        if (given.contains("put") && (!given.contains("--namespace") || given.contains("default"))) {
            lastVersion = Long.parseLong(VERSION.matcher(done.out())
                    .results()
                    .findFirst()
                    .orElseThrow()
                    .group(1));
        }
        return done;
    }

    /** Each member's number and role. */
    List<String> members() {
        return ((List<?>) ok("cluster", "members", "--json").json().get("members"))
                .stream()
                        .map(member -> (Map<?, ?>) member)
                        .map(member -> ((Number) member.get("node")).intValue() + " " + member.get("role"))
                        .toList();
    }

    @Override
    public void close() {
        running.values().forEach(Node::kill);
        running.clear();
        run("down", "--kill");
    }
}
