package io.quorate.bench.server;

import com.google.common.io.Closer;
import io.quorate.admin.status.CommandOptions;
import io.quorate.api.Bytes;
import io.quorate.api.ReadMode;
import io.quorate.bench.report.Machine;
import io.quorate.bench.throughput.ClusterReport;
import io.quorate.cli.command.CommandRunner;
import io.quorate.cli.command.TypedName;
import io.quorate.kv.KvOperation;
import io.quorate.kv.client.KvClient;
import io.quorate.kv.client.KvClientConfig;
import io.quorate.kv.client.KvSession;
import io.quorate.kv.v1.LinkStatus;
import io.quorate.kv.v1.StatusReply;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;

/**
 * Measures a cluster that is already running and may have other clients. The benchmark writes only to a column family
 * of its own, which it drops in the end.
 */
final class RunningCluster {

    private static final String COLUMN_FAMILY_PREFIX = "bench-";
    private static final int PINGS = 20;

    private final KvClientConfig config;
    private final CommandOptions clusterOptions;
    private final ServerOptions options;
    private final Consumer<String> progress;
    private final String columnFamily =
            COLUMN_FAMILY_PREFIX + Long.toString(System.currentTimeMillis(), Character.MAX_RADIX);
    private final List<ClusterReport.Conclusion> conclusions = new ArrayList<>();

    /**
     * Creates the benchmark.
     *
     * @param clusterOptions the command-line options that select this cluster, for use in the commands that messages
     *     suggest
     */
    RunningCluster(
            KvClientConfig config, CommandOptions clusterOptions, ServerOptions options, Consumer<String> progress) {
        this.config = config;
        this.clusterOptions = clusterOptions;
        this.options = options;
        this.progress = progress;
    }

    /**
     * Runs the benchmark; call it once.
     *
     * @throws KvClientException if no node responds
     * @throws IllegalStateException if no node takes part in the cluster
     */
    ClusterReport measure() throws IOException, InterruptedException {
        ExternalNodes nodes = ExternalNodes.find(config, clusterOptions);
        int size = nodes.statuses().size();
        StatusReply any = nodes.foremost();
        if (any.getEngine().isEmpty()) {
            // A standalone node has neither an engine nor a transport.
            options.setParts(any.getMode(), "none", any.getStore(), 1);
        } else {
            options.setParts(any.getEngine(), any.getTransport(), any.getStore(), size);
        }
        Machine machine = Machine.now();
        RisingLoad load;
        try (Closer closer = Closer.create()) {
            KvClient client = ExternalNodes.connect(config, closer);
            KvClient cleaner = ExternalNodes.connect(ExternalNodes.withShortTimeout(config), closer);
            closer.register(() -> dropColumnFamily(cleaner));
            createColumnFamily(client);
            // Measure the network's round trips first, since the load would slow them down.
            double networkMicros = (pingNanos(client) + quorumRoundTripNanos(any)) / 1e3;
            KeyValueTargets targets = new KeyValueTargets(
                    nodes.cluster(config, node -> true, closer),
                    config,
                    columnFamily,
                    options.keys,
                    ReadMode.LINEARIZABLE,
                    closer);
            load = new RisingLoad(options, RisingLoad.Meter.of(targets::prepare), progress);
            conclusions.addAll(new Verdict(load.run(), size, networkMicros, options.latencyMax).conclusions());
        }
        ClusterReport.Observations seen = new ClusterReport.Observations();
        seen.samples().addAll(load.samples());
        seen.breakdowns().addAll(load.breakdowns());
        return ClusterReport.of(machine, null, options, seen, conclusions);
    }

    private void createColumnFamily(KvClient client) {
        for (String name : client.columnFamilies(ReadMode.LINEARIZABLE).join()) {
            if (name.startsWith(COLUMN_FAMILY_PREFIX)) {
                progress.accept("another benchmark runs, or was killed and has left its data: " + removalHint(name));
            }
        }
        // Print how to remove the column family before creating it, since this process may be
        // killed at any time.
        progress.accept("writes to the column family "
                + columnFamily
                + ", and removes it in the end; if that fails, "
                + removalHint(columnFamily));
        writeOnce(client, new KvOperation.CreateColumnFamily(columnFamily));
    }

    private void dropColumnFamily(KvClient client) {
        try {
            if (client.columnFamilies(ReadMode.LINEARIZABLE).join().contains(columnFamily)) {
                writeOnce(client, new KvOperation.DropColumnFamily(columnFamily));
            }
        } catch (CompletionException e) {
            String message = String.format(
                    "the column family %s may still be there, %s: %s",
                    columnFamily, removalHint(columnFamily), CommandRunner.message(e));
            progress.accept(message);
            conclusions.add(new ClusterReport.Conclusion(false, message));
        }
    }

    private String removalHint(String name) {
        return TypedName.in("'" + clusterOptions.complete("quorate kv drop-cf " + name) + "' removes it");
    }

    /** Writes in a session, so that a retry after an unknown outcome is applied only once. */
    private static void writeOnce(KvClient client, KvOperation operation) {
        try (KvSession session = client.session()) {
            session.write(operation).join();
        }
    }

    /** The shortest round trip from this process to a node. */
    private static long pingNanos(KvClient client) {
        long shortest = Long.MAX_VALUE;
        for (int i = 0; i < PINGS; i++) {
            long begin = System.nanoTime();
            client.ping(Bytes.EMPTY).join();
            shortest = Math.min(shortest, System.nanoTime() - begin);
        }
        return shortest;
    }

    /** The round trip from the leader to a majority; 0 if this node is not a leader with peers. */
    private static long quorumRoundTripNanos(StatusReply node) {
        long[] roundTrips = node.getLinksList().stream()
                .mapToLong(LinkStatus::getRoundTripNanos)
                .sorted()
                .toArray();
        return node.getLeading() && roundTrips.length > 0 ? roundTrips[(roundTrips.length - 1) / 2] : 0;
    }
}
