package io.quorate.it;

import static io.quorate.it.Polling.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.admin.v1.CreateNamespaceRequest;
import io.quorate.admin.v1.ListNamespacesRequest;
import io.quorate.admin.v1.Namespace;
import io.quorate.admin.v1.PlanMovesRequest;
import io.quorate.api.HostPort;
import io.quorate.cli.local.LocalClusterConfig;
import io.quorate.kv.client.KvAdmin;
import io.quorate.kv.client.KvClientConfig;
import io.quorate.kv.protocol.KvTls;
import io.quorate.server.node.Node;
import io.quorate.testkit.net.CertificateAuthority;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;

/** An unchanged client library uses a namespace over TLS, at nodes with and without its replica. */
@Tag("slow")
class RespNamespacesTest {

    private static final int TIMEOUT_MILLIS = 60_000;

    @TempDir
    private Path directory;

    private final CertificateAuthority authority = new CertificateAuthority("test");
    private final List<Node> nodes = new ArrayList<>();

    @AfterEach
    void stop() {
        nodes.forEach(Node::kill);
    }

    private KvTls start() throws IOException {
        Path trust = authority.writeTo(directory.resolve("ca.crt"));
        CertificateAuthority.Issued own = authority.issueForHost(directory, "node", "localhost");
        LocalClusterConfig cluster = new LocalClusterConfig("test", "raft", "inmemory", "memory", "memory", 3);
        cluster.nodeConfigs(LocalClusterConfig.read(
                        directory.resolve("quorate.toml"),
                        cluster.toml(directory),
                        List.of(
                                "server.tls_certificate=" + own.certificate(),
                                "server.tls_key=" + own.key(),
                                "server.tls_trust=" + trust,
                                "server.tls_clients=optional",
                                "server.admin=local")))
                .values()
                .forEach(config -> nodes.add(Node.start(config)));
        return KvTls.trusting(trust);
    }

    private Jedis connect(int node, KvTls tls) {
        int port = HostPort.parse(nodes.get(node - 1).clientAddress("resp").orElseThrow())
                .port();
        try {
            Socket socket = tls.sslContext().getSocketFactory().createSocket("localhost", port);
            socket.setSoTimeout(TIMEOUT_MILLIS);
            return new Jedis(() -> socket);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private boolean isServedBy(int node, KvTls tls, int replica) {
        try (Jedis jedis = connect(node, tls)) {
            jedis.auth("shop.default", "any");
            jedis.del("absent");
            return jedis.info("consensus").contains("node:" + replica);
        } catch (JedisException notYet) {
            return false;
        }
    }

    private static Namespace entry(KvAdmin admin) {
        return admin.namespaces()
                .list(ListNamespacesRequest.getDefaultInstance())
                .getNamespaces(0)
                .getEntry();
    }

    @Test
    void loginBeforeTheFirstNamespaceDoesNotLandInDefault() throws IOException {
        KvTls tls = start();
        await(() -> takesWrites(tls));

        for (Consumer<Jedis> login : List.<Consumer<Jedis>>of(
                jedis -> jedis.auth("shop.alice", "secret"), jedis -> jedis.auth("shop.secret"))) {
            try (Jedis early = connect(1, tls)) {
                assertThatThrownBy(() -> login.accept(early)).hasMessageContaining("WRONGPASS");
                assertThatThrownBy(() -> early.set("order", "paid")).hasMessageContaining("NOAUTH");
            }
        }
    }

    private boolean takesWrites(KvTls tls) {
        try (Jedis jedis = connect(1, tls)) {
            return jedis.del("absent") == 0;
        } catch (JedisException notYet) {
            return false;
        }
    }

    @Test
    void loginsAndCertificatesReachANamespaceBeforeAndAfterItsMove() throws IOException {
        KvTls anonymous = start();
        CertificateAuthority.Issued issued = authority.issue(directory, "shop.alice");
        KvTls alice = new KvTls(Optional.of(issued.certificate()), Optional.of(issued.key()), anonymous.trust());
        List<String> endpoints = nodes.stream()
                .map(node -> "localhost:" + HostPort.parse(node.clientAddress()).port())
                .toList();
        try (KvAdmin admin = KvAdmin.create(KvClientConfig.of(endpoints).secured(anonymous))) {
            int holder = admin.namespaces()
                    .create(CreateNamespaceRequest.newBuilder()
                            .setNamespace(Namespace.newBuilder().setName("shop").setId(1))
                            .setReplicas(1)
                            .build())
                    .getNodes(0);
            int other = holder % 3 + 1;
            await(() -> entry(admin).getPhase() == Namespace.Phase.SETTLED);
            await(() -> isServedBy(other, anonymous, holder) && isServedBy(holder, anonymous, holder));

            try (Jedis byLogin = connect(other, anonymous);
                    Jedis worker = connect(other, alice)) {
                byLogin.auth("shop.default", "any");
                byLogin.set("owner", "shop");
                assertThat(worker.get("owner")).isEqualTo("shop");
                assertThatThrownBy(() -> byLogin.auth("none.default", "any")).hasMessageStartingWith("WRONGPASS");
                assertThatThrownBy(() -> byLogin.get("owner")).hasMessageStartingWith("NOAUTH");
                byLogin.auth("default", "any");
                assertThat(byLogin.get("owner")).isNull();

                admin.namespaces()
                        .startMoves(admin.namespaces()
                                .planMoves(PlanMovesRequest.newBuilder()
                                        .addDrain(holder)
                                        .build()));
                assertThatThrownBy(() -> worker.blpop(0, "jobs")).isInstanceOf(JedisException.class);
            }
            int successor = entry(admin).getNodes(0);
            await(() -> isServedBy(holder, anonymous, successor));
            try (Jedis producer = connect(holder, alice)) {
                producer.rpush("jobs", producer.get("owner"));
                assertThat(producer.blpop(0, "jobs")).containsExactly("jobs", "shop");
            }
        }
    }
}
