package io.quorate.it;

import static io.quorate.it.EtcdClient.bytes;
import static io.quorate.it.Polling.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.StatusRuntimeException;
import io.quorate.admin.access.TokenText;
import io.quorate.admin.access.UsersText;
import io.quorate.admin.wire.Role;
import io.quorate.it.EtcdClient.Replies;
import io.quorate.kv.etcd.v3.AuthStatusRequest;
import io.quorate.kv.etcd.v3.AuthStatusResponse;
import io.quorate.kv.etcd.v3.AuthenticateRequest;
import io.quorate.kv.etcd.v3.AuthenticateResponse;
import io.quorate.kv.etcd.v3.PutRequest;
import io.quorate.kv.etcd.v3.RangeRequest;
import io.quorate.kv.etcd.v3.RequestOp;
import io.quorate.kv.etcd.v3.TxnRequest;
import io.quorate.kv.etcd.v3.TxnResponse;
import io.quorate.kv.etcd.v3.WatchResponse;
import io.quorate.kv.protocol.KvTls;
import io.quorate.kv.protocol.KvToken;
import io.quorate.testkit.net.CertificateAuthority;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The node's TLS, users and limits, over gRPC and JSON. */
@Tag("slow")
class EtcdSecurityTest {

    private static final String DENIED = "PERMISSION_DENIED: etcdserver: permission denied";

    @TempDir
    private Path directory;

    private final CertificateAuthority authority = new CertificateAuthority("test");
    private final KvToken writer = KvToken.of(TokenText.make("writer"));
    private Path trust;
    private Path users;

    private EtcdCluster start(String clientCertificates) throws IOException {
        trust = authority.writeTo(directory.resolve("ca.crt"));
        CertificateAuthority.Issued own = authority.issueForHost(directory, "node", "localhost");
        users = Files.write(
                directory.resolve("users"),
                List.of(UsersText.line(writer.secret(), Role.WRITE, Optional.empty()), "reader read uri app://reader"));
        Stream<String> sets = Stream.of(
                "server.tls_certificate=" + own.certificate(),
                "server.tls_key=" + own.key(),
                "server.tls_trust=" + trust,
                "server.tls_clients=" + clientCertificates,
                "server.users=" + users);
        return new EtcdCluster(directory, "raft", 1, sets.toArray(String[]::new));
    }

    private Optional<KvTls> withoutCertificate() {
        return Optional.of(KvTls.trusting(trust));
    }

    private static String authenticate(EtcdClient client, String password) {
        return client.call(
                        "Auth/Authenticate",
                        AuthenticateRequest.newBuilder().setName("writer").setPassword(password),
                        AuthenticateResponse.getDefaultInstance())
                .getToken();
    }

    @Test
    void tokenIsThePasswordAndItsRemovalEndsStreams() throws Exception {
        try (EtcdCluster cluster = start("optional")) {
            EtcdClient nobody = cluster.client(0, withoutCertificate());
            assertThatThrownBy(() -> nobody.from("a")).hasMessage("INVALID_ARGUMENT: etcdserver: user name is empty");
            assertThatThrownBy(() -> nobody.watch("a", 0).next())
                    .hasMessage("INVALID_ARGUMENT: etcdserver: user name is empty");
            assertThatThrownBy(() -> nobody.with("token", "wrong").from("a"))
                    .hasMessage("UNAUTHENTICATED: etcdserver: invalid auth token");
            assertThatThrownBy(() -> authenticate(nobody, "wrong"))
                    .hasMessage("INVALID_ARGUMENT: etcdserver: authentication failed, invalid user ID or password");
            assertThat(nobody.call(
                                    "Auth/AuthStatus",
                                    AuthStatusRequest.newBuilder(),
                                    AuthStatusResponse.getDefaultInstance())
                            .getEnabled())
                    .isTrue();

            EtcdClient known = nobody.with("token", authenticate(nobody, writer.secret()));
            Replies<WatchResponse> watch = known.watch("a", 0);
            watch.next();

            KvToken other = KvToken.of(TokenText.make("other"));
            Files.move(
                    Files.write(
                            directory.resolve("new"),
                            List.of(UsersText.line(other.secret(), Role.WRITE, Optional.empty()))),
                    users,
                    StandardCopyOption.REPLACE_EXISTING);
            EtcdClient successor = nobody.with("authorization", "Bearer " + other.secret());
            await(() -> mayPut(successor));
            assertThatThrownBy(watch::next).hasMessage("UNAUTHENTICATED: etcdserver: invalid auth token");
        }
    }

    private static boolean mayPut(EtcdClient client) {
        try {
            return client.put("a", "secret") > 0;
        } catch (StatusRuntimeException e) {
            return false;
        }
    }

    @Test
    void certificateNamesAUserWhoMayOnlyRead() throws IOException {
        try (EtcdCluster cluster = start("required")) {
            CertificateAuthority.Issued issued = authority.issue(directory, "reader", "app://reader");
            Optional<KvTls> files = Optional.of(
                    new KvTls(Optional.of(issued.certificate()), Optional.of(issued.key()), Optional.of(trust)));
            EtcdClient reader = cluster.client(0, files);
            TxnRequest.Builder txn = TxnRequest.newBuilder()
                    .addSuccess(RequestOp.newBuilder()
                            .setRequestRange(RangeRequest.newBuilder().setKey(bytes("a"))));
            assertThat(reader.call("KV/Txn", txn, TxnResponse.getDefaultInstance())
                            .getSucceeded())
                    .isTrue();
            txn.addFailure(
                    RequestOp.newBuilder().setRequestPut(PutRequest.newBuilder().setKey(bytes("a"))));
            assertThatThrownBy(() -> reader.call("KV/Txn", txn, TxnResponse.getDefaultInstance()))
                    .hasMessage(DENIED);

            try (JsonClient json = new JsonClient(cluster.address(0), files)) {
                for (String path : List.of("kv/range", "lease/leases", "maintenance/status")) {
                    assertThat(json.post("/v3/" + path, "{'key':'YQ=='}").status())
                            .as(path)
                            .isEqualTo(200);
                }
                for (String path :
                        "kv/put kv/deleterange kv/compaction lease/grant lease/revoke lease/keepalive lock/lock lock/unlock election/campaign election/proclaim election/resign"
                                .split(" ", -1)) {
                    assertThat(json.post("/v3/" + path, "{'key':'YQ=='}").status())
                            .as(path)
                            .isEqualTo(403);
                }
            }
            for (Optional<KvTls> refused : List.of(withoutCertificate(), Optional.<KvTls>empty())) {
                assertThatThrownBy(() -> cluster.client(0, refused)
                                .with("token", writer.secret())
                                .put("a", "1"))
                        .isInstanceOf(StatusRuntimeException.class);
            }
            assertThat(reader.from("a").getCount()).isZero();
        }
    }

    @Test
    void jsonClientFindsTheMembersBeforeItAuthenticates() throws IOException {
        try (EtcdCluster cluster = start("optional");
                JsonClient json = new JsonClient(cluster.address(0), withoutCertificate())) {
            assertThat(json.post("/v3/cluster/member/list", "{}").body())
                    .contains("https://" + cluster.address(0))
                    .doesNotContain("peerURLs");
            for (String path : List.of(
                    "kv/range", "maintenance/status", "maintenance/hash", "election/leader", "election/observe")) {
                assertThat(json.post("/v3/" + path, "{}").body()).as(path).contains("etcdserver: user name is empty");
            }
            String token = json.post("/v3/auth/authenticate", "{'name':'writer','password':'" + writer.secret() + "'}")
                    .json()
                    .get("token")
                    .getAsString();
            assertThat(json.post("/v3/kv/put", "{'key':'YQ=='}", "Authorization: " + token)
                            .status())
                    .isEqualTo(200);
        }
    }

    @Test
    void jsonClientThatAlsoOffersHttp2GetsHttp1() throws Exception {
        try (EtcdCluster cluster = start("optional")) {
            HttpResponse<String> response = HttpClient.newBuilder()
                    .version(HttpClient.Version.HTTP_2)
                    .sslContext(KvTls.trusting(trust).sslContext())
                    .build()
                    .send(
                            HttpRequest.newBuilder(URI.create("https://" + cluster.address(0) + "/readyz"))
                                    .build(),
                            HttpResponse.BodyHandlers.ofString());
            assertThat(response.version()).isEqualTo(HttpClient.Version.HTTP_1_1);
            assertThat(response.body()).isEqualTo("ok\n");
        }
    }

    @Test
    void nodeWithoutUsersSaysSoAndLimitsConnectionsOfBothProtocols() throws IOException {
        try (EtcdCluster cluster = new EtcdCluster(directory, "raft", 1, "server.connections_max=1")) {
            assertThatThrownBy(() -> authenticate(cluster.client(0), "any"))
                    .hasMessage("FAILED_PRECONDITION: etcdserver: authentication is not enabled");
            assertThatThrownBy(() -> cluster.client(0).from("a"))
                    .hasMessage("RESOURCE_EXHAUSTED: etcdserver: too many requests");
            try (JsonClient json = new JsonClient(cluster.address(0), Optional.empty())) {
                assertThat(json.post("/v3/kv/range", "{'key':'YQ=='}").status()).isEqualTo(429);
            }
        }
    }
}
