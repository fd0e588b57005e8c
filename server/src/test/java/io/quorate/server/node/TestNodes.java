package io.quorate.server.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.NodeId;
import io.quorate.kv.client.KvClientConfig;
import io.quorate.process.UnusedPorts;
import io.quorate.server.config.Config;
import io.quorate.server.config.ConfigReader;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.config.NodeConfigs;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Nodes in this process, each as a server would start it. */
public final class TestNodes implements AutoCloseable {

    /** How long a test waits for what must happen. It outlasts the pauses of a busy machine. */
    public static final Duration PATIENCE = Duration.ofSeconds(90);

    /** Lines of a config for a log whose files are quick to fill with zeros, and to scan. */
    public static final String SMALL_SEGMENTS = "[storage.wal]\nsegment_bytes = \"1MiB\"\n";

    /** Election timeouts that outlast a pause of the leader. */
    private static final List<String> LATE_ELECTIONS = List.of(
            "consensus.mock.election_timeout_min=10s",
            "consensus.mock.election_timeout_max=12s",
            "consensus.raft.election_timeout_min=10s",
            "consensus.raft.election_timeout_max=12s",
            "consensus.paxos.election_timeout=10s");

    private final Path file;
    private final String[] sets;
    private final TreeMap<Integer, Node> running = new TreeMap<>();
    private boolean isLedByFirst;

    private TestNodes(Path file, String... sets) {
        this.file = file;
        this.sets = sets;
    }

    /** A node on its own, at a free port, over the store of this name. */
    public static TestNodes standalone(Path directory, String store) throws IOException {
        return standalone(directory, store, "localhost:0");
    }

    /** A node on its own. */
    static TestNodes standalone(Path directory, String store, String listen) throws IOException {
        return standalone(directory, store, listen, "localhost:0");
    }

    /** A node on its own that serves its pages at {@code http}. */
    static TestNodes standalone(Path directory, String store, String listen, String http) throws IOException {
        return standalone(directory, store, listen, http, "closed");
    }

    /** A node on its own that operators on this machine may call. */
    public static TestNodes standaloneForOperators(Path directory) throws IOException {
        return standalone(directory, "rocksdb", "localhost:0", "off", "local");
    }

    private static TestNodes standalone(Path directory, String store, String listen, String http, String admin)
            throws IOException {
        Path file = directory.resolve("standalone.toml");
        java.nio.file.Files.writeString(
                file,
                "[deployment]\nmode = \"standalone\"\n[kv]\nstore = \""
                        + store
                        + "\"\n[server]\nadmin = \""
                        + admin
                        + "\"\nlisten = \""
                        + listen
                        + "\"\nthrift_listen = \"localhost:0\"\ndata_dir = \""
                        + directory.resolve("data")
                        + "\"\n[http]\nlisten = \""
                        + http
                        + "\"\n");
        TestNodes nodes = new TestNodes(file);
        nodes.start(1);
        return nodes;
    }

    /** A cluster of {@code count} nodes, of which one leads. */
    public static TestNodes replicated(Path directory, int count, String... sets) throws IOException {
        return configured(directory, count, sets).startAll(count);
    }

    /** A cluster whose leader stays, even if its threads pause: all nodes but the first have long election timeouts. */
    public static TestNodes ledByFirst(Path directory, int count, String... sets) throws IOException {
        TestNodes nodes = configured(directory, count, sets);
        nodes.isLedByFirst = true;
        return nodes.startAll(count);
    }

    private TestNodes startAll(int count) {
        for (int id = 1; id <= count; id++) {
            start(id);
        }
        await(() -> leader() > 0);
        return this;
    }

    /** A cluster of {@code count} nodes, of which none runs yet. */
    static TestNodes configured(Path directory, int count, String... sets) throws IOException {
        StringBuilder toml = new StringBuilder();
        List<Integer> ports = UnusedPorts.find(2 * count);
        for (int id = 1; id <= count; id++) {
            toml.append("[[cluster.members]]\nid = " + id + "\n")
                    .append("address = \"" + directory.getFileName() + "-" + id + "\"\n")
                    .append("client_address = \"localhost:" + ports.get(id - 1) + "\"\n")
                    .append("thrift_address = \"localhost:" + ports.get(count + id - 1) + "\"\n");
        }
        // Long enough that a busy machine does not change the leader by itself.
        toml.append("[consensus]\nengine = \"mock\"\ntransport = \"inmemory\"\n")
                .append("storage = \"memory\"\nproposal_timeout = \"1m\"\n")
                .append("[kv]\nstore = \"memory\"\n" + SMALL_SEGMENTS)
                .append("[consensus.mock]\nelection_timeout_min = \"1s\"\n")
                .append("election_timeout_max = \"1500ms\"\n")
                .append("[consensus.raft]\ndisk_stall_timeout = \"1m\"\n")
                .append("election_timeout_min = \"1s\"\n")
                .append("election_timeout_max = \"1500ms\"\n")
                .append("[consensus.paxos]\nelection_timeout = \"1s\"\n")
                .append("[server]\ndata_dir = \"" + directory.resolve("data") + "\"\n");
        Path file = directory.resolve("replicated.toml");
        java.nio.file.Files.writeString(file, toml);
        return new TestNodes(file, sets);
    }

    /** The config of a client that follows the leader, with {@link #PATIENCE}. */
    public static KvClientConfig patient(List<String> addresses) {
        return new KvClientConfig(addresses, PATIENCE, true);
    }

    static int freePort() throws IOException {
        return UnusedPorts.find(1).get(0);
    }

    /** Starts a node, also one that was stopped. */
    public Node start(int id, String... moreSets) {
        Node node = Node.start(config(id, moreSets));
        running.put(id, node);
        return node;
    }

    /** The config of a node. */
    NodeConfig config(int id, String... moreSets) {
        List<String> all = new ArrayList<>(isLedByFirst && id > 1 ? LATE_ELECTIONS : List.of());
        all.addAll(List.of(sets));
        all.addAll(List.of(moreSets));
        Config config = new ConfigReader().read(file, Map.of(), all);
        assertThat(config.mistakes()).isEmpty();
        return NodeConfigs.of(config, NodeId.of(id));
    }

    public void stop(int id) {
        Node node = running.remove(id);
        assertThat(node).isNotNull();
        node.close();
    }

    /** Stops the leader, and starts it again when another one leads. */
    void restartLeader() {
        int leader = awaitLeader();
        stop(leader);
        await(() -> leader() != 0);
        start(leader);
    }

    /** The nodes that run. */
    List<Integer> ids() {
        return List.copyOf(running.keySet());
    }

    Path file() {
        return file;
    }

    public Node node(int id) {
        Node node = running.get(id);
        assertThat(node).as("node %d", id).isNotNull();
        return node;
    }

    public String address(int id) {
        return node(id).clientAddress();
    }

    /** The address at which a node serves clients over a protocol. */
    public String address(int id, String protocol) {
        return node(id).clientAddress(protocol).orElseThrow();
    }

    /** The node that leads, and that all follow; 0 if there is none yet. */
    public int leader() {
        int leader = 0;
        for (Map.Entry<Integer, Node> entry : running.entrySet()) {
            if (entry.getValue().engineStatus().orElseThrow().leading()) {
                leader = entry.getKey();
            }
        }
        int found = leader;
        boolean agreed = running.values().stream()
                .allMatch(node -> node.engineStatus()
                        .orElseThrow()
                        .leader()
                        .map(NodeId::value)
                        .orElse(0)
                        .equals(found));
        return agreed ? leader : 0;
    }

    /** As {@link #leader}, but waits out an election, which any pause of a thread may start. */
    int awaitLeader() {
        return awaitPresent(() -> Optional.of(leader()).filter(id -> id != 0));
    }

    /** Stops all nodes but one follower, and returns that once it knows no leader. It cannot become one. */
    int stopAllButAFollower() {
        int leader = awaitLeader();
        int last = ids().stream().filter(id -> id != leader).findFirst().orElseThrow();
        ids().stream().filter(id -> id != leader && id != last).forEach(this::stop);
        // A leader that is closed would hand over to the last node.
        node(leader).kill();
        stop(leader);
        await(() -> node(last).engineStatus().orElseThrow().leader().isEmpty());
        return last;
    }

    /** Waits until a node's status, which trails its replies by up to a tick, shows a version. */
    void awaitApplied(int id, long version) {
        await(() -> node(id).engineStatus()
                .filter(status -> Math.min(status.decided(), status.applied()) >= version)
                .isPresent());
    }

    /** The number of other nodes that a leader has heard from lately. */
    long inTouch(int leader) {
        return node(leader).engineStatus().orElseThrow().peers().stream()
                .filter(peer -> peer.sinceContactMillis() >= 0 && peer.sinceContactMillis() < 500)
                .count();
    }

    /** A node that does not lead. */
    public int follower() {
        int leader = awaitLeader();
        return running.keySet().stream().filter(id -> id != leader).findFirst().orElseThrow();
    }

    /** Waits for a condition, and fails if it does not come. */
    public static void await(BooleanSupplier condition) {
        awaitPresent(() -> Optional.of(condition.getAsBoolean()).filter(isMet -> isMet));
    }

    /** Returns the first value that a poll sees; a second look might no longer find it. */
    static <T> T awaitPresent(Supplier<Optional<T>> poll) {
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        Optional<T> seen = poll.get();
        while (seen.isEmpty()) {
            assertThat(System.nanoTime()).as("waited in vain").isLessThan(deadline);
            pause();
            seen = poll.get();
        }
        return seen.get();
    }

    private static void pause() {
        try {
            Thread.sleep(5);
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    /** The threads that run now. */
    static Set<Thread> threads() {
        return new LinkedHashSet<>(Thread.getAllStackTraces().keySet());
    }

    /** Waits until no thread runs that is not among {@code before}, but for those of shared pools. */
    static void awaitThreads(Set<Thread> before) {
        await(() ->
                threads().stream().filter(thread -> !before.contains(thread)).noneMatch(thread -> !isShared(thread)));
    }

    /** The threads of the JDK, and of the pool that all clients share, stay idle for a minute. */
    private static boolean isShared(Thread thread) {
        // Read once: it becomes null when the thread ends.
        ThreadGroup group = thread.getThreadGroup();
        return thread.getName().equals("kv-client-callbacks")
                || thread.getName().startsWith("ForkJoinPool.commonPool")
                || thread.getName().equals("CompletableFutureDelayScheduler")
                || group == null
                || group.getName().equals("system")
                || group.getName().equals("InnocuousThreadGroup");
    }

    @Override
    public void close() {
        running.values().forEach(Node::close);
        running.clear();
    }
}
