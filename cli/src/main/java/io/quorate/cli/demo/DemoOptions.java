package io.quorate.cli.demo;

import io.quorate.cli.command.GivenOptions;
import io.quorate.cli.command.ProtocolNames;
import io.quorate.cli.command.UsageException;
import io.quorate.config.reader.Part;
import io.quorate.kv.client.KvClientConfig;
import io.quorate.kv.protocol.KvProtocol;
import io.quorate.server.config.NodeConfig;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of {@code quorate demo}. */
final class DemoOptions {

    @Option(names = "--engine", description = "The consensus engine (default: ${DEFAULT-VALUE}).")
    String engine = "raft";

    @Option(names = "--transport", description = "The transport between replicas (default: ${DEFAULT-VALUE}).")
    String transport = "grpc";

    @Option(names = "--storage", description = "The storage of the engine's log (default: ${DEFAULT-VALUE}).")
    String storage = "wal";

    @Option(names = "--store", description = "The store of keys and values (default: ${DEFAULT-VALUE}).")
    String store = "rocksdb";

    @Option(
            names = "--workload",
            paramLabel = "NAME",
            description = {
                "What clients do, and what is checked (default: ${DEFAULT-VALUE}):",
                "  writes       puts of distinct keys: none is lost",
                "  registers    puts and gets of a few keys: each key is linearizable",
                "  counter      transactions that add 1: each counts once",
                "  bank         transfers: the total stays constant",
                "  list-append  transactions on lists: strictly serializable"
            })
    String workload = "writes";

    @Option(names = "--nodes", paramLabel = "N", description = "How many replicas (default: ${DEFAULT-VALUE}).")
    int nodes = 3;

    @Option(
            names = "--ops",
            paramLabel = "K",
            description = "How many operations (default: ${DEFAULT-VALUE}); 0 keeps the cluster up until" + " Ctrl-C.")
    int ops = 10_000;

    @Option(
            names = "--kill-leader",
            description = "Kills the leader half-way, and restarts it when another node leads.")
    boolean killLeader;

    @Option(
            names = "--protocol",
            paramLabel = "NAME",
            completionCandidates = ProtocolNames.class,
            description = "The client protocol: ${COMPLETION-CANDIDATES} (default: ${DEFAULT-VALUE}).")
    String protocol = KvClientConfig.DEFAULT_PROTOCOL;

    @Option(names = "--tls", description = "Uses mutual TLS between replicas, with temporary certificates.")
    boolean tls;

    @Option(
            names = "--seed",
            paramLabel = "S",
            description = "The seed of keys and values (default: ${DEFAULT-VALUE}).")
    long seed = 1;

    @Option(
            names = "--history",
            paramLabel = "DIR",
            description = "Writes what the clients saw into this folder, for the checkers Elle and Porcupine.")
    @Nullable
    Path history;

    @Option(names = "--set", paramLabel = "KEY=VALUE", description = "Overrides a config key.")
    List<String> sets = new ArrayList<>();

    /**
     * Adopts the engine, transport, storage and store that {@code --set} chooses, so that the report names the ones
     * that actually ran.
     */
    void takePartsFromSets(GivenOptions given) {
        engine = chosen(Part.ENGINE, "--engine", engine, given);
        transport = chosen(Part.TRANSPORT, "--transport", transport, given);
        storage = chosen(Part.STORAGE, "--storage", storage, given);
        store = chosen(NodeConfig.STORE, "--store", store, given);
    }

    private String chosen(Part part, String option, String value, GivenOptions given) {
        String chosen = value;
        for (String set : sets) {
            String[] sides = set.split("=", 2);
            if (sides.length == 2 && sides[0].strip().equals(part.key())) {
                chosen = sides[1].strip();
            }
        }
        if (!chosen.equals(value)) {
            given.ignore("with --set " + part.key(), option);
        }
        return chosen;
    }

    void validate() {
        if (nodes < 1 || nodes > 99) {
            throw new UsageException("--nodes " + nodes + " is not between 1 and 99");
        }
        if (ops < 0) {
            throw new UsageException("--ops " + ops + " is negative");
        }
        if (history != null && Files.exists(history) && !Files.isDirectory(history)) {
            throw new UsageException("--history " + history + " is a file; name a folder");
        }
        KvProtocol.all().named(protocol);
    }
}
