package io.quorate.bench.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.io.Closer;
import io.quorate.api.Bytes;
import io.quorate.bench.cluster.Cluster;
import io.quorate.bench.load.Outcome;
import io.quorate.bench.setup.Network;
import io.quorate.bench.throughput.Combination;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class RemoteReplicaTest {

    @TempDir
    private Path folder;

    private Cluster<EngineNode> cluster(String engine, Closer closer) throws IOException {
        ReplicaConfig config = ReplicaConfig.ofCluster(
                        new Combination(engine, "grpc", "memory", 1),
                        new ReplicaConfig.Application(null, 0),
                        1,
                        Network.NONE,
                        folder,
                        closer)
                .get(0);
        return new Cluster<>("test", List.of(new RemoteReplica(config, closer)), Duration.ofSeconds(60));
    }

    @Test
    void servesManyOperationsAtOnceAndFailsThemWhenItIsKilled() throws Exception {
        try (Closer closer = Closer.create()) {
            Cluster<EngineNode> cluster = cluster("mock", closer);
            cluster.start();
            EngineNode node = cluster.awaitLeader();
            List<CompletableFuture<Outcome>> begun = new ArrayList<>();
            for (int i = 0; i < 1_000; i++) {
                begun.add(i % 10 == 0 ? node.read() : node.submit(Bytes.utf8("command " + i)));
            }
            node.flush();
            begun.forEach(each -> assertThat(each.join()).isEqualTo(Outcome.DONE));
            assertThat(node.process().orElseThrow().cpuNanos()).isPositive();

            node.kill();
            CompletableFuture<Outcome> late = node.propose(Bytes.utf8("too late"));
            node.flush();
            assertThat(late.join()).isEqualTo(Outcome.unknown("node 1 has disconnected"));
            assertThat(node.status()).failsWithin(Duration.ofSeconds(60));
            assertThat(cluster.status(node)).isEmpty();
        }
    }

    @Test
    void processThatCannotServeReportsWhy() throws Exception {
        try (Closer closer = Closer.create()) {
            assertThatThrownBy(cluster("none", closer)::start)
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessageContaining("the process of node 1 has exited with 1; its last output")
                    .hasMessageContaining("none");
        }
    }
}
