package io.quorate.bench.server;

import io.quorate.api.Bytes;
import io.quorate.api.NodeId;
import io.quorate.bench.failover.ServerCluster;
import io.quorate.bench.failover.ServerCluster.WriteOutcome;
import io.quorate.bench.switching.SwitchCluster;
import io.quorate.cli.command.CommandRunner;
import io.quorate.kv.KvStore;
import io.quorate.kv.Mutation;
import io.quorate.kv.OutcomeUnknownException;
import io.quorate.kv.Transaction;
import io.quorate.kv.client.KvAdmin;
import io.quorate.kv.client.KvClient;
import io.quorate.kv.client.KvClientConfig;
import io.quorate.kv.client.KvClientException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Key-value servers whose engine is changed.
 *
 * <p>The key of a write is its number and its versionstamp, so a write that is done at two
 * positions leaves two keys. It belongs to no session, which would hide both that and an unknown
 * outcome.
 */
public final class SwitchedServers implements SwitchCluster {

    private static final int FAILURES_MAX = 10;

    private final ServerProcesses servers;
    private final @Nullable Path logs;
    private final KvClient client;
    private final KvAdmin admin;
    private final Set<String> failures = ConcurrentHashMap.newKeySet();

    /**
     * Takes over the processes, and closes them if it fails.
     *
     * @param protocol the protocol of the writes
     * @param logs a folder that gets the nodes' output in the end; null for none
     */
    public SwitchedServers(ServerProcesses servers, String protocol, @Nullable Path logs)
            throws IOException {
        this.servers = servers;
        this.logs = logs;
        try {
            servers.openAdministration();
            this.admin = KvAdmin.create(config(servers, KvClientConfig.DEFAULT_PROTOCOL));
            this.client = KvClient.create(config(servers, protocol));
        } catch (RuntimeException | IOException e) {
            servers.close();
            throw e;
        }
    }

    private static KvClientConfig config(ServerProcesses servers, String protocol) {
        return new KvClientConfig(
                servers.addresses(protocol), ServerProcesses.PATIENCE, true, protocol);
    }

    @Override
    public ServerCluster servers() {
        return servers;
    }

    @Override
    public CompletableFuture<WriteOutcome> append(long number) {
        byte[] key = ByteBuffer.allocate(Long.BYTES + Mutation.STAMP_BYTES).putLong(number).array();
        Mutation put =
                new Mutation.PutStampedKey(
                        KvStore.DEFAULT_COLUMN_FAMILY,
                        Bytes.wrap(key),
                        ServerProcesses.value(number));
        return client.commit(Transaction.blind(put)).handle((version, failure) -> outcome(failure));
    }

    private WriteOutcome outcome(@Nullable Throwable failure) {
        if (failure == null) {
            return WriteOutcome.ACKNOWLEDGED;
        }
        if (failures.size() < FAILURES_MAX) {
            failures.add(CommandRunner.message(failure));
        }
        return ServerProcesses.outcome(failure);
    }

    @Override
    public List<String> failures() {
        return failures.stream().sorted().toList();
    }

    @Override
    public Optional<String> changeEngine(String engine) {
        try {
            admin.changeEngine(engine, Map.of(), Set.of());
            return Optional.empty();
        } catch (KvClientException | OutcomeUnknownException e) {
            return Optional.of(CommandRunner.message(e));
        }
    }

    @Override
    public boolean hasCompleted(NodeId node, String engine, int generation) {
        return servers.reply(node)
                .filter(status -> status.getGeneration() == generation)
                .filter(status -> status.getEngine().equals(engine))
                .filter(status -> status.getEngineChange().isEmpty())
                .isPresent();
    }

    @Override
    public void close() throws IOException {
        try (servers;
                admin;
                client) {
            if (logs != null) {
                keepOutput(logs);
            }
        }
    }

    private void keepOutput(Path folder) throws IOException {
        Files.createDirectories(folder);
        for (NodeId node : servers.nodes()) {
            Path output = servers.output(node);
            if (Files.exists(output)) {
                Files.copy(
                        output,
                        folder.resolve(output.getFileName()),
                        StandardCopyOption.REPLACE_EXISTING);
            }
        }
    }
}
