package io.quorate.cli.training;

import static io.quorate.kv.KvStore.DEFAULT_COLUMN_FAMILY;

import io.quorate.api.Bytes;
import io.quorate.api.ReadMode;
import io.quorate.cli.command.BackgroundTasks;
import io.quorate.kv.RangeQuery;
import io.quorate.kv.client.KvClient;
import io.quorate.kv.client.KvClientConfig;
import io.quorate.kv.client.KvTransaction;
import io.quorate.kv.client.KvWatch;
import io.quorate.kv.protocol.traffic.Traffic;
import io.quorate.kv.protocol.traffic.TrafficPlan;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/** The common calls of {@link KvClient}. Each client stays at one node, even at a follower. */
final class NativeTraffic implements Traffic {

    private static final int KEYS_EACH = 50;
    private static final int PAGE_KEYS = 10;

    private final TrafficPlan plan;
    private final List<KvClient> nodes;
    private final KvWatch watch;
    private final AtomicInteger steps = new AtomicInteger();
    private final AtomicLong events = new AtomicLong();

    NativeTraffic(TrafficPlan plan) {
        this.plan = plan;
        this.nodes = plan.nodes().stream()
                .map(node -> new KvClientConfig(List.of(node.toString()), plan.timeout(), false))
                .map(KvClient::create)
                .toList();
        this.watch = nodes.get(0)
                .watch(DEFAULT_COLUMN_FAMILY, Bytes.utf8(plan.prefix()))
                .join();
        BackgroundTasks.named("training-watch").execute(this::countEvents);
    }

    private void countEvents() {
        try {
            while (true) {
                watch.next();
                events.incrementAndGet();
            }
        } catch (InterruptedException | RuntimeException e) {
            // The watch has ended, so no further event is counted.
        }
    }

    @Override
    public CompletableFuture<?> step(int client) {
        int step = steps.getAndIncrement();
        KvClient node = nodes.get(client % nodes.size());
        String own = plan.prefix() + client + "/";
        Bytes key = Bytes.utf8(own + step % KEYS_EACH);
        Bytes value = Bytes.wrap(plan.newValue());
        return switch (step % 11) {
            case 0 -> node.delete(DEFAULT_COLUMN_FAMILY, key);
            case 1 ->
                node.range(RangeQuery.prefix(DEFAULT_COLUMN_FAMILY, Bytes.utf8(own), PAGE_KEYS), ReadMode.LINEARIZABLE);
            case 2, 6 -> replace(node.transaction(), key, value);
            case 3, 5, 8 -> node.get(DEFAULT_COLUMN_FAMILY, key, ReadMode.LINEARIZABLE);
            default -> node.put(DEFAULT_COLUMN_FAMILY, key, value);
        };
    }

    private static CompletableFuture<?> replace(KvTransaction transaction, Bytes key, Bytes value) {
        return transaction.get(DEFAULT_COLUMN_FAMILY, key).thenCompose(former -> {
            transaction.put(DEFAULT_COLUMN_FAMILY, key, value);
            return transaction.commit();
        });
    }

    @Override
    public long events() {
        return events.get();
    }

    @Override
    public void close() {
        watch.close();
        nodes.forEach(KvClient::close);
    }
}
