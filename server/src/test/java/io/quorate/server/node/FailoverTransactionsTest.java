package io.quorate.server.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.ReadMode;
import io.quorate.kv.client.Committed;
import io.quorate.kv.client.KvClient;
import io.quorate.kv.client.KvTransaction;
import io.quorate.kv.client.RetryLimit;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Clients increment one counter by transactions, while the leader crashes. */
@Tag("slow")
class FailoverTransactionsTest {
    private static final Bytes KEY = Bytes.utf8("counter");
    private static final int INCREMENTS_PER_LEADER = 30;
    private static final RetryLimit PATIENT = new RetryLimit(Integer.MAX_VALUE, TestNodes.PATIENCE);

    private final Queue<Committed<Long>> increments = new ConcurrentLinkedQueue<>();

    /** The highest count that was acknowledged. */
    private final AtomicLong acknowledged = new AtomicLong();

    private final List<KvClient> clients = new ArrayList<>();
    private final List<CompletableFuture<Void>> loops = new ArrayList<>();
    private volatile boolean isOver;

    @ParameterizedTest
    @CsvSource({"default, raft", "shop, raft", "shop, paxos"})
    void eachCountsOnceAndSeesAllThatEndedBeforeIt(String name, String engine, @TempDir Path directory)
            throws IOException {
        TestedNamespace namespace = new TestedNamespace(name);
        try (TestNodes nodes = TestNodes.replicated(directory, 3, "consensus.engine=" + engine)) {
            namespace.create(nodes, 3, engine);
            nodes.ids().forEach(node -> startClient(namespace, nodes));
            awaitIncrements();
            int leader = namespace.awaitLeader(nodes);
            nodes.node(leader).kill();
            nodes.stop(leader);
            awaitIncrements();
            isOver = true;
            loops.forEach(CompletableFuture::join);

            assertThat(countsByVersion())
                    .isEqualTo(
                            LongStream.rangeClosed(1, increments.size()).boxed().toList());
            assertThat(count(clients.get(0)
                            .get("default", KEY, ReadMode.LINEARIZABLE)
                            .join()))
                    .isEqualTo(increments.size());
        } finally {
            clients.forEach(KvClient::close);
        }
    }

    private void startClient(TestedNamespace namespace, TestNodes nodes) {
        KvClient client = namespace.client(nodes.address(1), nodes.address(2), nodes.address(3));
        clients.add(client);
        loops.add(CompletableFuture.runAsync(() -> loop(client), task -> new Thread(task).start()));
    }

    private void loop(KvClient client) {
        while (!isOver) {
            Committed<Long> done = client.runNow(PATIENT, this::increment);
            increments.add(done);
            acknowledged.accumulateAndGet(done.result(), Math::max);
        }
    }

    /** A stale read would only end in a conflict, so each attempt checks its own. */
    private long increment(KvTransaction transaction) {
        long before = acknowledged.get();
        long count = count(transaction.get("default", KEY).join());
        assertThat(count).isGreaterThanOrEqualTo(before);
        transaction.put("default", KEY, Bytes.utf8(Long.toString(count + 1)));
        return count + 1;
    }

    /** Ends early if a client has failed. */
    private void awaitIncrements() {
        int goal = increments.size() + INCREMENTS_PER_LEADER;
        TestNodes.await(() -> increments.size() >= goal || loops.stream().anyMatch(CompletableFuture::isDone));
    }

    private List<Long> countsByVersion() {
        return increments.stream()
                .sorted(Comparator.comparingLong(Committed::version))
                .map(Committed::result)
                .toList();
    }

    private static long count(Optional<Bytes> value) {
        return value.map(bytes -> Long.parseLong(bytes.toUtf8())).orElse(0L);
    }
}
