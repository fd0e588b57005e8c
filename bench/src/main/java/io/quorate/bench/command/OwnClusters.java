package io.quorate.bench.command;

import io.quorate.bench.engine.Cluster;
import io.quorate.bench.engine.ClusterBenchmark;
import io.quorate.bench.engine.Combination;
import io.quorate.bench.engine.ServerOptions;
import io.quorate.bench.failover.ServerCluster;
import io.quorate.bench.server.ServerProcesses;
import io.quorate.kv.KvStore;
import io.quorate.kv.client.KvClientConfig;
import io.quorate.kv.v1.StatusReply;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Collectors;

/**
 * Starts clusters of server processes to be measured.
 *
 * @param options what is measured
 * @param protocol how clients talk to them
 * @param timeout how long a client tries
 */
record OwnClusters(ServerOptions options, String protocol, Duration timeout)
        implements ClusterBenchmark.Clusters {

    private static final String STORAGE = "wal";

    @Override
    public boolean areNear() {
        return false;
    }

    @Override
    public boolean areDurable() {
        return true;
    }

    @Override
    public Cluster start(Combination combination, Path directory) throws IOException {
        OwnServers servers =
                new OwnServers(
                        ServerProcesses.of(
                                new io.quorate.bench.failover.Combination(
                                        combination.engine(), combination.transport()),
                                STORAGE,
                                combination.storage(),
                                options.nodes(),
                                Files.createDirectories(directory)));
        try {
            servers.start();
            awaitService(servers);
            KvClientConfig config =
                    new KvClientConfig(
                            servers.processes().addresses(protocol), timeout, true, protocol);
            return new ServedCluster(
                    servers, new KeyTarget(config, KvStore.DEFAULT_COLUMN_FAMILY, options.keys()));
        } catch (RuntimeException | IOException e) {
            servers.close();
            throw e;
        }
    }

    private static void awaitService(OwnServers servers) {
        if (servers.processes().write(0).join() != ServerCluster.WriteOutcome.ACKNOWLEDGED) {
            throw new IllegalStateException(
                    "the cluster does not serve: "
                            + servers.statuses().stream()
                                    .map(StatusReply::getExplanation)
                                    .collect(Collectors.joining("; ")));
        }
    }
}
