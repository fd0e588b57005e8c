package io.quorate.server.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.NodeId;
import io.quorate.kv.client.KvAdmin;
import io.quorate.kv.client.KvClient;
import io.quorate.kv.health.Concern;
import io.quorate.server.status.ConcernKind;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What running nodes show about problems and changes that an operator has to know of. */
@Tag("slow")
class ConcernsTest {
    private static final String HTTP = "http.listen=localhost:0";

    private final HttpClient http = HttpClient.newHttpClient();

    @TempDir
    private Path directory;

    @Test
    void concernAppearsEverywhereAndTheNodeStaysReady() throws IOException {
        try (TestNodes nodes =
                        TestNodes.ledByFirst(directory, 4, HTTP, "kv.store=flipping-memory", "kv.digest_interval=5");
                KvClient client = KvClient.create(
                        TestNodes.patient(List.of(nodes.address(1, "thrift"))).over("thrift"))) {
            Node node = nodes.node(1);
            assertThat(get(node, "/metrics").body()).contains("{kind=\"states-differ\"} 0.0");
            for (int id : List.of(3, 4)) {
                FlippingKvStoreProvider.ERRING.add(
                        nodes.config(id).dataDirectory().toString());
            }
            for (int i = 0; i < 10; i++) {
                client.now().put("default", Bytes.utf8(i == 0 ? FlippingKvStoreProvider.KEY : "k"), Bytes.utf8("v"));
            }

            TestNodes.await(() -> get(node, "/metrics").body().contains("{kind=\"states-differ\"} 1.0"));
            TestNodes.await(() -> client.clusterHealth().join().getHealth().equals("degraded"));
            TestNodes.await(() -> !Concern.allOf(client.status(false).join()).isEmpty());
            assertThat(get(node, "/status").body()).contains("\"command\":\"quorate cluster digest\"");
            assertThat(get(node, "/cluster").body())
                    .contains(
                            "\"state\":\"degraded\"",
                            "The states of the replicas differ",
                            "quorate cluster digest --endpoints");
            TestNodes.await(() -> get(node, "/health/ready").statusCode() == 200);
        }
    }

    @Test
    void removedMemberLeavesTheMetricsAndIsNotReady() throws IOException {
        try (TestNodes nodes = TestNodes.replicated(directory, 4, HTTP, "consensus.engine=raft", "server.admin=local");
                KvAdmin admin = KvAdmin.create(TestNodes.patient(List.of(nodes.address(1))))) {
            int removed = nodes.follower();
            Node other = nodes.node(removed % 4 + 1);
            String label = "peer=\"" + removed + "\"";
            assertThat(get(other, "/metrics").body()).contains("quorate_link_connected{" + label);

            admin.remove(NodeId.of(removed), OptionalLong.empty(), true);

            TestNodes.await(() -> !get(other, "/metrics").body().contains(label));
            TestNodes.await(() -> get(nodes.node(removed), "/health/ready").statusCode() == 503);
            assertThat(get(other, "/metrics").body()).contains("quorate_link_connected{");
        }
    }

    @Test
    void openFolderIsAConcernThatLeavesTheClusterHealthy() throws IOException {
        try (TestNodes nodes = TestNodes.replicated(directory, 1, "consensus.storage=wal")) {
            Path folder = nodes.config(1).dataDirectory();
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(folder)))
                    .isEqualTo("rwx------");
            nodes.stop(1);
            Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));
            nodes.start(1);

            try (KvClient client = KvClient.create(TestNodes.patient(List.of(nodes.address(1))))) {
                TestNodes.await(() -> client.clusterHealth().join().getHealth().equals("healthy"));
                assertThat(Concern.allOf(client.status(false).join()))
                        .extracting(Concern::kind)
                        .containsExactly("open-folder");
            }
        }
    }

    @Test
    void manualListsEveryKind() throws IOException {
        String manual = Files.readString(Path.of("../docs/server/MONITORING.md"));
        assertThat(ConcernKind.values()).allSatisfy(kind -> assertThat(manual).contains("| `" + kind.word() + "` |"));
    }

    private HttpResponse<String> get(Node node, String path) {
        URI uri = URI.create("http://" + node.httpAddress().orElseThrow() + path);
        try {
            return http.send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }
}
