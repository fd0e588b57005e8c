package io.quorate.bench.server;

import io.quorate.api.Bytes;
import io.quorate.api.NodeId;
import io.quorate.api.ReadMode;
import io.quorate.bench.failover.Combination;
import io.quorate.bench.failover.ServerCluster;
import io.quorate.cli.local.Folders;
import io.quorate.cli.local.LocalClusterConfig;
import io.quorate.kv.KvEntry;
import io.quorate.kv.KvStore;
import io.quorate.kv.OutcomeUnknownException;
import io.quorate.kv.RangeQuery;
import io.quorate.kv.RangeResult;
import io.quorate.kv.client.KvClient;
import io.quorate.kv.client.KvClientConfig;
import io.quorate.kv.v1.StatusReply;
import io.quorate.server.config.NodeConfig;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.LongConsumer;

/** Key-value servers in separate processes of this machine; each number is a key. */
public final class ServerProcesses implements ServerCluster {

    static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final Duration PATIENCE_WITH_ONE = Duration.ofSeconds(10);
    private static final ReadMode LOCAL = new ReadMode.Stale(Duration.ofDays(1));
    private static final int PAGE = 1_000;
    private static final int VALUE_BYTES = 100;

    private final Path directory;
    private final Path config;
    private final TreeMap<NodeId, NodeConfig> configs;
    private final TreeMap<NodeId, ServerProcess> running = new TreeMap<>();
    private final TreeMap<NodeId, KvClient> each = new TreeMap<>();
    private final KvClient client;

    private ServerProcesses(Path directory, LocalClusterConfig local, List<String> sets)
            throws IOException {
        this.directory = directory;
        this.config = directory.resolve("quorate.toml");
        this.configs =
                local.nodeConfigs(LocalClusterConfig.read(config, local.toml(directory), sets));
        List<String> addresses = new ArrayList<>();
        configs.values().forEach(node -> addresses.add(node.clientAddress()));
        this.client = KvClient.create(new KvClientConfig(addresses, PATIENCE, true));
        KvClientConfig one = new KvClientConfig(addresses, PATIENCE_WITH_ONE, false);
        configs.forEach(
                (id, node) -> each.put(id, KvClient.create(one.onlyAt(node.clientAddress()))));
    }

    /**
     * A cluster in a new folder.
     *
     * @param storage the storage's name
     * @param store the store's name
     * @param nodes the number of nodes
     * @param folder the parent of that folder
     * @throws IllegalArgumentException if the parameters are invalid
     */
    public static ServerProcesses of(
            Combination combination, String storage, String store, int nodes, Path folder)
            throws IOException {
        LocalClusterConfig local =
                new LocalClusterConfig(
                        "failover",
                        combination.engine(),
                        combination.transport(),
                        storage,
                        store,
                        nodes);
        Path directory = Files.createTempDirectory(folder, "quorate-failover-");
        try {
            return new ServerProcesses(directory, local, List.of());
        } catch (RuntimeException | IOException e) {
            Folders.remove(directory);
            throw e;
        }
    }

    @Override
    public List<NodeId> nodes() {
        return List.copyOf(configs.keySet());
    }

    @Override
    public Optional<ElectionTimeout> electionTimeout() {
        return ElectionTimeouts.of(configs.firstEntry().getValue());
    }

    @Override
    public void start(NodeId node) throws IOException {
        running.put(node, ServerProcess.start(node, config, output(node)));
    }

    /** Lets the nodes that start from now on take operators' calls from this machine. */
    void openAdministration() throws IOException {
        String table = "[server]\n";
        Files.writeString(
                config, Files.readString(config).replace(table, table + "admin = \"local\"\n"));
    }

    /** The file with the output of all processes of a node. */
    Path output(NodeId node) {
        return directory.resolve("node-" + node + ".log");
    }

    @Override
    public void kill(NodeId node) {
        ServerProcess process = running.remove(node);
        if (process != null) {
            process.kill();
        }
    }

    @Override
    public Optional<ServerStatus> status(NodeId node) {
        return reply(node)
                .map(
                        status ->
                                new ServerStatus(
                                        status.getLeading(),
                                        status.getEpoch(),
                                        status.getDecided(),
                                        status.getApplied()));
    }

    /** All that a node says about itself, on the terms of {@link #status}. */
    Optional<StatusReply> reply(NodeId node) {
        ServerProcess process = running.get(node);
        if (process == null) {
            return Optional.empty();
        }
        process.check();
        try {
            return Optional.of(client(node).status(false).join());
        } catch (CompletionException e) {
            return Optional.empty();
        }
    }

    /**
     * Where all nodes serve clients over a protocol.
     *
     * @throws IllegalArgumentException if they do not speak it
     */
    public List<String> addresses(String protocol) {
        List<String> addresses = new ArrayList<>();
        for (NodeConfig node : configs.values()) {
            addresses.add(
                    node.clientAddress(protocol)
                            .orElseThrow(
                                    () ->
                                            new IllegalArgumentException(
                                                    "nodes do not serve clients over "
                                                            + protocol)));
        }
        return addresses;
    }

    /** The numbers of the processes that run. */
    public List<Long> pids() {
        return running.values().stream().map(ServerProcess::pid).toList();
    }

    /** The time that processors have spent on those that run. */
    public Duration cpu() {
        return running.values().stream()
                .map(ServerProcess::cpu)
                .reduce(Duration.ZERO, Duration::plus);
    }

    /** A client of all nodes, which finds the one that leads. */
    KvClient client() {
        return client;
    }

    /** A client of one node alone. */
    public KvClient client(NodeId node) {
        KvClient found = each.get(node);
        if (found == null) {
            throw new IllegalArgumentException("there is no node " + node);
        }
        return found;
    }

    @Override
    public CompletableFuture<WriteOutcome> write(long number) {
        return client.put(KvStore.DEFAULT_COLUMN_FAMILY, key(number), value(number))
                .handle((version, failure) -> outcome(failure));
    }

    static WriteOutcome outcome(Throwable failure) {
        if (failure == null) {
            return WriteOutcome.ACKNOWLEDGED;
        }
        Throwable cause =
                failure instanceof CompletionException && failure.getCause() != null
                        ? failure.getCause()
                        : failure;
        return cause instanceof OutcomeUnknownException
                ? WriteOutcome.UNKNOWN
                : WriteOutcome.REFUSED;
    }

    private static Bytes key(long number) {
        return Bytes.wrap(ByteBuffer.allocate(Long.BYTES).putLong(number).array());
    }

    static Bytes value(long number) {
        return Bytes.wrap(ByteBuffer.allocate(VALUE_BYTES).putLong(number).array());
    }

    @Override
    public void readAll(NodeId node, LongConsumer number) {
        Bytes from = key(0);
        boolean more = true;
        while (more) {
            RangeQuery query =
                    new RangeQuery(
                            KvStore.DEFAULT_COLUMN_FAMILY,
                            from,
                            Optional.empty(),
                            PAGE,
                            false,
                            false);
            RangeResult page = client(node).range(query, LOCAL).join();
            for (KvEntry entry : page.entries()) {
                long found = entry.key().asByteBuffer().getLong();
                if (!entry.value().equals(value(found))) {
                    throw new IllegalStateException(
                            "node " + node + " holds another value of write " + found);
                }
                number.accept(found);
                // The very next key: several may begin with the same number.
                from = Bytes.wrap(Arrays.copyOf(entry.key().toByteArray(), entry.key().size() + 1));
            }
            more = page.hasMore();
        }
    }

    @Override
    public String digest(NodeId node) {
        return positionedDigest(node).digest();
    }

    @Override
    public PositionedDigest positionedDigest(NodeId node) {
        StatusReply status = client(node).status(true).join();
        return new PositionedDigest(
                status.getDigestPosition(), Bytes.copyOf(status.getDigest().toByteArray()).toHex());
    }

    @Override
    public void close() {
        client.close();
        each.values().forEach(KvClient::close);
        running.values().forEach(ServerProcess::kill);
        running.clear();
        Folders.remove(directory);
    }
}
