package io.quorate.bench.command;

import io.quorate.api.Bytes;
import io.quorate.api.ReadMode;
import io.quorate.cli.cluster.NodeReplies;
import io.quorate.cli.command.CommandRunner;
import io.quorate.cli.command.Endpoints;
import io.quorate.cli.command.Failure;
import io.quorate.cli.command.TypedName;
import io.quorate.kv.KvOperation;
import io.quorate.kv.client.KvClient;
import io.quorate.kv.client.KvClientConfig;
import io.quorate.kv.client.KvClientException;
import io.quorate.kv.client.KvSession;
import io.quorate.kv.v1.LinkStatus;
import io.quorate.kv.v1.StatusReply;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;

/** The servers of a cluster that others use too, with a column family for the benchmark alone. */
final class RunningServers implements ServedCluster.Servers {

    private static final String PREFIX = "bench-";
    private static final int RADIX = 36;
    private static final int PINGS = 20;

    /** A process that has to end does not wait for long. */
    private static final Duration PATIENCE = Duration.ofSeconds(4);

    private final Consumer<String> progress;
    private final String again;
    private final KvClient client;
    private final KvClient cleaner;
    private final List<KvClient> nodes = new ArrayList<>();
    private final String columnFamily = PREFIX + Long.toString(System.currentTimeMillis(), RADIX);
    private Optional<String> leftOver = Optional.empty();

    /**
     * Looks for the nodes of a cluster, and makes the column family there.
     *
     * @param again the options that name the cluster in another command
     * @param progress receives messages, a line at a time
     * @throws KvClientException if no node answers
     * @throws IllegalStateException if none takes part
     */
    RunningServers(KvClientConfig config, String again, Consumer<String> progress) {
        this.again = again;
        this.progress = progress;
        NodeReplies found = NodeReplies.ask(config, false);
        if (found.replies().isEmpty()) {
            throw Failure.nobodyAnswers();
        }
        if (!found.isAnyUp()) {
            throw new IllegalStateException(
                    TypedName.in("no node takes part: see 'quorate status" + again + "'"));
        }
        this.client = Endpoints.create(config);
        KvClientConfig quick = quick(config);
        this.cleaner = Endpoints.create(quick);
        found.replies()
                .keySet()
                .forEach(endpoint -> nodes.add(Endpoints.create(quick.onlyAt(endpoint))));
        try {
            for (String name : client.columnFamilies(ReadMode.LINEARIZABLE).join()) {
                if (name.startsWith(PREFIX)) {
                    progress.accept(
                            "another benchmark runs, or was killed and has left its data: "
                                    + howToRemove(name));
                }
            }
            // Printed before anything is created, since the process may be killed at any time.
            progress.accept(
                    "writes to the column family "
                            + columnFamily
                            + ", and removes it in the end; if that fails, "
                            + howToRemove(columnFamily));
            write(client, new KvOperation.CreateColumnFamily(columnFamily));
        } catch (RuntimeException e) {
            close();
            throw e;
        }
    }

    String columnFamily() {
        return columnFamily;
    }

    /**
     * The column family that could not be removed, with the way to do it; empty if it was removed.
     */
    Optional<String> leftOver() {
        return leftOver;
    }

    private static KvClientConfig quick(KvClientConfig config) {
        Duration timeout = config.timeout().compareTo(PATIENCE) < 0 ? config.timeout() : PATIENCE;
        return new KvClientConfig(
                config.endpoints(),
                timeout,
                config.followLeader(),
                config.protocol(),
                config.security());
    }

    private String howToRemove(String name) {
        return TypedName.in("'quorate kv drop-cf " + name + again + "' removes it");
    }

    /** Writes once, also if the outcome of a try is unknown. */
    private static void write(KvClient through, KvOperation operation) {
        try (KvSession session = through.session()) {
            session.write(operation).join();
        }
    }

    /**
     * The time that a write spends on networks, in microseconds: from here to a node, and from the
     * leader to a majority. 0 if there is none.
     */
    double networkMicros() {
        long ping = Long.MAX_VALUE;
        for (int i = 0; i < PINGS; i++) {
            long begin = System.nanoTime();
            client.ping(Bytes.EMPTY).join();
            ping = Math.min(ping, System.nanoTime() - begin);
        }
        return (ping + majorityNanos(statuses())) / 1e3;
    }

    private static long majorityNanos(List<StatusReply> statuses) {
        for (StatusReply status : statuses) {
            long[] roundTrips =
                    status.getLinksList().stream()
                            .mapToLong(LinkStatus::getRoundTripNanos)
                            .sorted()
                            .toArray();
            if (status.getLeading() && roundTrips.length > 0) {
                return roundTrips[(roundTrips.length - 1) / 2];
            }
        }
        return 0;
    }

    @Override
    public List<StatusReply> statuses() {
        List<StatusReply> replies = new ArrayList<>();
        List<CompletableFuture<StatusReply>> answers =
                nodes.stream().map(node -> node.status(false)).toList();
        for (CompletableFuture<StatusReply> answer : answers) {
            try {
                replies.add(answer.join());
            } catch (CompletionException e) {
                // A node that is down sends no status; the others serve.
            }
        }
        return replies;
    }

    /** They may be on other machines. */
    @Override
    public long cpuNanos() {
        return 0;
    }

    @Override
    public String whereabouts() {
        return "";
    }

    @Override
    public void close() {
        try {
            if (cleaner.columnFamilies(ReadMode.LINEARIZABLE).join().contains(columnFamily)) {
                write(cleaner, new KvOperation.DropColumnFamily(columnFamily));
            }
        } catch (CompletionException e) {
            String told =
                    "the column family "
                            + columnFamily
                            + " may still be there, "
                            + howToRemove(columnFamily)
                            + ": "
                            + CommandRunner.message(e);
            progress.accept(told);
            leftOver = Optional.of(told);
        }
        client.close();
        cleaner.close();
        nodes.forEach(KvClient::close);
    }
}
