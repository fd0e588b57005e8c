package io.quorate.bench.counter;

import io.quorate.api.Bytes;
import io.quorate.api.internal.FutureFailure;
import io.quorate.bench.cluster.Audit;
import io.quorate.bench.cluster.Cluster;
import io.quorate.bench.cluster.ServerCluster;
import io.quorate.bench.cluster.ServerNode;
import io.quorate.bench.load.Load;
import io.quorate.bench.load.Outcome;
import io.quorate.bench.load.Outcomes;
import io.quorate.bench.load.Target;
import io.quorate.kv.KvStore;
import io.quorate.kv.OutcomeUnknownException;
import io.quorate.kv.client.KvClient;
import io.quorate.kv.client.KvClientException;
import io.quorate.kv.client.KvTransaction;
import io.quorate.kv.client.RetryLimit;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Increments a counter in transactions while nodes are killed and restarted one after the other, the leader every
 * second time. In the end the counter must equal the number of increments.
 */
final class CounterBenchmark {

    private static final String COLUMN_FAMILY = KvStore.DEFAULT_COLUMN_FAMILY;
    private static final Bytes COUNTER = Bytes.utf8("counter");
    private static final RetryLimit RETRY_LIMIT = new RetryLimit(Integer.MAX_VALUE, Duration.ofMinutes(2));

    /** How many increments must succeed before each kill, and again before each restart. */
    private static final int INCREMENTS_PER_PHASE = 10;

    /**
     * The result of a run.
     *
     * @param rounds how often a node was killed
     * @param leaders how often the killed node was the leader
     * @param acknowledged the increments that succeeded
     * @param unknown the increments with an unknown outcome
     * @param counted the final value of the counter at each node, by node ID
     */
    record Result(
            int rounds,
            int leaders,
            long acknowledged,
            long unknown,
            Map<Integer, Long> counted,
            boolean digestsEqual) {

        /**
         * Whether all nodes have the same state, and the counter includes every acknowledged increment, plus at most
         * the increments with an unknown outcome.
         */
        boolean isExact() {
            return digestsEqual
                    && counted.values().stream()
                            .allMatch(count -> count >= acknowledged && count <= acknowledged + unknown);
        }
    }

    private final Cluster<ServerNode> cluster;
    private final KvClient client;
    private final Random random;
    private final Consumer<String> progress;

    CounterBenchmark(ServerCluster servers, long seed, Consumer<String> progress) {
        this.cluster = servers.cluster();
        this.client = servers.client();
        this.random = new Random(seed);
        this.progress = progress;
    }

    /**
     * Starts the nodes and runs the rounds.
     *
     * @param clients starts the load of increments
     * @throws IllegalStateException if the cluster does not serve, or a client fails
     */
    Result run(Function<Target, Load> clients, int rounds) throws IOException, InterruptedException {
        cluster.start();
        try (Load load = clients.apply(Target.of(this::increment))) {
            int leaders = 0;
            for (int round = 1; round <= rounds; round++) {
                leaders += killAndRestart(load, round, rounds) ? 1 : 0;
            }
            load.stop();
            boolean digestsEqual = Audit.awaitDigests(cluster).size() == 1;
            Map<Integer, Long> counted = new TreeMap<>();
            for (ServerNode node : cluster.nodes()) {
                counted.put(
                        node.id().value(),
                        count(node.client()
                                .get(COLUMN_FAMILY, COUNTER, ServerNode.LOCAL_READ)
                                .join()));
            }
            Outcomes outcomes = load.outcomes();
            return new Result(rounds, leaders, outcomes.done(), outcomes.unknown(), counted, digestsEqual);
        }
    }

    private CompletableFuture<Outcome> increment() {
        return client.run(RETRY_LIMIT, tx -> tx.get(COLUMN_FAMILY, COUNTER).thenAccept(old -> put(tx, count(old) + 1)))
                .handle((result, failure) -> failure == null ? Outcome.DONE : failed(failure));
    }

    /**
     * The outcome of a failed increment. Any failure other than a refusal or an unknown outcome is a bug, and aborts
     * the load.
     */
    private Outcome failed(Throwable failure) {
        Throwable cause = FutureFailure.of(failure);
        if (cause instanceof KvClientException) {
            progress.accept("an increment was refused: " + cause.getMessage());
        } else if (!(cause instanceof OutcomeUnknownException)) {
            throw new CompletionException(cause);
        }
        return Outcome.ofFailure(failure);
    }

    private static void put(KvTransaction transaction, long count) {
        transaction.put(
                COLUMN_FAMILY,
                COUNTER,
                Bytes.wrap(ByteBuffer.allocate(Long.BYTES).putLong(count).array()));
    }

    private static long count(Optional<Bytes> value) {
        return value.map(bytes -> bytes.asByteBuffer().getLong()).orElse(0L);
    }

    /** Kills and restarts one node, and returns whether it was the leader. */
    private boolean killAndRestart(Load load, int round, int rounds) throws IOException, InterruptedException {
        awaitIncrements(load);
        ServerNode leader = cluster.awaitLeader();
        ServerNode victim = round % 2 == 0
                ? leader
                : cluster.nodes().get(random.nextInt(cluster.nodes().size()));
        long before = load.outcomes().done();
        victim.kill();
        awaitIncrements(load);
        cluster.restart(victim);
        long after = load.outcomes().done();
        progress.accept(String.format(
                Locale.ROOT,
                "round %d of %d: killed node %s%s; %d increments meanwhile, %d in all",
                round,
                rounds,
                victim.id(),
                leader.equals(victim) ? ", which led" : "",
                after - before,
                after));
        return leader.equals(victim);
    }

    private void awaitIncrements(Load load) throws InterruptedException {
        long wanted = load.outcomes().done() + INCREMENTS_PER_PHASE;
        cluster.await(INCREMENTS_PER_PHASE + " increments", () -> {
            load.check();
            return load.outcomes().done() >= wanted;
        });
    }
}
