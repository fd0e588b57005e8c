package io.quorate.server.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.ReadMode;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.client.KvClient;
import io.quorate.kv.client.KvClientException;
import io.quorate.server.node.TestNamespaces;
import io.quorate.server.node.TestNodes;
import io.quorate.server.node.TestedNamespace;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What clients see of nodes that count their disks as full. */
@Tag("slow")
class FullDisksTest {
    private static final Bytes KEY = Bytes.utf8("key");

    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource({"default, raft", "shop, raft", "shop, paxos"})
    void writesNeedAQuorumWithSpaceAndReadsDoNot(String name, String engine) throws IOException {
        TestedNamespace namespace = new TestedNamespace(name);
        try (TestNodes nodes = TestNodes.replicated(directory, 3, "consensus.engine=" + engine)) {
            namespace.create(nodes, 3, engine);
            try (KvClient client = namespace.client(nodes.address(3))) {
                setFull(nodes, 1, true);
                awaitPut(client, "");
                setFull(nodes, 2, true);
                awaitPut(client, KvErrorCode.DISK_FULL);
                assertThat(client.get("default", KEY, ReadMode.LINEARIZABLE).join())
                        .contains(KEY);
                setFull(nodes, 1, false);
                awaitPut(client, "");
            }
        }
    }

    private void setFull(TestNodes nodes, int node, boolean isFull) {
        new TestNamespaces(nodes)
                .part(node, DiskMonitor.class)
                .setRefusedWrite(this, isFull ? Optional.of("a test says so") : Optional.empty());
    }

    /** Repeats a write until it has an error code, which is empty for a success. */
    private static void awaitPut(KvClient client, String code) {
        TestNodes.await(() -> {
            try {
                client.put("default", KEY, KEY).join();
                return code.isEmpty();
            } catch (CompletionException e) {
                return e.getCause() instanceof KvClientException refusal
                        && refusal.code().equals(code);
            }
        });
    }
}
