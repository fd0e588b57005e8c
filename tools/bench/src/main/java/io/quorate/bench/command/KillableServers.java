package io.quorate.bench.command;

import com.google.common.io.Closer;
import io.quorate.api.Providers;
import io.quorate.bench.cluster.ServerCluster;
import io.quorate.bench.cluster.TemporaryFolder;
import io.quorate.cli.local.LocalClusterConfig;
import io.quorate.kv.KvStoreProvider;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Option;

/** The options of a cluster of servers that must keep serving while one node is killed. */
public final class KillableServers {

    private static final int NODES_MIN = 3;

    @Option(
            names = "--store",
            paramLabel = "NAME",
            description = "The store of keys and values (default: ${DEFAULT-VALUE}).")
    private String store = "rocksdb";

    @Option(names = "--nodes", paramLabel = "N", description = "Processes of each cluster (default: ${DEFAULT-VALUE}).")
    private int nodes = NODES_MIN;

    @Option(
            names = "--dir",
            paramLabel = "FOLDER",
            description = "Where nodes keep their data, in folders that are removed in the end"
                    + " (default: ${DEFAULT-VALUE}).")
    private Path directory = TemporaryFolder.SYSTEM;

    /** Checks these options, and that the given engines and transports exist and can be used. */
    public void check(List<String> engines, List<String> transports) {
        Checks.require(
                nodes >= NODES_MIN && nodes <= Checks.NODES_MAX,
                "--nodes " + nodes + " is not between 3, which survive the death of one, and 9");
        KvStoreProvider.all().named(store);
        Checks.writableFolder("--dir", directory);
        engines.forEach(Providers.engines()::named);
        transports.forEach(Checks::crossesProcesses);
    }

    /** Creates a cluster without starting its nodes. */
    public ServerCluster create(String engine, String transport, String storage, Closer closer) throws IOException {
        return new ServerCluster(
                new LocalClusterConfig("bench", engine, transport, storage, store, nodes),
                List.of(),
                directory,
                closer);
    }
}
