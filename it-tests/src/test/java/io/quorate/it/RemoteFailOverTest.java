package io.quorate.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Codec;
import io.quorate.api.FeedPlace;
import io.quorate.api.Positioned;
import io.quorate.client.RemoteClient;
import io.quorate.client.RemoteGroup;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A remote client of three processes, whose leaders are killed under load. */
@Tag("slow")
@Timeout(180)
class RemoteFailOverTest {

    private static final int OUTSTANDING = 64;

    @TempDir
    private Path folder;

    private CounterProcesses replicas;

    @AfterEach
    void killReplicas() {
        replicas.close();
    }

    private int killLeader() throws IOException {
        int id = 1;
        while (!replicas.leads(id)) {
            id = id % CounterProcesses.COUNT + 1;
        }
        replicas.kill(id);
        return id;
    }

    @Test
    void eachCommandIsAppliedOnceAndInOrderAndTheFeedHasThemAll() throws Exception {
        replicas = new CounterProcesses(folder, "raft");
        replicas.start(1, 2, 3);
        try (RemoteClient client = RemoteClient.builder(replicas.clientPorts().get(0))
                .timeout(Duration.ofSeconds(60))
                .connect()) {
            RemoteGroup<String, Long> group = client.typed(Codec.STRING, Codec.LONG);
            List<CompletableFuture<Long>> results = new ArrayList<>();
            FeedReader<String, Long> reader = FeedReader.of(group.feed(FeedPlace.START));
            for (int id = 1; id <= CounterProcesses.COUNT; id++) {
                replicas.leads(id);
            }
            for (int round = 0; round < 2; round++) {
                submit(group, results, 1_000);
                int killed = killLeader();
                submit(group, results, 1_000);
                replicas.start(killed);
            }
            Positioned<Long> last =
                    group.submitWithPosition("last").toCompletableFuture().join();

            List<String> expected = new ArrayList<>();
            for (int i = 0; i < results.size(); i++) {
                assertThat(results.get(i).join()).isEqualTo(i + 1);
                expected.add(i + "=" + (i + 1));
            }
            expected.add("last=" + (results.size() + 1));
            assertThat(reader.upTo(last.position())).isEqualTo(expected);
        }
    }

    /** Returns with commands in flight. */
    private static void submit(RemoteGroup<String, Long> group, List<CompletableFuture<Long>> results, int count) {
        for (int left = count; left > 0; left--) {
            if (results.size() >= OUTSTANDING) {
                results.get(results.size() - OUTSTANDING).join();
            }
            results.add(group.submit("" + results.size()).toCompletableFuture());
        }
    }
}
