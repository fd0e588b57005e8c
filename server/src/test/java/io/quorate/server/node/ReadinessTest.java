package io.quorate.server.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.admin.access.TokenText;
import io.quorate.admin.access.UsersText;
import io.quorate.admin.wire.Role;
import io.quorate.api.EngineStatus;
import io.quorate.api.NodeId;
import io.quorate.kv.client.KvAdmin;
import io.quorate.kv.protocol.KvConnection;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.protocol.KvProtocol;
import io.quorate.kv.protocol.KvSecurity;
import io.quorate.kv.protocol.KvToken;
import io.quorate.kv.v1.WriteRequest;
import io.quorate.testkit.net.CertificateAuthority;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node is ready only while its writes would work. */
@Tag("slow")
class ReadinessTest {

    @TempDir
    Path directory;

    private final HttpClient http = HttpClient.newHttpClient();

    private TestNodes start(String... sets) throws IOException {
        return TestNodes.replicated(
                directory,
                3,
                Stream.concat(Stream.of("http.listen=localhost:0", "consensus.engine=raft"), Stream.of(sets))
                        .toArray(String[]::new));
    }

    private String get(Node node, String path) {
        URI uri = URI.create("http://" + node.httpAddress().orElseThrow() + path);
        return http.sendAsync(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString())
                .join()
                .body()
                .strip();
    }

    private void awaitReady(Node node) {
        TestNodes.await(() -> get(node, "/health/ready").equals("ready"));
    }

    @Test
    void certificateWithoutClientAuthStopsNoWriteButIsNamedAtTheStartAndAfterAReload() throws IOException {
        CertificateAuthority authority = new CertificateAuthority("ca").forServersOnly(true);
        CertificateAuthority.Issued own = authority.issue(directory, "node");
        try (TestNodes nodes = start(
                "server.tls_certificate=" + own.certificate(),
                "server.tls_key=" + own.key(),
                "server.tls_trust=" + authority.writeTo(directory.resolve("ca.crt")))) {
            Node follower = nodes.node(nodes.follower());
            Node leader = nodes.node(nodes.awaitLeader());
            awaitReady(follower);
            awaitReady(leader);
            assertThat(get(leader, "/status")).contains("lacks the extended key usage clientAuth");

            authority.forServersOnly(false).issue(directory, "node");
            TestNodes.await(() -> !get(follower, "/status").contains("clientAuth"));

            authority.forServersOnly(true).issue(directory, "node");
            TestNodes.await(() -> get(follower, "/status").contains("clientAuth"));
        }
    }

    private String[] usersWith(KvToken token, Role role) throws IOException {
        Path users =
                Files.writeString(directory.resolve("users"), UsersText.line(token.secret(), role, Optional.empty()));
        Path file = Files.writeString(directory.resolve("node.token"), token.secret());
        return new String[] {"server.users=" + users, "server.node_token_file=" + file};
    }

    @Test
    void followerNeedsNoAccessToTheLeadersClientPort() throws IOException {
        try (TestNodes nodes = start(usersWith(KvToken.of(TokenText.make("nodes")), Role.READ))) {
            awaitReady(nodes.node(nodes.follower()));
        }
    }

    @Test
    void writeReachesTheLeaderAndNotAStrangerAtItsClientAddress() throws IOException {
        try (TestNodes nodes = start("consensus.storage=wal", "server.admin=local")) {
            int moved = nodes.follower();
            String announced = nodes.address(moved);
            nodes.stop(moved);
            nodes.start(moved, "server.listen=localhost:0");
            TestNodes.await(() -> leads(nodes, moved));
            Node follower = nodes.node(nodes.follower());

            Path other = Files.createDirectory(directory.resolve("other"));
            try (TestNodes stranger = TestNodes.standalone(other, "memory", announced)) {
                KvConnection client = KvProtocol.all().named("grpc").connect(follower.clientAddress(), KvSecurity.NONE);
                WriteRequest.Builder write = WriteRequest.newBuilder();
                write.getCreateColumnFamilyBuilder().setName("new");

                TestNodes.await(() -> isWritten(client, write.build()));
                client.close();
                assertThat(stranger.node(1)
                                .engineStatus()
                                .map(EngineStatus::applied)
                                .orElse(0L))
                        .isZero();
            }
        }
    }

    /** Until the follower knows its new leader it may refuse, but never with an unknown outcome. */
    private static boolean isWritten(KvConnection client, WriteRequest write) {
        Throwable failure = client.call(KvMethod.WRITE, write, TimeUnit.MINUTES.toNanos(1))
                .handle((reply, why) -> why)
                .join();
        assertThat(failure != null && KvFailure.of(failure).detail().getOutcomeUnknown())
                .isFalse();
        return failure == null;
    }

    private static boolean leads(TestNodes nodes, int node) {
        int leader = nodes.leader();
        if (leader != 0 && leader != node) {
            try (KvAdmin admin = KvAdmin.create(TestNodes.patient(List.of(nodes.address(leader))))) {
                admin.transferLeadership(Optional.of(NodeId.of(node)));
            } catch (RuntimeException notYet) {
                return false;
            }
        }
        return leader == node;
    }
}
