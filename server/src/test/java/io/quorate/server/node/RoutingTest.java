package io.quorate.server.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.quorate.admin.access.TokenText;
import io.quorate.admin.access.UsersText;
import io.quorate.admin.wire.Role;
import io.quorate.api.Bytes;
import io.quorate.api.ReadMode;
import io.quorate.kv.client.KvClient;
import io.quorate.kv.client.KvClientConfig;
import io.quorate.kv.client.KvClientException;
import io.quorate.kv.protocol.KvConnection;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.protocol.KvSecurity;
import io.quorate.kv.protocol.KvToken;
import io.quorate.kv.v1.DryRun;
import io.quorate.kv.v1.WriteRequest;
import io.quorate.server.peer.PeerConnections;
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

/** Calls that only the leader can answer, at nodes that do not lead. */
@Tag("slow")
class RoutingTest {

    private static final Bytes KEY = Bytes.utf8("k");

    @TempDir
    private Path directory;

    private static KvClient at(TestNodes nodes, int node, String protocol, Optional<KvToken> token) {
        KvClientConfig config =
                new KvClientConfig(List.of(nodes.address(node, protocol)), Duration.ofSeconds(30), false, protocol);
        return KvClient.create(token.map(config::showing).orElse(config));
    }

    @ParameterizedTest
    @ValueSource(strings = {"grpc", "thrift"})
    void anyNodeTakesAnyCall(String protocol) throws IOException {
        try (TestNodes nodes = TestNodes.ledByFirst(directory, 3)) {
            int leader = nodes.awaitLeader();
            for (int node = 1; node <= 3; node++) {
                try (KvClient client = at(nodes, node, protocol, Optional.empty())) {
                    Bytes value = Bytes.utf8("by " + node);
                    assertThat(client.now().put("default", KEY, value)).isPositive();
                    assertThat(client.now().get("default", KEY, ReadMode.LINEARIZABLE))
                            .contains(value);
                    assertThat(client.clusterHealth().join().getLeader()).isEqualTo(leader);
                }
            }
        }
    }

    /** Nodes ask each other over gRPC. */
    @Test
    void forwardedCallIsNotForwardedAgain() throws IOException {
        try (TestNodes nodes = TestNodes.ledByFirst(directory, 3, "server.routing=forward")) {
            KvClientConfig follower =
                    new KvClientConfig(List.of(nodes.address(nodes.follower(), "grpc")), Duration.ofSeconds(30), false);
            KvSecurity asANode = new KvSecurity(Optional.empty(), Optional.empty(), false, true);
            try (KvClient client = KvClient.create(follower.as(asANode))) {
                assertRefusedAsNotLeading(client);
            }
        }
    }

    @Test
    void clientPortOfTheLeaderServesTheWritesAndDryRunsOfANode() throws IOException {
        KvToken token = KvToken.of(TokenText.make("n"));
        Path users = Files.writeString(
                directory.resolve("users"), UsersText.line(token.secret(), Role.NODE, Optional.empty()) + "\n");
        Path tokenFile = Files.writeString(directory.resolve("node.token"), token.secret());
        try (TestNodes nodes =
                TestNodes.ledByFirst(directory, 3, "server.users=" + users, "server.node_token_file=" + tokenFile)) {
            KvConnection leader =
                    PeerConnections.open(nodes.node(2).config().clients().asClient(), nodes.address(1, "grpc"));
            try {
                WriteRequest.Builder put = WriteRequest.newBuilder();
                put.getPutBuilder().setColumnFamily("default").setKey(ByteString.copyFromUtf8("k"));
                WriteRequest dryRun = WriteRequest.newBuilder()
                        .setDryRun(DryRun.getDefaultInstance())
                        .build();
                long timeout = TestNodes.PATIENCE.toNanos();

                assertThat(leader.call(KvMethod.WRITE, put.build(), timeout)
                                .join()
                                .getVersion())
                        .isPositive();
                assertThat(leader.call(KvMethod.WRITE, dryRun, timeout).join().getVersion())
                        .isZero();
            } finally {
                leader.close();
            }
        }
    }

    private static void assertRefusedAsNotLeading(KvClient client) {
        assertThatThrownBy(() -> client.now().put("default", KEY, KEY))
                .isInstanceOfSatisfying(
                        KvClientException.class, e -> assertThat(e.code()).isEqualTo("NOT_LEADER"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"grpc", "thrift"})
    void nodesThatDoNotForwardNameTheLeader(String protocol) throws IOException {
        try (TestNodes nodes = TestNodes.ledByFirst(directory, 3, "server.routing=redirect")) {
            int follower = nodes.awaitLeader() % 3 + 1;
            try (KvClient client = at(nodes, follower, protocol, Optional.empty())) {
                assertRefusedAsNotLeading(client);
            }
        }
    }

    @Test
    void followerForwardsWithoutAccessToTheLeadersClientPort() throws IOException {
        KvToken writer = KvToken.of(TokenText.make("w"));
        Files.writeString(
                directory.resolve("users"), UsersText.line(writer.secret(), Role.WRITE, Optional.empty()) + "\n");
        Files.writeString(directory.resolve("node.token"), TokenText.make("n"));
        try (TestNodes nodes = TestNodes.ledByFirst(
                directory,
                3,
                "server.users=" + directory.resolve("users"),
                "server.node_token_file=" + directory.resolve("node.token"))) {
            int follower = nodes.awaitLeader() % 3 + 1;
            try (KvClient alone = at(nodes, follower, "grpc", Optional.of(writer))) {
                assertThat(alone.now().put("default", KEY, KEY)).isPositive();
            }
        }
    }

    @Test
    void nodeThatHasNotReadTheUsersYetCountsTheMissingVotersToo() throws IOException {
        try (TestNodes nodes = TestNodes.replicated(directory, 3, "consensus.engine=raft", "consensus.storage=wal")) {
            for (int node = 1; node <= 3; node++) {
                nodes.stop(node);
            }
            nodes.start(1);
            try (KvClient client = at(nodes, 1, "grpc", Optional.empty())) {
                TestNodes.await(
                        () -> client.status(false).join().getExplanation().contains("1 of 3 voters is up"));
                assertThatThrownBy(() -> client.now().put("default", KEY, KEY))
                        .hasMessageContaining("1 of 3 voters is up, 2 are needed");
            }
        }
    }

    @Test
    void votersThatAreMissingAreCounted() throws IOException {
        try (TestNodes nodes = TestNodes.replicated(directory, 3, "consensus.engine=raft")) {
            int last = nodes.stopAllButAFollower();
            try (KvClient client = at(nodes, last, "grpc", Optional.empty())) {
                assertThatThrownBy(() -> client.now().put("default", KEY, KEY))
                        .hasMessageContaining("1 of 3 voters is up, 2 are needed");
                assertThat(client.status(false).join().getExplanation())
                        .contains("1 of 3 voters is up, 2 are needed: start the others");
            }
        }
    }

    @Test
    void aCallerHasNoMoreRightsByWayOfAnotherNode() throws IOException {
        KvToken reader = KvToken.of(TokenText.make("r"));
        KvToken writer = KvToken.of(TokenText.make("w"));
        KvToken node = KvToken.of(TokenText.make("n"));
        Files.writeString(directory.resolve("node.token"), node.secret());
        Files.write(
                directory.resolve("users"),
                List.of(
                        UsersText.line(reader.secret(), Role.READ, Optional.empty()),
                        UsersText.line(writer.secret(), Role.WRITE, Optional.empty()),
                        UsersText.line(node.secret(), Role.NODE, Optional.empty())));
        try (TestNodes nodes = TestNodes.ledByFirst(
                directory,
                3,
                "server.users=" + directory.resolve("users"),
                "server.node_token_file=" + directory.resolve("node.token"))) {
            int follower = nodes.awaitLeader() % 3 + 1;
            try (KvClient writes = at(nodes, follower, "grpc", Optional.of(writer));
                    KvClient reads = at(nodes, follower, "grpc", Optional.of(reader))) {
                assertThat(writes.put("default", KEY, KEY).join()).isPositive();
                assertThatThrownBy(() -> reads.put("default", KEY, KEY).join())
                        .cause()
                        .isInstanceOfSatisfying(
                                KvClientException.class,
                                e -> assertThat(e.code()).isEqualTo("PERMISSION_DENIED"));
            }
        }
    }
}
