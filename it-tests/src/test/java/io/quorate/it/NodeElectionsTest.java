package io.quorate.it;

import static io.quorate.it.Polling.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Election;
import io.quorate.api.NodeId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The elections of the groups of a node share its threads. */
@Tag("slow")
class NodeElectionsTest {

    private static final int GROUPS = 60;
    private static final int BLOCKING = 10;

    @TempDir
    Path folder;

    private final CompletableFuture<Void> gate = new CompletableFuture<>();
    private final AtomicInteger elected = new AtomicInteger();
    private final AtomicInteger deposed = new AtomicInteger();

    @Test
    void manyElectionsNeedFewThreadsAndBlockedCallbacksHoldUpNoOthers() throws IOException {
        try (NodeCluster cluster = new NodeCluster(folder, 1, "inmemory", builder -> builder)) {
            List<Election> elections = IntStream.range(0, GROUPS)
                    .mapToObj(group -> elect(cluster, group))
                    .toList();
            await("all to be elected", () -> elected.get() == GROUPS);
            gate.complete(null);
            await("the extra threads to end", () -> threads().size() <= 5);
            assertThat(threads()).isNotEmpty().noneMatch(Thread::isDaemon);

            assertThat(elections.get(0).leader()).contains(NodeId.of(1));
            assertThat(NodeCluster.join(elections.get(0).resign())).isFalse();
            await("its next election", () -> elected.get() == GROUPS + 1);
            elections.get(1).close();
            assertThat(deposed).hasValue(2);
            cluster.stop(1);
            elections.forEach(election -> NodeCluster.join(election.ended()));
            assertThat(deposed).hasValue(GROUPS + 1);
            await("all threads to end", () -> threads().isEmpty());
        } finally {
            gate.complete(null);
        }
    }

    private Election elect(NodeCluster cluster, int group) {
        cluster.add(group, group % 2 == 0 ? "raft" : "paxos", 1);
        return Election.builder(cluster.replica(1, group))
                .onElected(token -> elected.incrementAndGet())
                .onElected(group < BLOCKING ? token -> gate.join() : token -> {})
                .onDeposed(deposed::incrementAndGet)
                .start();
    }

    private static List<Thread> threads() {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().equals("node-1-elections"))
                .toList();
    }
}
