package io.quorate.it;

import static io.quorate.it.NodeCluster.join;
import static io.quorate.it.Polling.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.ReadMode;
import io.quorate.api.ReplicaNodeBuilder;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The cost of idle groups, how they wake, and where their leaders are. */
@Tag("slow")
class IdleGroupsTest {
    @TempDir
    Path folder;

    private NodeCluster cluster;

    @AfterEach
    void close() {
        cluster.close();
    }

    private void create(int groups, UnaryOperator<ReplicaNodeBuilder> options) throws IOException {
        cluster = new NodeCluster(folder, 3, "inmemory", options);
        for (int group = 0; group < groups; group++) {
            cluster.add(group, group % 2 == 0 ? "raft" : "paxos", 1, 2, 3);
        }
        cluster.awaitSleep();
    }

    @Test
    void manyGroupsShareAFewThreads() throws IOException {
        int threadsBefore = Thread.activeCount();
        // More replicas than the threads that are allowed.
        int groups = Boolean.getBoolean("quorate.soak") ? 200 : 60;
        create(groups, builder -> builder);

        IntStream.range(0, 5 * groups)
                .mapToObj(i -> cluster.submit(1, i % groups, "a"))
                .toList()
                .forEach(NodeCluster::join);

        assertThat(Thread.activeCount() - threadsBefore).isLessThanOrEqualTo(3 * 48);
        cluster.awaitSleep();
    }

    @Test
    void leadersSpreadEvenlyAgainAfterANodeHasComeBack() throws IOException {
        create(12, builder -> builder);
        awaitBalance(4);

        cluster.stop(3);
        awaitBalance(6);
        cluster.reopen(3);

        awaitBalance(4);
    }

    private void awaitBalance(int each) {
        await("each node to lead " + each, () -> cluster.leaderCounts().stream().allMatch(count -> count == each));
    }

    @Test
    void sleepingGroupsReplaceALeaderWhoseReplicaIsClosed() throws IOException {
        create(2, builder -> builder.balanceLeaders(false));
        for (int group = 0; group < 2; group++) {
            int old = cluster.leader(group);

            // Closing the engine alone transfers no leadership.
            cluster.replica(old, group).engine().close();

            assertThat(cluster.leader(group)).isNotEqualTo(old);
        }
    }

    @Test
    void aNodeThatWasDownCatchesUpAlthoughItsGroupsSleep() throws IOException {
        create(2, builder -> builder.balanceLeaders(false));
        cluster.stop(3);
        IntStream.of(0, 1).forEach(group -> join(cluster.submit(1, group, "missed")));
        cluster.awaitSleep();

        cluster.reopen(3);

        for (int group : new int[] {0, 1}) {
            long decided = cluster.replica(1, group).engine().status().decided();
            await(
                    "node 3 to catch up",
                    () -> cluster.replica(3, group).engine().status().applied() >= decided);
        }
    }

    @Test
    void allReadModesWakeASleepingGroup() throws IOException {
        Map<String, String> leases = Map.of("lease_reads", "true");
        create(2, builder -> builder.engineSettings("raft", leases).engineSettings("paxos", leases));
        for (ReadMode mode : List.of(
                ReadMode.LINEARIZABLE,
                ReadMode.LEASE,
                new ReadMode.Stale(Duration.ofSeconds(30)),
                new ReadMode.Stale(Duration.ofMillis(1)))) {
            for (int group = 0; group < 2; group++) {
                cluster.awaitSleep();
                int id = mode.equals(ReadMode.LEASE) ? cluster.leader(group) : cluster.leader(group) % 3 + 1;

                assertThat(join(cluster.replica(id, group).read(mode, () -> "served")))
                        .isEqualTo("served");
            }
        }
    }
}
