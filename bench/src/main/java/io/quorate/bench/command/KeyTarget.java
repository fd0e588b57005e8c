package io.quorate.bench.command;

import io.quorate.api.Bytes;
import io.quorate.api.ReadMode;
import io.quorate.bench.engine.Keys;
import io.quorate.bench.engine.Workload;
import io.quorate.bench.node.Ending;
import io.quorate.bench.node.Target;
import io.quorate.cli.command.CommandRunner;
import io.quorate.cli.command.Endpoints;
import io.quorate.kv.Mutation;
import io.quorate.kv.Transaction;
import io.quorate.kv.client.KvClient;
import io.quorate.kv.client.KvClientConfig;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A cluster as the target of a load: clients with separate connections read and write random keys
 * of one column family.
 */
final class KeyTarget implements Target, AutoCloseable {

    /** Scatters successive numbers, so that keys are not written in their order. */
    private static final int ODD_FACTOR = 0x9E37_79B9;

    /** When keys get their first values. */
    private static final int BATCH_BYTES = 256 << 10;

    private static final int BATCH_KEYS = 500;

    private final KvClientConfig config;
    private final String columnFamily;
    private final Keys keys;
    private final List<KvClient> clients = new ArrayList<>();
    private final Set<Integer> filled = new HashSet<>();
    private final AtomicInteger turn = new AtomicInteger();
    private final KeysInUse keysInUse = new KeysInUse();

    /** Values begin anywhere in it, so that no store can compress them. */
    private final byte[] noise = new byte[4 << 20];

    private volatile Work work = new Work(Workload.closed(1, 1), List.of());

    private record Work(Workload workload, List<KvClient> clients) {}

    KeyTarget(KvClientConfig config, String columnFamily, Keys keys) {
        this.keys = keys;
        this.config = config;
        this.columnFamily = columnFamily;
        new Random(1).nextBytes(noise);
    }

    /** Connects, and gives keys that will be read a value of the size that will be written. */
    void prepare(Workload workload) {
        while (clients.size() < workload.connections()) {
            clients.add(Endpoints.create(config));
        }
        work = new Work(workload, List.copyOf(clients.subList(0, workload.connections())));
        boolean reads = workload.readPercent() > 0 || workload.transactions();
        if (reads && filled.add(workload.size())) {
            fill(workload.size());
        }
    }

    private void fill(int size) {
        int count = keys.countFor(size);
        int together = Math.max(1, Math.min(BATCH_KEYS, BATCH_BYTES / size));
        for (int from = 0; from < count; from += together) {
            List<Mutation> puts = new ArrayList<>();
            for (int key = from; key < Math.min(count, from + together); key++) {
                puts.add(new Mutation.Put(columnFamily, key(size, key), value(size)));
            }
            clients.get(0).commit(Transaction.blind(puts.toArray(Mutation[]::new))).join();
        }
    }

    private static Bytes key(int size, int number) {
        return Bytes.utf8(size + "/" + Integer.toHexString(number * ODD_FACTOR));
    }

    private Bytes anyKey(int size) {
        return key(size, keys.next(size, ThreadLocalRandom.current()));
    }

    private Bytes value(int size) {
        int begin = ThreadLocalRandom.current().nextInt(noise.length - size + 1);
        return Bytes.wrap(noise, begin, size);
    }

    private static KvClient next(List<KvClient> clients, AtomicInteger turn) {
        return clients.get(Math.floorMod(turn.getAndIncrement(), clients.size()));
    }

    @Override
    public CompletableFuture<Ending> write(Bytes command) {
        Work now = work;
        KvClient client = next(now.clients(), turn);
        int size = command.size();
        return ending(
                now.workload().transactions()
                        ? transact(client, size)
                        : client.put(columnFamily, anyKey(size), value(size)));
    }

    private CompletableFuture<?> transact(KvClient client, int size) {
        int number = keysInUse.take(keys.next(size, ThreadLocalRandom.current()));
        Bytes key = key(size, number);
        Bytes value = value(size);
        return client.run(
                        transaction ->
                                transaction
                                        .get(columnFamily, key)
                                        .thenAccept(
                                                found -> transaction.put(columnFamily, key, value)))
                .whenComplete((done, failure) -> keysInUse.giveBack(number));
    }

    @Override
    public CompletableFuture<Ending> read() {
        Work now = work;
        int size = now.workload().size();
        Bytes key = anyKey(size);
        return ending(
                next(now.clients(), turn)
                        .get(columnFamily, key, ReadMode.LINEARIZABLE)
                        .thenAccept(
                                found -> {
                                    if (found.map(Bytes::size).orElse(-1) != size) {
                                        throw new IllegalStateException("a key has lost its value");
                                    }
                                }));
    }

    private static CompletableFuture<Ending> ending(CompletableFuture<?> call) {
        return call.handle(
                (done, failure) ->
                        failure == null
                                ? Ending.DONE
                                : Ending.failed(CommandRunner.message(failure)));
    }

    /** Calls leave at once. */
    @Override
    public void flush() {}

    @Override
    public void close() {
        clients.forEach(KvClient::close);
    }
}
