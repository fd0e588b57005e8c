package io.quorate.server.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.quorate.admin.v1.Grant.Space;
import io.quorate.admin.v1.RedisLimits;
import io.quorate.admin.v1.StoredUser;
import io.quorate.api.Bytes;
import io.quorate.kv.KvOperation;
import io.quorate.kv.Mutation;
import io.quorate.kv.Transaction;
import io.quorate.kv.client.KvAdmin;
import io.quorate.kv.client.KvClient;
import io.quorate.kv.client.KvClientConfig;
import io.quorate.kv.protocol.KvToken;
import io.quorate.kv.protocol.access.Grants;
import io.quorate.kv.protocol.access.Passwords;
import io.quorate.kv.protocol.access.UserEditor;
import io.quorate.kv.v1.TopLoad;
import io.quorate.kv.v1.TopReply;
import io.quorate.kv.v1.TopRequest;
import io.quorate.kv.v1.TopStoredKeys;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a cluster tells of its clients' requests and keys, and to whom. */
@Tag("slow")
class TopTest {

    private static final TopRequest WITH_KEYS =
            TopRequest.newBuilder().setWithKeys(true).build();
    private static final Bytes HOT = Bytes.utf8("hidden-key");

    @TempDir
    private Path directory;

    private static KvClientConfig at(TestNodes nodes, int node, String user) {
        KvClientConfig config = new KvClientConfig(List.of(nodes.address(node)), TestNodes.PATIENCE, false);
        return user.isEmpty() ? config : config.showing(KvToken.of(user + ".secret"));
    }

    private static TopReply top(TestNodes nodes, int node, String user) {
        try (KvClient client = KvClient.create(at(nodes, node, user))) {
            return client.top(WITH_KEYS).join();
        }
    }

    private static TopReply topOfAll(TestNodes nodes, int node, String user) {
        return TestNodes.awaitPresent(
                () -> Optional.of(top(nodes, node, user)).filter(reply -> reply.getMissingNodesCount() == 0));
    }

    private static String page(Node node, String path, String user) throws IOException {
        HttpURLConnection http =
                (HttpURLConnection) URI.create("http://" + node.httpAddress().orElseThrow() + path)
                        .toURL()
                        .openConnection();
        if (!user.isEmpty()) {
            http.setRequestProperty("Authorization", "Bearer " + user + ".secret");
        }
        try (InputStream in = http.getInputStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } finally {
            http.disconnect();
        }
    }

    private static StoredUser.Builder user(String name) {
        StoredUser.Builder user = UserEditor.newUser(name);
        user.getSecretsBuilder().addTokensBuilder().setDigest(Passwords.digest(KvToken.of(name + ".secret")));
        return user;
    }

    private static void addUsers(TestNodes nodes) {
        TestNodes.await(() -> nodes.inTouch(1) == 2);
        try (KvAdmin admin = KvAdmin.create(at(nodes, 1, ""))) {
            admin.changeUsers(table -> {
                UserEditor editor = new UserEditor(table);
                editor.put(user("root").setRole("admin").build());
                editor.put(user("reader").setRole("read").build());
                editor.put(user("prometheus").setRole("monitor").build());
                editor.put(user("onedb")
                        .setRole("read")
                        .setRedisLimits(RedisLimits.newBuilder().addDatabases(1))
                        .build());
                editor.put(user("tenant")
                        .addGrants(Grants.ofPrefix(Space.KEYS, Bytes.utf8("hidden"))
                                .setRead(true)
                                .setWrite(true))
                        .build());
                editor.setLoginRequired(true);
                return editor.table();
            });
        }
    }

    @Test
    void anyNodeAddsUpTheClusterAndShowsKeysOnlyToReaders() throws IOException {
        try (TestNodes nodes = TestNodes.ledByFirst(
                directory, 3, "server.admin=local", "http.listen=localhost:0", "log.slow_request=1ms")) {
            addUsers(nodes);
            for (int node = 1; node <= 2; node++) {
                try (KvClient client = KvClient.create(at(nodes, node, "tenant"))) {
                    for (int i = 0; i < 10; i++) {
                        client.put("default", HOT, Bytes.utf8("hidden-value")).join();
                    }
                }
            }

            TopReply top = topOfAll(nodes, 3, "reader");
            assertThat(top.getNodesList()).containsExactly(1, 2, 3);
            assertThat(top.getKeysList())
                    .extracting(load -> load.getSubject().getKey(), TopTest::successes)
                    .containsExactly(tuple("hidden-key", 20L));
            assertThat(top.getClientsList())
                    .anyMatch(load -> load.getSubject().getUser().equals("tenant"));
            assertThat(top.getCommandsList())
                    .as("the nodes' own calls")
                    .extracting(load -> load.getSubject().getCommand())
                    .isSubsetOf("Put", "GetUsers", "SetUsers", "OpenSession", "EndSession");
            assertThat(top.toString()).doesNotContain("hidden-value");
            assertThat(page(nodes.node(3), "/top", "reader")).contains("hidden-key", "tenant");

            for (String other : List.of("prometheus", "tenant", "onedb", "")) {
                assertThat(topOfAll(nodes, 3, other).toString())
                        .as(other)
                        .contains("Put")
                        .doesNotContain("hidden", "tenant", "127.0.0.1");
                assertThat(page(nodes.node(3), "/top", other))
                        .as(other)
                        .contains("Put")
                        .doesNotContain("hidden", "tenant");
            }
            for (String path : List.of("/status", "/metrics", "/events", "/cluster", "/cluster/past")) {
                assertThat(page(nodes.node(2), path, "root")).as(path).doesNotContain("hidden", "tenant");
            }
            assertThat(page(nodes.node(2), "/metrics", ""))
                    .contains("quorate_requests_total{command=\"Put\",outcome=\"ok\",protocol=\"native\"} 10.0");

            nodes.stop(2);
            assertThat(top(nodes, 3, "reader").getMissingNodesList()).contains(2);
        }
    }

    @Test
    void pageShowsKeysWithoutCredentialsOnlyAtLocalhost() throws IOException {
        try (TestNodes nodes = TestNodes.standalone(directory, "memory");
                KvClient client = KvClient.create(at(nodes, 1, ""))) {
            client.put("default", HOT, HOT).join();

            assertThat(raw(nodes.node(1), "/top", "localhost")).contains("hidden-key");
            assertThat(raw(nodes.node(1), "/top", "nodes.example"))
                    .contains("Put")
                    .doesNotContain("hidden");
            assertThat(raw(nodes.node(1), "/login", "localhost")).startsWith("HTTP/1.1 303");
            assertThat(raw(nodes.node(1), "/login", "nodes.example"))
                    .startsWith("HTTP/1.1 401")
                    .contains("Basic realm");
        }
    }

    /** The JDK's clients do not let their users set the header Host. */
    private static String raw(Node node, String path, String host) throws IOException {
        URI address = URI.create("http://" + node.httpAddress().orElseThrow());
        try (Socket socket = new Socket(address.getHost(), address.getPort())) {
            socket.getOutputStream()
                    .write("GET %s HTTP/1.1\r\nHost: %s\r\nConnection: close\r\n\r\n"
                            .formatted(path, host)
                            .getBytes(StandardCharsets.UTF_8));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static long successes(TopLoad load) {
        return load.getRequests() - load.getErrors();
    }

    @Test
    void largestKeysAreThoseThatAreStored() throws IOException {
        try (TestNodes nodes = TestNodes.standalone(directory, "memory");
                KvClient client = KvClient.create(at(nodes, 1, ""))) {
            client.write(new KvOperation.CreateColumnFamily("files")).join();
            client.commit(Transaction.blind(IntStream.range(0, 1_200)
                            .mapToObj(i -> new Mutation.Put(
                                    "default", Bytes.utf8("k" + i), Bytes.wrap(new byte[i == 999 ? 5_000 : 1])))
                            .toArray(Mutation[]::new)))
                    .join();
            client.put("files", Bytes.utf8("big\n"), Bytes.wrap(new byte[9_000]))
                    .join();
            client.put("files", Bytes.utf8("gone"), Bytes.wrap(new byte[20_000]))
                    .join();
            client.delete("files", Bytes.utf8("gone")).join();

            TestNodes.await(() -> top(nodes, 1, "").getStored(0).hasAgeMillis());

            TopStoredKeys stored = top(nodes, 1, "").getStored(0);
            assertThat(stored.getScanned()).isEqualTo(1_201);
            assertThat(stored.getCount()).isEqualTo(1_201);
            assertThat(stored.getLargestList())
                    .extracting(size -> size.getSubject().getScope()
                            + "/"
                            + size.getSubject().getKey()
                            + " "
                            + size.getBytes())
                    .startsWith("files/big\\x0a 9004", "/k999 5004");
        }
    }
}
