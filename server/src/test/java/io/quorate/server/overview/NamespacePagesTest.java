package io.quorate.server.overview;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.admin.access.TokenText;
import io.quorate.admin.access.UsersText;
import io.quorate.admin.v1.NamespaceStatus;
import io.quorate.admin.wire.Role;
import io.quorate.server.node.TestNamespaces;
import io.quorate.server.node.TestNodes;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class NamespacePagesTest {

    private static final String COMMAND = "quorate.command";
    private static final String OPERATOR = TokenText.make("ops");
    private static final String OF_DEFAULT = TokenText.make("app");
    private static final String OF_SHOP = TokenText.make("till");

    private final HttpClient http = HttpClient.newHttpClient();

    @TempDir
    Path directory;

    @AfterEach
    void forgetCommand() {
        System.clearProperty(COMMAND);
    }

    @Test
    void operatorsSeeAllNamespacesAndTenantsTheirOwn() throws Exception {
        Path users = Files.writeString(
                directory.resolve("users"),
                String.join(
                        "\n",
                        UsersText.line(OPERATOR, Role.MONITOR, Optional.empty()),
                        UsersText.line(OF_DEFAULT, Role.WRITE, Optional.empty()),
                        UsersText.line(OF_SHOP, Role.ADMIN, Optional.empty())
                                .replace(" token ", " namespace shop token ")));
        // A path on the node's machine, which the offered commands have for the node's admins.
        System.setProperty(COMMAND, directory.resolve("quorate").toString());
        try (TestNodes nodes = TestNodes.replicated(
                directory,
                3,
                "http.listen=localhost:0",
                "server.users=" + users,
                "server.node_token_file=" + Files.writeString(directory.resolve("token"), OPERATOR))) {
            TestNamespaces namespaces = new TestNamespaces(nodes);
            namespaces.create("shop", "raft", 1, 2);
            namespaces.create("jobs", "paxos", 1);

            assertThat(get(nodes, 1, "/namespaces", OPERATOR).body()).contains("\"shop\"", "\"jobs\"");
            assertThat(get(nodes, 3, "/metrics", OPERATOR).body())
                    .contains("quorate_namespace_replicas{name=\"shop\"} 2.0");
            for (String path : List.of("/namespaces", "/metrics", "/status", "/cluster")) {
                assertThat(get(nodes, 1, path, OF_DEFAULT).body()).as(path).doesNotContain("shop", "jobs");
            }

            TestNodes.await(() ->
                    !get(nodes, 1, "/namespaces/shop/cluster", OF_SHOP).body().contains("does not answer"));
            assertThat(get(nodes, 1, "/namespaces/shop/cluster", OF_SHOP).body())
                    .contains("\"namespace\":\"shop\"", "--namespace shop")
                    .doesNotContain("jobs", directory.toString());
            assertThat(get(nodes, 1, "/namespaces/shop/metrics", OF_SHOP).body())
                    .contains("quorate_kv_bytes")
                    .doesNotContain("jvm_", "jobs");
            assertThat(get(nodes, 1, "/namespaces/shop/config", OF_SHOP).statusCode())
                    .isEqualTo(404);

            HttpResponse<String> other = get(nodes, 1, "/namespaces/jobs/status", OF_SHOP);
            assertThat(other.statusCode()).isEqualTo(401);
            assertThat(other.body())
                    .isEqualTo(get(nodes, 1, "/namespaces/none/status", OF_SHOP).body());
            assertThat(get(nodes, 1, "/namespaces/shop/status", OF_DEFAULT).statusCode())
                    .isEqualTo(401);

            TestNodes.await(
                    () -> get(nodes, 3, "/namespaces/jobs/status", OPERATOR).statusCode() == 307);
            assertThat(get(nodes, 3, "/namespaces/jobs/status", OPERATOR).body())
                    .contains(nodes.node(1).httpAddress().orElseThrow() + "/namespaces/jobs/status");
        }
    }

    @Test
    void aConcernAtAnotherNodeIsListedWithItsNamespace() {
        NamespaceStatus.Builder shop = NamespaceStatus.newBuilder();
        shop.getEntryBuilder().setName("shop");
        shop.addReplicasBuilder().setNode(1);
        shop.addReplicasBuilder().setNode(3).getStateBuilder().setNeedsPerson(true);

        assertThat(NamespacePages.problems(shop.build()))
                .containsExactly("namespace shop at node 3 has a concern, which its page shows");
    }

    private HttpResponse<String> get(TestNodes nodes, int node, String path, String token) {
        URI uri = URI.create("http://" + nodes.node(node).httpAddress().orElseThrow() + path);
        return http.sendAsync(
                        HttpRequest.newBuilder(uri)
                                .header("Authorization", "Bearer " + token)
                                .build(),
                        HttpResponse.BodyHandlers.ofString())
                .join();
    }
}
