package io.quorate.cli.training;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.HostPort;
import io.quorate.kv.protocol.traffic.Traffic;
import io.quorate.kv.protocol.traffic.TrafficPlan;
import io.quorate.kv.protocol.traffic.TrafficProvider;
import io.quorate.server.node.TestNodes;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class TrainingLoadTest {

    @TempDir
    private Path folder;

    @Test
    void everyRequestOfTheTrainingSucceedsAndIsWatched() throws IOException {
        try (TestNodes nodes =
                TestNodes.ledByFirst(folder, 3, "server.etcd_listen=localhost:0", "server.resp_listen=localhost:0")) {
            nodes.leader();
            Map<String, List<HostPort>> all = Map.of(
                    "grpc",
                    addresses(nodes, "grpc"),
                    "etcd",
                    addresses(nodes, "etcd"),
                    "resp",
                    addresses(nodes, "resp"));

            assertThat(TrainingLoad.run(all, Duration.ZERO)).isEmpty();

            for (TrafficProvider provider : TrafficProvider.all().all()) {
                String protocol = provider.name().replace("kubernetes", "etcd");
                TrafficPlan plan = new TrafficPlan(all.get(protocol), "/test/", 10, Duration.ofMinutes(1));
                try (Traffic traffic = provider.open(plan)) {
                    IntStream.range(0, 16).forEach(step -> traffic.step(0).join());
                    TestNodes.await(() -> traffic.events() > 0);
                }
            }
        }
    }

    private static List<HostPort> addresses(TestNodes nodes, String protocol) {
        return IntStream.rangeClosed(1, 3)
                .mapToObj(id ->
                        HostPort.parse(nodes.node(id).clientAddress(protocol).orElseThrow()))
                .toList();
    }
}
