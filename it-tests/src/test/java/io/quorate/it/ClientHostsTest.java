package io.quorate.it;

import static io.quorate.testkit.transport.TransportRig.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.api.HostPort;
import io.quorate.api.ReadMode;
import io.quorate.kv.client.KvClient;
import io.quorate.kv.client.KvClientConfig;
import io.quorate.kv.grpc.GrpcKvProtocol;
import io.quorate.kv.protocol.FrontEndContext;
import io.quorate.kv.protocol.KvConnection;
import io.quorate.kv.protocol.KvFrontEnd;
import io.quorate.kv.protocol.KvProtocol;
import io.quorate.kv.protocol.KvSecurity;
import io.quorate.kv.thrift.ThriftKvProtocol;
import io.quorate.support.net.HostLookups;
import io.quorate.testkit.client.FakeNode;
import io.quorate.testkit.net.BlackHole;
import io.quorate.testkit.net.FakeNameService;
import io.quorate.testkit.net.TcpProxy;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The Java client, over each protocol, when names and addresses fail. */
@Tag("slow")
@Timeout(120)
class ClientHostsTest {

    private static final String PROPERTY = "quorate.protocol.hosts";
    private static final Duration LONG = Duration.ofSeconds(30);

    private static KvProtocol tested;

    private final FakeNameService names = new FakeNameService();
    private FakeNode node;
    private int port;

    enum Over {
        GRPC,
        THRIFT
    }

    /** Lets a client find the protocol of the running test by a name. */
    public static final class Tested implements KvProtocol {
        private final KvProtocol protocol = tested;

        @Override
        public String name() {
            return "hosts";
        }

        @Override
        public String description() {
            return protocol.description();
        }

        @Override
        public int defaultPort() {
            return protocol.defaultPort();
        }

        @Override
        public KvConnection connect(String endpoint, KvSecurity security) {
            return protocol.connect(endpoint, security);
        }

        @Override
        public Optional<HostLookups> lookups() {
            return protocol.lookups();
        }

        @Override
        public KvFrontEnd serve(FrontEndContext context) {
            return protocol.serve(context);
        }
    }

    private void start(Over over) {
        HostLookups lookups = new HostLookups(names::lookUp);
        tested = over == Over.GRPC ? new GrpcKvProtocol(lookups) : new ThriftKvProtocol(lookups);
        System.setProperty(PROPERTY, Tested.class.getName());
        node = new FakeNode(tested);
        port = HostPort.parse(node.address()).port();
        names.publish("db.test", "127.0.0.1");
    }

    @AfterEach
    void stop() {
        System.clearProperty(PROPERTY);
        names.close();
        node.close();
    }

    private KvClient client(Duration timeout, boolean followsLeader, String... hosts) {
        return KvClient.create(new KvClientConfig(
                Stream.of(hosts).map(host -> host + ":" + port).toList(), timeout, followsLeader, "hosts"));
    }

    private static CompletableFuture<?> put(KvClient client) {
        return client.put("default", Bytes.utf8("key"), Bytes.utf8("value"));
    }

    /** A client that follows no leader makes only one attempt. */
    @ParameterizedTest
    @EnumSource
    void anAddressThatDropsPacketsFailsNoAttempt(Over over) {
        start(over);
        names.publish("db.test", "127.0.0.2", "127.0.0.1");
        BlackHole hole = BlackHole.at("127.0.0.2:" + port);
        try (hole;
                KvClient client = client(LONG, false, "db.test")) {
            put(client).join();
        }
        assertThat(node.writes()).hasSize(1);
    }

    @ParameterizedTest
    @EnumSource
    void aCallOutlastsALookupThatIsSlowerThanAConnectionMayBe(Over over) {
        start(over);
        names.delay(Duration.ofSeconds(4));
        try (KvClient client = client(LONG, false, "db.test")) {
            put(client).join();
        }
        assertThat(node.writes()).hasSize(1);
        assertThat(names.waitingMax()).isEqualTo(1);
    }

    @ParameterizedTest
    @EnumSource
    void aSilentNameServerIsAskedForAllEndpointsAtOnceAndNamed(Over over) {
        start(over);
        names.silence();
        try (KvClient client = client(Duration.ofSeconds(4), true, "db.test", "b.test", "c.test")) {
            await("all lookups", () -> names.lookups() == 3);
            assertThatThrownBy(put(client)::join).hasMessageContaining("name server");
        }
        assertThat(names.lookups()).isEqualTo(3);
    }

    @ParameterizedTest
    @EnumSource
    void aNewClientUsesTheLastGoodAddressAndFollowsALateAnswer(Over over) {
        start(over);
        try (TcpProxy before = TcpProxy.between("127.0.0.2:" + port, node.address())) {
            names.publish("db.test", "127.0.0.2");
            try (KvClient client = client(LONG, true, "db.test")) {
                put(client).join();
            }
            names.silence();
            try (KvClient client = client(LONG, true, "db.test")) {
                put(client).join();
                before.refuse();
                before.reset();
                // A write could reach a connection that is being reset, and is then not retried.
                CompletableFuture<?> waiting = client.get("default", Bytes.utf8("key"), ReadMode.LINEARIZABLE);
                names.publish("db.test", "127.0.0.1");
                names.heal();
                waiting.join();
                put(client).join();
            }
        }
        assertThat(node.writes()).hasSize(3);
    }
}
