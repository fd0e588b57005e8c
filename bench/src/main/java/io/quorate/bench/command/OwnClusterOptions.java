package io.quorate.bench.command;

import io.quorate.api.Providers;
import io.quorate.kv.KvStoreProvider;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of clusters that a benchmark of servers starts for itself. */
final class OwnClusterOptions {

    private static final double WARM_UP_SECONDS = 30;
    private static final double CONFIDENCE = 0.99;
    private static final int NODES = 3;
    private static final int NODES_MAX = 9;
    private static final int ROUNDS_TO_COMPARE = 3;

    @Option(
            names = "--engines",
            split = ",",
            paramLabel = "NAME",
            description = "The engines of clusters of its own (default: raft).")
    private @Nullable List<String> engines;

    @Option(
            names = "--transports",
            split = ",",
            paramLabel = "NAME",
            description = "Their transports between nodes (default: grpc).")
    private @Nullable List<String> transports;

    @Option(
            names = "--stores",
            split = ",",
            paramLabel = "NAME",
            description = "Their stores of keys and values (default: rocksdb).")
    private @Nullable List<String> stores;

    @Option(names = "--nodes", paramLabel = "N", description = "Their nodes (default: 3).")
    private @Nullable Integer nodes;

    @Option(
            names = "--rounds",
            paramLabel = "R",
            description =
                    "How often each case is measured, each time with two starts of its cluster, or"
                            + " with one if R is 1 (default: 1; to compare several clusters 3).")
    private @Nullable Integer rounds;

    @Option(
            names = "--warm-up",
            paramLabel = "S",
            description = "How long a cluster may take until its rate is flat (default: 30).")
    private @Nullable Double warmUp;

    @Option(
            names = "--confidence",
            paramLabel = "C",
            description = "How often intervals must hold the true ratio (default: 0.99).")
    private @Nullable Double confidence;

    @Option(
            names = "--data",
            paramLabel = "FOLDER",
            description =
                    "Where they keep their data, in a folder that is removed in the end (default:"
                            + " the one for temporary files).")
    private @Nullable Path data;

    /** The name of an option that was given; empty if none was. */
    Optional<String> given() {
        if (engines != null) {
            return Optional.of("--engines");
        }
        if (transports != null) {
            return Optional.of("--transports");
        }
        if (stores != null) {
            return Optional.of("--stores");
        }
        if (nodes != null) {
            return Optional.of("--nodes");
        }
        if (rounds != null) {
            return Optional.of("--rounds");
        }
        if (warmUp != null) {
            return Optional.of("--warm-up");
        }
        if (confidence != null) {
            return Optional.of("--confidence");
        }
        return data == null ? Optional.empty() : Optional.of("--data");
    }

    /**
     * Checks names and the number of nodes.
     *
     * @throws IllegalArgumentException if one is wrong
     * @throws io.quorate.api.ConsensusException if a name is not known
     */
    void check() {
        engines().forEach(Providers.engines()::named);
        transports().forEach(KilledServers::checkTransport);
        stores().forEach(KvStoreProvider.all()::named);
        if (nodes() < 1 || nodes() > NODES_MAX) {
            throw new IllegalArgumentException(
                    "--nodes " + nodes() + " is not between 1 and " + NODES_MAX);
        }
    }

    List<String> engines() {
        return engines == null ? List.of("raft") : engines;
    }

    List<String> transports() {
        return transports == null ? List.of("grpc") : transports;
    }

    List<String> stores() {
        return stores == null ? List.of("rocksdb") : stores;
    }

    int nodes() {
        return nodes == null ? NODES : nodes;
    }

    int rounds() {
        boolean compares = engines().size() * transports().size() * stores().size() > 1;
        return rounds == null ? compares ? ROUNDS_TO_COMPARE : 1 : rounds;
    }

    double warmUp() {
        return warmUp == null ? WARM_UP_SECONDS : warmUp;
    }

    double confidence() {
        return confidence == null ? CONFIDENCE : confidence;
    }

    Path data() {
        return data == null ? Path.of(System.getProperty("java.io.tmpdir", ".")) : data;
    }
}
