package io.quorate.server.namespace;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.quorate.admin.v1.Namespace;
import io.quorate.api.Bytes;
import io.quorate.api.internal.DurableFiles;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.protocol.KvService;
import io.quorate.kv.v1.WriteRequest;
import io.quorate.server.catalog.LocalCatalog;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.kv.Failures;
import io.quorate.server.kv.MethodTable;
import io.quorate.server.node.TestNamespaces;
import io.quorate.server.node.TestNodes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class ReplicaMovesTest {

    private static final Bytes KEY = Bytes.utf8("key");

    @TempDir
    Path directory;

    @Test
    void dataFollowsTheCatalogAndSurvivesALostFolder() throws IOException {
        try (TestNodes nodes = TestNodes.replicated(directory, 4)) {
            TestNamespaces namespaces = new TestNamespaces(nodes);
            nodes.leader();
            assertThat(folderOf(nodes, 1)).doesNotExist();
            namespaces.create("shop", "paxos", 1, 2, 3);
            namespaces.create("jobs", "raft", 2, 3, 4);
            put(namespaces, 2, "shop", "s");
            put(namespaces, 2, "jobs", "j");

            namespaces.move("shop", 2, 3, 4);
            TestNodes.await(() -> !Files.exists(folderOf(nodes, 1).resolve("1")));
            awaitValue(namespaces, 4, "shop", "s");

            Path lost = folderOf(nodes, 3);
            nodes.stop(3);
            DurableFiles.deleteTree(lost);
            nodes.start(3);
            namespaces.replaceLog(3);
            awaitValue(namespaces, 3, "shop", "s");
            awaitValue(namespaces, 3, "jobs", "j");

            namespaces.change(
                    1,
                    catalog -> catalog.putDeleted(1, catalog.getNamespaces(0).getId())
                            .removeNamespaces(0));
            TestNodes.await(() -> !Files.exists(folderOf(nodes, 4).resolve("1")));
            awaitValue(namespaces, 4, "jobs", "j");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"raft", "paxos"})
    void aNamespaceWithoutAChosenSizeGrowsAndOutlivesItsFirstNode(String engine) throws IOException {
        try (TestNodes nodes = TestNodes.replicated(directory, 3)) {
            TestNamespaces namespaces = new TestNamespaces(nodes);
            nodes.leader();
            namespaces.create("shop", engine, 1);
            put(namespaces, 1, "shop", "before");

            namespaces.edit(1, "shop", Namespace.Builder::clearChosenReplicas);
            LocalCatalog catalog = namespaces.part(2, LocalCatalog.class);
            TestNodes.await(() -> {
                Namespace shop = catalog.known("shop").orElseThrow();
                return shop.getNodesCount() == 3 && shop.getPhase() == Namespace.Phase.SETTLED;
            });
            awaitValue(namespaces, 2, "shop", "before");
            nodes.stop(1);
            put(namespaces, 2, "shop", "after");
            awaitValue(namespaces, 3, "shop", "after");
        }
    }

    private static Path folderOf(TestNodes nodes, int node) {
        return nodes.node(node).config().dataDirectory().resolve(NodeConfig.NAMESPACES_FOLDER);
    }

    /** Retries through changes of the leader, which balancing causes. */
    private static void put(TestNamespaces namespaces, int node, String namespace, String value) {
        KvService service = namespaces
                .replica(node, namespace)
                .group()
                .forwardingFor(new MethodTable(new Failures(member -> "")), member -> "");
        WriteRequest.Builder write = WriteRequest.newBuilder();
        write.getPutBuilder()
                .setColumnFamily("default")
                .setKey(ByteString.copyFromUtf8("key"))
                .setValue(ByteString.copyFromUtf8(value));
        TestNodes.await(() -> service.call(KvMethod.WRITE, write.build())
                .handle((reply, failure) -> failure == null)
                .toCompletableFuture()
                .join());
    }

    private static void awaitValue(TestNamespaces namespaces, int node, String namespace, String value) {
        TestNodes.await(() -> namespaces
                .replica(node, namespace)
                .versions()
                .get("default", KEY)
                .equals(Optional.of(Bytes.utf8(value))));
    }
}
