package io.quorate.server.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.quorate.admin.access.TokenText;
import io.quorate.admin.access.UsersText;
import io.quorate.admin.wire.Role;
import io.quorate.api.HostPort;
import io.quorate.kv.health.Concern;
import io.quorate.kv.protocol.KvConnection;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.protocol.KvProtocol;
import io.quorate.kv.protocol.KvSecurity;
import io.quorate.kv.protocol.KvTls;
import io.quorate.kv.protocol.KvToken;
import io.quorate.kv.v1.Put;
import io.quorate.kv.v1.WriteRequest;
import io.quorate.support.tls.PemFiles;
import io.quorate.testkit.net.CertificateAuthority;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Certificates, authorities and tokens that change while nodes run. */
@Tag("slow")
class CredentialsTest {
    private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(30);

    @TempDir
    Path directory;

    private final CertificateAuthority authority = new CertificateAuthority("first");
    private final KvToken alice = KvToken.of(TokenText.make("alice"));

    @BeforeEach
    void writeFiles() {
        authority.writeTo(file("ca.crt"));
        authority.issue(directory, "node");
    }

    private Path file(String name) {
        return directory.resolve(name);
    }

    private TestNodes start(int count, String... more) throws IOException {
        List<String> sets = new ArrayList<>(List.of(more));
        sets.addAll(List.of(
                "http.listen=localhost:0",
                "http.tls=true",
                "server.tls_clients=optional",
                "server.tls_certificate=" + file("node.crt"),
                "server.tls_key=" + file("node.key"),
                "server.tls_trust=" + file("ca.crt")));
        return TestNodes.ledByFirst(directory, count, sets.toArray(String[]::new));
    }

    private KvConnection connect(String address, String protocol, KvTls tls) {
        return KvProtocol.all()
                .named(protocol)
                .connect(address, KvSecurity.NONE.over(tls).showing(alice));
    }

    private List<Concern> concerns(Node node, KvTls tls) {
        KvConnection connection = connect(node.clientAddress(), "grpc", tls);
        try {
            return Concern.allOf(connection
                    .call(KvMethod.STATUS, KvMethod.STATUS.request(), TIMEOUT_NANOS)
                    .join());
        } finally {
            connection.close();
        }
    }

    private static boolean writes(KvConnection connection) {
        connection.reconnect();
        WriteRequest put = WriteRequest.newBuilder()
                .setPut(Put.newBuilder().setColumnFamily("default").setKey(ByteString.copyFromUtf8("k")))
                .build();
        return connection
                .call(KvMethod.WRITE, put, TIMEOUT_NANOS)
                .handle((reply, failure) -> failure == null)
                .join();
    }

    /** The certificates that the ports present to a client, which resumes sessions if it can. */
    private static List<Certificate> shown(Node node, SSLContext client) {
        List<Certificate> shown = new ArrayList<>();
        for (String address : List.of(
                node.clientAddress(),
                node.clientAddress("thrift").orElseThrow(),
                node.httpAddress().orElseThrow())) {
            HostPort at = HostPort.parse(address);
            try (SSLSocket socket = (SSLSocket) client.getSocketFactory().createSocket(at.host(), at.port())) {
                SSLParameters parameters = socket.getSSLParameters();
                parameters.setApplicationProtocols(new String[] {"h2", "http/1.1"});
                socket.setSSLParameters(parameters);
                shown.add(socket.getSession().getPeerCertificates()[0]);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return shown;
    }

    private KvTls fixedTrust() {
        KvTls tls = KvTls.trusting(file("ca.crt"));
        return tls.from(tls.load());
    }

    @Test
    void everyPortTakesARenewedCertificateAndKeepsItWhileTheFilesAreWrong() throws Exception {
        KvTls trust = fixedTrust();
        SSLContext client = trust.sslContext();
        try (TestNodes nodes = start(1)) {
            Node node = nodes.node(1);
            shown(node, client);
            authority.issue(directory, "node");
            Certificate renewed = PemFiles.certificates(file("node.crt")).get(0);
            TestNodes.await(() -> shown(node, client).stream().allMatch(renewed::equals));

            Files.writeString(
                    file("node.key"),
                    Files.readString(authority.issue(directory, "other").key()));
            awaitConcern(node, trust, "tls-files", "is not the key of");
            authority.validFor(Duration.ofMinutes(-1)).issue(directory, "node");
            awaitConcern(node, trust, "tls-files", "expired at");
            authority.validFor(Duration.ofDays(90)).issue(directory, "other");
            String whole = Files.readString(file("ca.crt"));
            Files.writeString(file("ca.crt"), whole + whole.substring(0, 100));
            awaitConcern(node, trust, "tls-files", "cut short");
            assertThat(shown(node, client)).containsOnly(renewed);

            authority.issue(directory, "node");
            Files.writeString(file("ca.crt"), whole);
            TestNodes.await(() -> concerns(node, trust).isEmpty());
        }
    }

    private void awaitConcern(Node node, KvTls trust, String kind, String text) {
        TestNodes.await(() -> concerns(node, trust).stream()
                .anyMatch(each -> each.kind().equals(kind) && each.problem().contains(text)));
    }

    @Test
    void forwardingAndClientsFollowANewAuthorityAndANewToken() throws Exception {
        KvToken first = KvToken.of(TokenText.make("nodes"));
        KvToken second = KvToken.of(TokenText.make("nodes"));
        writeUsers(first);
        Files.writeString(file("token"), first.secret());
        try (TestNodes nodes = start(3, "server.users=" + file("users"), "server.node_token_file=" + file("token"))) {
            int follower = nodes.follower();
            KvTls following = KvTls.trusting(file("ca.crt"));
            KvConnection before = connect(nodes.address(follower), "grpc", following);
            List<KvConnection> later = List.of(
                    connect(nodes.address(follower), "grpc", following),
                    connect(nodes.address(follower, "thrift"), "thrift", following));
            try {
                TestNodes.await(() -> writes(before));
                Files.writeString(file("token"), second.secret().substring(0, 20));
                awaitConcern(nodes.node(follower), following, "node-token", "no user in");
                TestNodes.await(() -> writes(before));

                CertificateAuthority next = new CertificateAuthority("second");
                next.issue(directory, "node");
                next.writeTo(file("ca.crt"));
                writeUsers(second);
                Files.writeString(file("token"), second.secret());
                later.forEach(connection -> TestNodes.await(() -> writes(connection)));
                TestNodes.await(
                        () -> page(nodes.node(follower), "/cluster").split("\"health\":\"running\"", -1).length == 4);
            } finally {
                before.close();
                later.forEach(KvConnection::close);
            }
        }
    }

    private void writeUsers(KvToken ofNodes) throws IOException {
        Files.write(
                file("users"),
                List.of(
                        UsersText.line(alice.secret(), Role.WRITE, Optional.empty()),
                        UsersText.line(ofNodes.secret(), Role.NODE, Optional.empty())));
    }

    private String page(Node node, String path) {
        HttpRequest request = HttpRequest.newBuilder(
                        URI.create("https://" + node.httpAddress().orElseThrow() + path))
                .header("Authorization", "Bearer " + alice.secret())
                .build();
        return HttpClient.newBuilder()
                .sslContext(fixedTrust().sslContext())
                .build()
                .sendAsync(request, HttpResponse.BodyHandlers.ofString())
                .join()
                .body();
    }

    @Test
    void certificatesThatExpireSoonAreReportedButNoAuthorityThatIsLongOutOfUse() throws Exception {
        authority.validFor(Duration.ofDays(29)).issue(directory, "node");
        Files.writeString(
                file("ca.crt"),
                Files.readString(file("ca.crt"))
                        + Files.readString(
                                new CertificateAuthority("clients", Duration.ofDays(2)).writeTo(file("clients.crt")))
                        + Files.readString(new CertificateAuthority("unused", Duration.ofMinutes(-1))
                                .writeTo(file("unused.crt"))));
        try (TestNodes nodes = start(1)) {
            List<Concern> concerns = concerns(nodes.node(1), fixedTrust());
            assertThat(concerns).map(Concern::kind).containsExactly("certificate-expiry", "certificate-expiry");
            assertThat(concerns.get(0).problem()).contains(file("node.crt") + " expires at");
            assertThat(concerns.get(1).problem()).contains("CN=clients");
            assertThat(page(nodes.node(1), "/metrics"))
                    .containsPattern("quorate_certificate_expiry_seconds.kind=\"node\",port=\"clients\". 250\\d{4}[.]");
        }
    }
}
