package io.quorate.server.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.kv.client.KvClient;
import io.quorate.kv.v1.ConcernStatus;
import io.quorate.kv.v1.NodeStep;
import io.quorate.kv.v1.StatusReply;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class TransportChangeStatusTest {

    @TempDir private Path directory;

    @Test
    void theStatusHasTheStepOfEachNodeAndTheStepThatIsSafe() throws IOException {
        try (TestNodes nodes =
                        TestNodes.replicated(
                                directory,
                                3,
                                "consensus.transport=inmemory",
                                "consensus.storage=wal",
                                "storage.wal.segment_bytes=1MiB");
                KvClient client = KvClient.create(TestNodes.patient(List.of(nodes.address(1))))) {
            restart(nodes, 1, 1);
            TestNodes.await(() -> stepsAt(client).equals(List.of(1, 0, 0)));
            assertThat(status(client).getTransportChange().getSafeStep()).isZero();
            assertThat(status(client).getConcernsList())
                    .extracting(ConcernStatus::getKind)
                    .contains("transport-change");

            restart(nodes, 2, 1);
            restart(nodes, 3, 1);
            TestNodes.await(() -> status(client).getTransportChange().getSafeStep() == 2);

            restart(nodes, 2, 2);
            TestNodes.await(() -> stepsAt(client).equals(List.of(1, 2, 1)));
            assertThat(client.now().put("default", Bytes.utf8("k"), Bytes.EMPTY)).isPositive();
        }
    }

    private static void restart(TestNodes nodes, int id, int step) {
        nodes.stop(id);
        nodes.start(
                id,
                "transport_change.step=" + step,
                "transport_change.to=inmemory",
                "transport_change.port_offset=30000",
                "transport_change.inmemory.seed=2");
    }

    private static StatusReply status(KvClient client) {
        return client.status(false).join();
    }

    private static List<Integer> stepsAt(KvClient client) {
        return status(client).getTransportChange().getNodesList().stream()
                .filter(NodeStep::hasStep)
                .map(NodeStep::getStep)
                .toList();
    }
}
