package io.quorate.cli.demo;

import io.quorate.api.NodeId;
import io.quorate.cli.command.Amount;
import io.quorate.cli.command.ProgressLine;
import io.quorate.cli.command.TypedName;
import io.quorate.cli.local.Deadline;
import io.quorate.kv.client.KvClient;
import io.quorate.kv.client.KvClientConfig;
import io.quorate.kv.v1.StatusReply;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Puts a load on a cluster, kills its leader on request, and checks the outcome. */
final class Demo {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private static final long POLL_MILLIS = 5;

    private final DemoOptions options;
    private final PrintWriter err;
    private final ProgressLine operations;
    private final Set<Long> epochsSeen = new HashSet<>();
    private volatile @Nullable RuntimeException loadFailure;

    /** Creates a demo that reports its progress on {@code err}. */
    Demo(DemoOptions options, PrintWriter err) {
        this.options = options;
        this.err = err;
        this.operations = new ProgressLine(err, "operations");
    }

    private void log(String line) {
        operations.clear();
        err.println("demo: " + TypedName.in(line));
    }

    /**
     * Runs the demo.
     *
     * @throws IllegalArgumentException if the options are invalid
     * @throws IllegalStateException if no leader is elected, the replicas do not converge, or the load itself fails
     */
    DemoReport run() throws IOException, InterruptedException {
        Workload workload = Workload.all().named(options.workload);
        Path folder = options.history;
        if (folder == null) {
            return run(workload, workload.load(options.ops, options.seed));
        }
        History history = History.kept();
        Load load = workload.load(options.ops, options.seed, history);
        Files.createDirectories(folder);
        try {
            return run(workload, load);
        } finally {
            HistoryFiles.write(history, folder);
            log("the history is in "
                    + folder.resolve(HistoryFiles.ELLE)
                    + " and "
                    + folder.resolve(HistoryFiles.PORCUPINE));
        }
    }

    private DemoReport run(Workload workload, Load load) throws IOException, InterruptedException {
        try (DemoCluster cluster = DemoCluster.of(options);
                KvClient client = client(cluster)) {
            start(cluster);
            logLeader(cluster);
            recordEpoch(cluster);

            // Holds back the last operations, so that the leader is killed under load.
            CountDownLatch mayFinish = new CountDownLatch(options.killLeader ? 1 : 0);
            Thread loader = new Thread(() -> run(load, client, mayFinish), "demo-load");
            loader.start();
            try {
                watch(cluster, load, loader, mayFinish);
            } finally {
                mayFinish.countDown();
            }
            loader.join();
            RuntimeException failed = loadFailure;
            if (failed != null) {
                throw new IllegalStateException("the load failed: " + failed.getMessage(), failed);
            }
            operations.end(load.tally().ackedCount(), options.ops);
            recordEpoch(cluster);
            long leaderChanges = Math.max(0, epochsSeen.size() - 1);
            log("waiting until all replicas have applied the same position");
            List<StatusReply> statuses = await("the replicas to converge", () -> settled(cluster));
            log("checking the outcome of " + Amount.of(options.ops, "operations"));
            Findings findings = check(cluster, load);
            return new DemoReport(statuses, workload.promise(), load.tally(), findings, leaderChanges);
        }
    }

    private void start(DemoCluster cluster) {
        String replicas = Amount.of(options.nodes, "replicas");
        String transport = options.transport + (options.tls ? " with TLS" : "");
        log("starting %s: engine %s, transport %s, storage %s, store %s, clients over %s, workload %s"
                .formatted(
                        replicas,
                        options.engine,
                        transport,
                        options.storage,
                        options.store,
                        options.protocol,
                        options.workload));
        cluster.start();
    }

    private void logLeader(DemoCluster cluster) throws InterruptedException {
        log("node " + await("a leader", cluster::leader) + " leads");
        log("watch it: http://" + cluster.page() + "/");
    }

    /** Keeps a cluster up until the thread is interrupted. */
    void keepUp() throws IOException, InterruptedException {
        try (DemoCluster cluster = DemoCluster.of(options)) {
            start(cluster);
            Thread.currentThread().setName("demo");
            logLeader(cluster);
            log("the cluster is up; Ctrl-C ends it. In another terminal, try:");
            String endpoints = (options.protocol.equals(KvClientConfig.DEFAULT_PROTOCOL)
                            ? ""
                            : "--protocol " + options.protocol + " ")
                    + "--endpoints "
                    + String.join(",", cluster.clientAddresses());
            log("  quorate kv " + endpoints + " put greeting hello");
            log("  quorate kv " + endpoints + " get greeting");
            log("  quorate status " + endpoints);
            new CountDownLatch(1).await();
        }
    }

    private KvClient client(DemoCluster cluster) {
        return KvClient.create(new KvClientConfig(cluster.clientAddresses(), TIMEOUT, true, options.protocol));
    }

    private void run(Load load, KvClient client, CountDownLatch mayFinish) {
        try {
            load.run(client, mayFinish);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException e) {
            loadFailure = e;
        }
    }

    /** Reports the progress of the operations, and kills the leader half-way on request. */
    private void watch(DemoCluster cluster, Load load, Thread loader, CountDownLatch mayFinish)
            throws InterruptedException {
        boolean toKill = options.killLeader;
        long lastShown = System.nanoTime();
        while (loader.isAlive()) {
            recordEpoch(cluster);
            if (toKill && load.tally().startedCount() >= options.ops / 2) {
                toKill = false;
                killAndRestart(cluster, load, mayFinish);
            }
            if (System.nanoTime() - lastShown > 500_000_000L) {
                lastShown = System.nanoTime();
                operations.update(load.tally().ackedCount(), options.ops, "");
            }
            Thread.sleep(POLL_MILLIS);
        }
    }

    /**
     * Records the leader's epoch. Leader changes are counted as distinct epochs seen, since epoch numbers need not be
     * consecutive.
     */
    private void recordEpoch(DemoCluster cluster) {
        cluster.epochOfLeader().ifPresent(epochsSeen::add);
    }

    private void killAndRestart(DemoCluster cluster, Load load, CountDownLatch mayFinish) throws InterruptedException {
        NodeId dead = await("a leader to kill", cluster::leader);
        mayFinish.countDown();
        cluster.kill(dead);
        String done = Amount.of(load.tally().ackedCount(), "operations");
        log("killed node " + dead + ", the leader, after " + done);
        if (options.nodes > 1) {
            NodeId next = await("another leader", cluster::leader);
            log("node " + next + " leads now");
        }
        cluster.start(dead);
        log("node " + dead + " is back");
    }

    /** The status of all replicas, if they have applied the same position. */
    private Optional<List<StatusReply>> settled(DemoCluster cluster) {
        if (appliedPositions(cluster) > 1) {
            return Optional.empty();
        }
        List<StatusReply> statuses =
                cluster.clientAddresses().stream().map(this::status).toList();
        // Compare the positions again: a write with an unknown outcome may have been applied
        // between two of these status calls.
        long positions =
                statuses.stream().map(StatusReply::getDigestPosition).distinct().count();
        return positions == 1 ? Optional.of(statuses) : Optional.empty();
    }

    private static long appliedPositions(DemoCluster cluster) {
        return cluster.nodes().values().stream()
                .map(node -> node.engineStatus().orElseThrow().applied())
                .distinct()
                .count();
    }

    private StatusReply status(String address) {
        try (KvClient client = only(address)) {
            return client.status(true).join();
        }
    }

    private KvClient only(String address) {
        return KvClient.create(new KvClientConfig(List.of(address), TIMEOUT, false, options.protocol));
    }

    private Findings check(DemoCluster cluster, Load load) {
        List<KvClient> replicas = new ArrayList<>();
        try {
            cluster.clientAddresses().forEach(address -> replicas.add(only(address)));
            return load.check(replicas);
        } finally {
            replicas.forEach(KvClient::close);
        }
    }

    private static <T> T await(String what, Supplier<Optional<T>> poll) throws InterruptedException {
        String late = "waited " + TIMEOUT.toSeconds() + " s in vain for " + what;
        return Deadline.after(TIMEOUT).poll(POLL_MILLIS, poll).orElseThrow(() -> new IllegalStateException(late));
    }
}
