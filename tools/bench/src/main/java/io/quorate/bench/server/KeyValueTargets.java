package io.quorate.bench.server;

import com.google.common.io.Closer;
import io.quorate.api.Bytes;
import io.quorate.api.ReadMode;
import io.quorate.bench.cluster.Cluster;
import io.quorate.bench.load.Noise;
import io.quorate.bench.load.Outcome;
import io.quorate.bench.load.Target;
import io.quorate.bench.throughput.Workload;
import io.quorate.bench.throughput.WorkloadTarget;
import io.quorate.cli.command.Endpoints;
import io.quorate.kv.Mutation;
import io.quorate.kv.Transaction;
import io.quorate.kv.client.KvClient;
import io.quorate.kv.client.KvClientConfig;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/** Creates the targets that read and write random keys of one column family through {@link KvClient}s. */
final class KeyValueTargets {

    /** Multiplying by an odd number scatters consecutive numbers, so keys are not written in order. */
    private static final int SCATTER_FACTOR = 0x9E37_79B9;

    private static final int FILL_BATCH_BYTES = 256 << 10;
    private static final int FILL_BATCH_KEYS = 500;

    private final Cluster<?> cluster;
    private final KvClientConfig config;
    private final String columnFamily;
    private final Keys keys;
    private final ReadMode readMode;
    private final List<KvClient> clients = new ArrayList<>();
    private final Set<Integer> filledSizes = new HashSet<>();
    private final KeysInUse keysInUse = new KeysInUse();

    KeyValueTargets(
            Cluster<?> cluster,
            KvClientConfig config,
            String columnFamily,
            Keys keys,
            ReadMode readMode,
            Closer closer) {
        this.cluster = cluster;
        this.config = config;
        this.columnFamily = columnFamily;
        this.keys = keys;
        this.readMode = readMode;
        closer.register(() -> clients.forEach(KvClient::close));
    }

    /**
     * Opens the workload's connections, and writes the keys that it will read.
     *
     * @throws IllegalStateException if these writes fail
     */
    Target prepare(Workload workload) {
        while (clients.size() < workload.connections()) {
            clients.add(Endpoints.create(config));
        }
        boolean reads = workload.readPercent() > 0 || workload.transactions();
        if (reads && filledSizes.add(workload.size())) {
            fill(workload.size());
        }
        return new RandomKeys(workload);
    }

    private void fill(int size) {
        int count = keys.countFor(size);
        int batch = Math.max(1, Math.min(FILL_BATCH_KEYS, FILL_BATCH_BYTES / size));
        for (int from = 0; from < count; from += batch) {
            if (Thread.currentThread().isInterrupted()) {
                // Ctrl-C leaves only some seconds for the clean-up.
                throw new IllegalStateException("interrupted");
            }
            Mutation[] puts = IntStream.range(from, Math.min(count, from + batch))
                    .mapToObj(key -> new Mutation.Put(columnFamily, key(size, key), Noise.ofSize(size)))
                    .toArray(Mutation[]::new);
            Outcome outcome =
                    Outcome.of(clients.get(0).commit(Transaction.blind(puts))).join();
            if (!outcome.isDone()) {
                throw new IllegalStateException(outcome.message());
            }
        }
    }

    private static Bytes key(int size, int number) {
        return Bytes.utf8(size + "/" + Integer.toHexString(number * SCATTER_FACTOR));
    }

    /** Uses the connections in turn. The clients find the leader themselves. */
    private final class RandomKeys extends WorkloadTarget {

        private final int size;
        private final boolean transactions;
        private final List<KvClient> connections;
        private final AtomicInteger turn = new AtomicInteger();

        RandomKeys(Workload workload) {
            super(cluster, workload);
            this.size = workload.size();
            this.transactions = workload.transactions();
            this.connections = List.copyOf(clients.subList(0, workload.connections()));
        }

        private KvClient nextClient() {
            return connections.get(Math.floorMod(turn.getAndIncrement(), connections.size()));
        }

        private int nextKey() {
            return keys.next(size, ThreadLocalRandom.current());
        }

        @Override
        protected CompletableFuture<Outcome> write() {
            return Outcome.of(
                    transactions
                            ? transact()
                            : nextClient().put(columnFamily, key(size, nextKey()), Noise.ofSize(size)));
        }

        private CompletableFuture<?> transact() {
            int number = keysInUse.acquire(nextKey());
            Bytes key = key(size, number);
            Bytes value = Noise.ofSize(size);
            return nextClient()
                    .run(tx -> tx.get(columnFamily, key).thenAccept(old -> tx.put(columnFamily, key, value)))
                    .whenComplete((result, failure) -> keysInUse.release(number));
        }

        @Override
        protected CompletableFuture<Outcome> read() {
            Bytes key = key(size, nextKey());
            return Outcome.of(nextClient().get(columnFamily, key, readMode).thenAccept(this::checkValue));
        }

        private void checkValue(Optional<Bytes> value) {
            if (value.map(Bytes::size).orElse(-1) != size) {
                throw new IllegalStateException("a key has lost its value");
            }
        }
    }
}
