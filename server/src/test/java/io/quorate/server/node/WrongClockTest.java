package io.quorate.server.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusEngine;
import io.quorate.api.NodeId;
import io.quorate.api.ReadMode;
import io.quorate.kv.client.KvClient;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.lifecycle.Container;
import io.quorate.server.lifecycle.NodeService;
import io.quorate.server.replica.OpenNamespaces;
import io.quorate.server.thread.Scheduler;
import io.quorate.server.thread.ThreadScheduler;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A further namespace on three nodes, of which the third has a wrong clock. */
@Tag("slow")
class WrongClockTest {
    private static final TestedNamespace SHOP = new TestedNamespace("shop");
    private static final Bytes KEY = Bytes.utf8("key");
    private static final Bytes OTHER = Bytes.utf8("other");
    private static final Duration LIFETIME = Duration.ofHours(1);

    /** Clocks within a second count as equal, and on a busy machine their readings arrive late. */
    private static final Duration SHORTENED_MAX = Duration.ofMinutes(1);

    @ParameterizedTest
    @CsvSource({"24, 1, 3", "-24, 3, 1"})
    void deadlineLastsWhenANodeWithALaterClockTakesOver(int errorHours, int earlier, int later, @TempDir Path directory)
            throws IOException {
        try (TestNodes nodes = TestNodes.configured(directory, 3, "consensus.engine=raft");
                Container third = start(nodes.config(3), Duration.ofHours(errorHours))) {
            nodes.start(1);
            nodes.start(2);
            TestNodes.await(() -> nodes.leader() != 0 || leadsDefault(third));
            SHOP.create(nodes, 3, "raft");
            List<ConsensusEngine> engines = List.of(
                    SHOP.replica(nodes, 1).engine(), SHOP.replica(nodes, 2).engine(), engineOfShop(third));
            try (KvClient client = SHOP.client(nodes.address(1), nodes.address(2))) {
                long startNanos = System.nanoTime();
                makeLeader(engines, earlier);
                client.put("default", KEY, KEY, LIFETIME).join();
                makeLeader(engines, later);
                client.put("default", OTHER, OTHER, LIFETIME).join();

                Optional<Duration> left =
                        client.timeToLive("default", KEY, ReadMode.LINEARIZABLE).join();
                assertThat(left.orElse(Duration.ZERO).plusNanos(System.nanoTime() - startNanos))
                        .isGreaterThan(LIFETIME.minus(SHORTENED_MAX));
            }
        }
    }

    private static void makeLeader(List<ConsensusEngine> engines, int node) {
        ConsensusEngine target = engines.get(node - 1);
        TestNodes.await(() -> {
            engines.stream()
                    .filter(engine -> !engine.equals(target) && engine.status().leading())
                    .forEach(engine -> tryTransfer(engine, node));
            return engines.stream().allMatch(each -> each.status().leader().equals(Optional.of(NodeId.of(node))));
        });
    }

    private static void tryTransfer(ConsensusEngine leader, int node) {
        leader.transferLeadership(NodeId.of(node))
                .exceptionally(notYet -> null)
                .toCompletableFuture()
                .join();
    }

    private static boolean leadsDefault(Container node) {
        return node.beans()
                .getBean(DefaultReplica.Joined.class)
                .replica()
                .engine()
                .status()
                .leading();
    }

    private static ConsensusEngine engineOfShop(Container node) {
        OpenNamespaces open = node.beans().getBean(OpenNamespaces.class);
        return TestNodes.awaitPresent(() -> open.get(SHOP.name())).engine();
    }

    /** As {@link Node#start}, which always takes the machine's clock. */
    private static Container start(NodeConfig config, Duration error) {
        return new NodeHost(config, true, () -> new WrongScheduler(new ThreadScheduler(), error))
                .start()
                .container();
    }

    private record WrongScheduler(ThreadScheduler right, Duration error) implements Scheduler, NodeService {

        @Override
        public long wallMillis() {
            return right.wallMillis() + error.toMillis();
        }

        @Override
        public long nanoTime() {
            return right.nanoTime();
        }

        @Override
        public void after(long delayMillis, Runnable task) {
            right.after(delayMillis, task);
        }

        @Override
        public void blocking(Runnable task) {
            right.blocking(task);
        }

        @Override
        public void stop() {
            right.stop();
        }
    }
}
