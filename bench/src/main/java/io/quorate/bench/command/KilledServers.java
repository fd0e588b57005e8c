package io.quorate.bench.command;

import io.quorate.api.Providers;
import io.quorate.bench.engine.OptionRules;
import io.quorate.bench.failover.Combination;
import io.quorate.bench.server.ServerProcesses;
import io.quorate.kv.KvStoreProvider;
import java.io.IOException;
import java.nio.file.Path;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of a cluster of server processes that are killed. */
final class KilledServers {

    private static final int NODES_MIN = 3;
    private static final int NODES_MAX = 9;

    @Mixin private StoreOption store = new StoreOption();

    @Option(
            names = "--nodes",
            paramLabel = "N",
            description = "Processes of each cluster (default: ${DEFAULT-VALUE}).")
    private int nodes = 3;

    @Option(
            names = "--dir",
            paramLabel = "FOLDER",
            description =
                    "Where nodes keep their data, in folders that are removed in the end"
                            + " (default: ${DEFAULT-VALUE}).")
    private Path directory = Path.of(System.getProperty("java.io.tmpdir", "."));

    /**
     * Checks the options.
     *
     * @throws IllegalArgumentException if one is wrong
     */
    void check() {
        if (nodes < NODES_MIN || nodes > NODES_MAX) {
            throw new IllegalArgumentException(
                    "--nodes "
                            + nodes
                            + " is not between "
                            + NODES_MIN
                            + ", which survive the death of one, and "
                            + NODES_MAX);
        }
        KvStoreProvider.all().named(store.name());
        OptionRules.checkFolder("--dir", directory);
    }

    /**
     * Checks the transport of a cluster.
     *
     * @throws IllegalArgumentException if it does not connect processes
     */
    static void checkTransport(String transport) {
        if (!Providers.transports().named(transport).crossesProcesses()) {
            throw new IllegalArgumentException(
                    "transport '" + transport + "' does not cross processes");
        }
    }

    ServerProcesses start(Combination combination, String storage) throws IOException {
        return ServerProcesses.of(combination, storage, store.name(), nodes, directory);
    }
}
