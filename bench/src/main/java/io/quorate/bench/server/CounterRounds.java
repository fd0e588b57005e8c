package io.quorate.bench.server;

import io.quorate.api.Bytes;
import io.quorate.api.NodeId;
import io.quorate.api.ReadMode;
import io.quorate.bench.failover.ClusterWaits;
import io.quorate.kv.KvStore;
import io.quorate.kv.OutcomeUnknownException;
import io.quorate.kv.client.KvClient;
import io.quorate.kv.client.KvClientException;
import io.quorate.kv.client.KvTransaction;
import io.quorate.kv.client.RetryLimit;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Counts in a cluster of processes while its nodes are killed, one after the other, the leader
 * every second time. In the end the counter must equal the number of increments.
 */
public final class CounterRounds {

    private static final Bytes COUNTER = Bytes.utf8("counter");
    private static final RetryLimit PERSISTENT =
            new RetryLimit(Integer.MAX_VALUE, Duration.ofMinutes(2));
    private static final ReadMode LOCAL = new ReadMode.Stale(Duration.ofDays(1));

    /** How many increments are made before a node is killed, and again before it comes back. */
    private static final int INCREMENTS_BETWEEN = 10;

    private final ServerProcesses servers;
    private final ClusterWaits waits;
    private final int clients;
    private final Random random;
    private final Consumer<String> progress;
    private final AtomicLong acknowledged = new AtomicLong();
    private final AtomicLong unknown = new AtomicLong();
    private final AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();
    private volatile boolean ended;

    /**
     * The result of a run.
     *
     * @param rounds how often a node was killed
     * @param leaders how often the killed node was the leader
     * @param acknowledged increments that are done
     * @param unknown increments whose outcome no client learnt
     * @param counted the count that each node holds in the end
     * @param digestsEqual whether all nodes hold the same state
     */
    public record Result(
            int rounds,
            int leaders,
            long acknowledged,
            long unknown,
            Map<Integer, Long> counted,
            boolean digestsEqual) {

        public Result {
            counted = new TreeMap<>(counted);
        }

        /** Whether every node holds exactly the final count. */
        public boolean isExact() {
            return digestsEqual
                    && counted.values().stream()
                            .allMatch(
                                    count ->
                                            count >= acknowledged
                                                    && count <= acknowledged + unknown);
        }
    }

    /**
     * Makes a run.
     *
     * @param servers a cluster of which no process runs
     * @param clients the number of clients that count at the same time, from 1 up
     * @param seed the seed of the choice of nodes
     * @param progress receives messages about the progress, a line at a time
     */
    public CounterRounds(
            ServerProcesses servers, int clients, long seed, Consumer<String> progress) {
        this.servers = servers;
        this.waits = new ClusterWaits("counter", servers);
        this.clients = clients;
        this.random = new Random(seed);
        this.progress = progress;
    }

    /**
     * Runs a number of rounds. The processes run on when it returns.
     *
     * @throws IllegalStateException if the cluster does not serve, or a client fails
     */
    public Result run(int rounds) throws IOException, InterruptedException {
        waits.start();
        List<Thread> counting = begin();
        int leaders = 0;
        try {
            for (int round = 1; round <= rounds; round++) {
                leaders += round(round, rounds) ? 1 : 0;
            }
        } finally {
            ended = true;
            for (Thread thread : counting) {
                thread.join();
            }
        }
        requireNoFailure();
        return result(rounds, leaders);
    }

    private List<Thread> begin() {
        List<Thread> threads = new ArrayList<>();
        for (int i = 0; i < clients; i++) {
            Thread thread = new Thread(this::count, "counting-" + i);
            threads.add(thread);
            thread.start();
        }
        return threads;
    }

    private void count() {
        KvClient client = servers.client();
        try {
            while (!ended) {
                try {
                    client.runNow(PERSISTENT, CounterRounds::increment);
                    acknowledged.incrementAndGet();
                } catch (OutcomeUnknownException e) {
                    unknown.incrementAndGet();
                } catch (KvClientException e) {
                    // It was not done, and never will be.
                    progress.accept("an increment was refused: " + e.getMessage());
                }
            }
        } catch (RuntimeException | Error e) {
            failure.compareAndSet(null, e);
        }
    }

    private static long increment(KvTransaction transaction) {
        long next =
                transaction
                                .get(KvStore.DEFAULT_COLUMN_FAMILY, COUNTER)
                                .join()
                                .map(CounterRounds::number)
                                .orElse(0L)
                        + 1;
        transaction.put(
                KvStore.DEFAULT_COLUMN_FAMILY,
                COUNTER,
                Bytes.wrap(ByteBuffer.allocate(Long.BYTES).putLong(next).array()));
        return next;
    }

    private static long number(Bytes value) {
        return value.asByteBuffer().getLong();
    }

    /** Kills a node and restarts it; returns whether it was the leader. */
    private boolean round(int round, int rounds) throws IOException, InterruptedException {
        awaitIncrements();
        NodeId leader = waits.awaitLeader();
        NodeId victim =
                round % 2 == 0
                        ? leader
                        : servers.nodes().get(random.nextInt(servers.nodes().size()));
        long before = acknowledged.get();
        servers.kill(victim);
        awaitIncrements();
        waits.restart(victim);
        progress.accept(
                String.format(
                        Locale.ROOT,
                        "round %d of %d: killed node %s%s; %d increments meanwhile, %d in all",
                        round,
                        rounds,
                        victim,
                        leader.equals(victim) ? ", which led" : "",
                        acknowledged.get() - before,
                        acknowledged.get()));
        return leader.equals(victim);
    }

    private void awaitIncrements() throws InterruptedException {
        long from = acknowledged.get();
        waits.await(
                INCREMENTS_BETWEEN + " increments",
                () -> {
                    requireNoFailure();
                    return acknowledged.get() >= from + INCREMENTS_BETWEEN;
                });
    }

    private void requireNoFailure() {
        Throwable cause = failure.get();
        if (cause != null) {
            throw new IllegalStateException("a client failed: " + cause, cause);
        }
    }

    private Result result(int rounds, int leaders) throws InterruptedException {
        Set<String> digests = waits.awaitDigests();
        Map<Integer, Long> counted = new TreeMap<>();

        for (NodeId node : servers.nodes()) {
            counted.put(
                    node.value(),
                    servers.client(node)
                            .get(KvStore.DEFAULT_COLUMN_FAMILY, COUNTER, LOCAL)
                            .join()
                            .map(CounterRounds::number)
                            .orElse(0L));
        }
        boolean equal = digests.size() == 1;
        return new Result(rounds, leaders, acknowledged.get(), unknown.get(), counted, equal);
    }
}
