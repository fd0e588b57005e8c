package io.quorate.cli.cluster;

import static io.quorate.cli.cluster.FolderCluster.succeeded;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.admin.access.TokenText;
import io.quorate.admin.access.UsersText;
import io.quorate.admin.wire.Role;
import io.quorate.api.Bytes;
import io.quorate.api.ReadMode;
import io.quorate.api.internal.PrivateFiles;
import io.quorate.cli.Cli;
import io.quorate.kv.client.KvClient;
import io.quorate.kv.client.KvClientConfig;
import io.quorate.kv.client.KvWatch;
import io.quorate.kv.protocol.KvToken;
import io.quorate.server.node.TestNodes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The Java client and the command, with an address at which a cluster of the same name answers. */
@Tag("slow")
class ChangingHandsTest {

    private static final Bytes KEY = Bytes.utf8("key");

    @TempDir
    Path directory;

    private TestNodes cluster(String name, int count) throws IOException {
        TestNodes nodes =
                TestNodes.ledByFirst(Files.createDirectory(directory.resolve(name)), count, "server.admin=local");
        // The mock engine leads before its nodes have a history.
        for (int id = 1; id <= count; id++) {
            try (KvClient client = KvClient.create(TestNodes.patient(List.of(nodes.address(id))))) {
                TestNodes.await(() -> !client.status(false).join().getHistory().isEmpty());
            }
        }
        return nodes;
    }

    private static String keysAt(String endpoint) {
        return succeeded(Cli.run("kv", "list", "--endpoints", endpoint)).out();
    }

    @ParameterizedTest
    @ValueSource(strings = {"grpc", "thrift"})
    void theClientPassesOverTheFirstOfItsEndpoints(String protocol) throws Exception {
        try (TestNodes own = cluster("own", 3);
                TestNodes other = cluster("other", 1)) {
            List<String> endpoints =
                    List.of(other.address(1, protocol), own.address(2, protocol), own.address(1, protocol));
            KvClientConfig config = TestNodes.patient(endpoints).over(protocol);
            try (KvClient writer = KvClient.create(config);
                    KvClient watcher = KvClient.create(config)) {
                writer.put("default", KEY, KEY).join();

                try (KvWatch watch = watcher.watch("default", Bytes.EMPTY, 1)) {
                    assertThat(watch.next(TestNodes.PATIENCE).orElseThrow().key())
                            .isEqualTo(KEY);
                }
            }
            assertThat(keysAt(other.address(1))).isEmpty();
        }
    }

    private TestNodes clusterFor(String name, KvToken token) throws IOException {
        KvToken ofNodes = KvToken.of(TokenText.make("node"));
        Path users = Files.write(
                directory.resolve(name + ".users"),
                List.of(
                        UsersText.line(token.secret(), Role.WRITE, Optional.empty()),
                        UsersText.line(ofNodes.secret(), Role.NODE, Optional.empty())));
        Path file = directory.resolve(name + ".token");
        PrivateFiles.createFile(file);
        Files.writeString(file, ofNodes.secret());
        return TestNodes.replicated(
                Files.createDirectory(directory.resolve(name)),
                1,
                "server.users=" + users,
                "server.node_token_file=" + file);
    }

    @Test
    void theClientPassesOverAFirstEndpointThatRefusesItsToken() throws IOException {
        KvToken token = KvToken.of(TokenText.make("web"));
        try (TestNodes own = clusterFor("own", token);
                TestNodes other = clusterFor("other", KvToken.of(TokenText.make("web")));
                KvClient client = KvClient.create(TestNodes.patient(List.of(other.address(1), own.address(1)))
                        .showing(token))) {
            client.put("default", KEY, KEY).join();

            assertThat(client.get("default", KEY, ReadMode.LINEARIZABLE).join()).contains(KEY);
        }
    }

    @Test
    void theCommandPassesOverTheFirstOfItsEndpoints() throws IOException {
        try (TestNodes own = cluster("own", 3);
                TestNodes other = cluster("other", 1)) {
            String stranger = other.address(1);
            String all = String.join(",", stranger, own.address(1), own.address(2));

            Cli put = succeeded(Cli.run("kv", "put", "key", "value", "--endpoints", all));
            Cli members = succeeded(Cli.run("cluster", "members", "--json", "--endpoints", all));
            Cli status = succeeded(Cli.run("status", "--endpoints", all));
            Cli tie = Cli.run("kv", "put", "a", "b", "--timeout=3", "--endpoints", stranger + "," + own.address(1));

            assertThat(put.err()).contains("warning: " + stranger + " is passed over");
            assertThat((List<?>) members.json().get("members")).hasSize(3);
            assertThat(status.out()).contains(stranger + " belongs to cluster");
            assertThat(tie.exit()).isNotZero();
            assertThat(tie.err()).contains("different clusters", stranger);
            assertThat(keysAt(stranger)).isEmpty();
        }
    }

    @Test
    void theClientFollowsARestoreButNoNewCluster() throws IOException {
        try (FolderCluster cluster = new FolderCluster(directory.resolve("one"), "--nodes=1")) {
            String backup = directory.resolve("backup").toString();
            cluster.start(1);
            cluster.ok("namespace", "create", "shop");
            List<String> endpoint = List.of(cluster.node(1).clientAddress());
            KvClientConfig brief = new KvClientConfig(endpoint, Duration.ofSeconds(6), true);
            try (KvClient client = KvClient.create(TestNodes.patient(endpoint));
                    KvClient ofShop = KvClient.create(brief.inNamespace("shop"))) {
                client.put("default", KEY, KEY).join();
                ofShop.status(false).join();
                cluster.ok("cluster", "backup", backup, "--namespace", "default");

                cluster.kill(1);
                cluster.wipe(1);
                cluster.found(1);
                cluster.ok("namespace", "create", "shop");
                assertThatThrownBy(() -> ofShop.put("default", KEY, KEY).join())
                        .hasMessageContaining(endpoint.get(0) + " belongs to cluster one");

                cluster.kill(1);
                cluster.wipe(1);
                Path config = cluster.folder().config();
                Files.writeString(config, Files.readString(config).replace("\"one\"", "\"two\""));
                succeeded(Cli.run("cluster", "restore", backup, "--config", config.toString(), "--without", "shop"));
                cluster.start(1);
                assertThat(client.get("default", KEY, ReadMode.LINEARIZABLE).join())
                        .contains(KEY);
            }
        }
    }
}
