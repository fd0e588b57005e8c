package io.quorate.admin.port;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.admin.access.AdminAccess;
import io.quorate.admin.access.TokenText;
import io.quorate.api.ConsensusException;
import io.quorate.api.HostPort;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaBuilder;
import io.quorate.api.ReplicaNode;
import io.quorate.api.Settings;
import io.quorate.process.UnusedPorts;
import io.quorate.runtime.replica.AdminPortProvider;
import io.quorate.support.OpenParts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A port opens only on request, with sound settings, and leaves nothing open if it cannot. */
@Timeout(120)
class PortOpeningTest {

    private final OpenParts parts = new OpenParts();
    private final List<String> addresses = new ArrayList<>();

    @TempDir
    private Path folder;

    @BeforeEach
    void findPorts() throws IOException {
        UnusedPorts.find(3).forEach(port -> addresses.add("127.0.0.1:" + port));
    }

    @AfterEach
    void closeAll() {
        parts.close();
    }

    private ReplicaBuilder builder() {
        return Replica.builder(NodeId.of(1), Member.voters(addresses.get(0)), folder.resolve("data"), new Ballast())
                .engine("raft")
                .transport("thrift", Map.of("reconnect_max", "200ms"));
    }

    private String port() {
        return addresses.get(1);
    }

    private static ServerSocket listen(String address) throws IOException {
        return new ServerSocket(HostPort.parse(address).port(), 1, InetAddress.getLoopbackAddress());
    }

    private void assertAllAddressesFree() throws IOException {
        for (String address : addresses) {
            listen(address).close();
        }
    }

    @Test
    void closesWithItsReplica() throws IOException {
        try (Replica replica = builder()
                        .admin(port(), Map.of("http_listen", addresses.get(2)))
                        .start();
                PortClient client = new PortClient(port())) {
            assertThat(client.status().getNode())
                    .isEqualTo(replica.engine().status().node().value());
            assertThat(client.status().getPage()).isEqualTo("http://" + addresses.get(2));
        }
        assertAllAddressesFree();
    }

    @Test
    void addressInUseFailsTheStartBeforeDataIsTouched() throws IOException {
        try (ServerSocket taken = listen(port())) {
            assertThatThrownBy(builder().admin(port())::start)
                    .isInstanceOf(ConsensusException.class)
                    .hasMessageContaining("the admin port cannot listen on 127.0.0.1:" + taken.getLocalPort());
        }
        assertThat(folder.resolve("data")).doesNotExist();
        assertAllAddressesFree();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2})
    void laterFailureClosesThePort(int inUse) throws IOException {
        Map<String, String> page = Map.of("http_listen", addresses.get(2));
        try (ServerSocket taken = listen(addresses.get(inUse))) {
            String number = Integer.toString(taken.getLocalPort());
            assertThatThrownBy(builder().admin(port(), page)::start).hasMessageContaining(number);
            assertThatThrownBy(
                            ReplicaNode.builder(NodeId.of(1), Member.voters(addresses.get(0)), folder.resolve("node"))
                                    .transport("thrift", Map.of("reconnect_max", "200ms"))
                                    .admin(port(), page)::start)
                    .hasMessageContaining(number);
        }
        assertAllAddressesFree();
        builder().admin(port()).start().close();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "user            | x       | has no setting 'user'",
                "admin           | open    | lets everybody who reaches the port",
                "users           | missing | the file of users missing cannot be used",
                "tls_certificate | x       | tls_certificate of the admin port needs tls_key",
                "tls_key         | x       | tls_key of the admin port needs tls_certificate",
                "tls_trust       | x       | tls_trust of the admin port needs tls_certificate",
                "tls_clients     | optional| tls_clients of the admin port needs tls_trust",
                "http_tls        | true    | http_tls of the admin port needs tls_certificate",
                "http_listen     | 8080    | http_listen must be host:port"
            })
    void badSettingIsNamed(String key, String value, String message) throws IOException {
        assertThatThrownBy(builder().admin(port(), Map.of(key, value))::start)
                .isInstanceOf(ConsensusException.class)
                .hasMessageContaining(message);
        assertThat(folder.resolve("data")).doesNotExist();
        assertAllAddressesFree();
    }

    /** Only checks settings, so that nothing listens beyond this machine even if a check is lost. */
    private AdminSettings settings(String address, Map<String, String> given) {
        Settings values = Settings.of(new GrpcAdminPortProvider(), given);
        return new AdminSettings(new AdminPortProvider.Plan(NodeId.of(1), address, values, "", "", folder, 1));
    }

    @Test
    void otherMachinesReachItOnlyWithTlsAndAuthenticationOrOnRequest() {
        String everywhere = "0.0.0.0:7200";
        assertThat(settings(everywhere, Map.of()).problems().toString()).contains("without encryption");
        assertThat(settings(port(), Map.of("http_listen", everywhere))
                        .problems()
                        .toString())
                .contains("without encryption");
        assertThat(settings(everywhere, Map.of("insecure", "true")).problems()).isEmpty();
        assertThat(problemsWithTls(everywhere)).contains("lets everybody");
        assertThat(problemsWithTls(everywhere, "tls_trust", "t", "tls_clients", "optional"))
                .contains("lets everybody");
        assertThat(problemsWithTls(everywhere, "tls_trust", "t")).isEqualTo("[]");
        assertThat(problemsWithTls(everywhere, "users", "u")).isEqualTo("[]");
    }

    @Test
    void otherMachinesReachThePageOnlyWithUsersOrOnRequest() {
        String page = "0.0.0.0:7201";
        assertThat(problemsWithTls(port(), "http_listen", page, "http_tls", "true", "tls_trust", "t"))
                .contains("shows the page to everybody");
        assertThat(problemsWithTls(port(), "http_listen", page, "http_tls", "true", "users", "u"))
                .isEqualTo("[]");
        assertThat(problemsWithTls(port(), "http_listen", page, "http_tls", "true", "insecure", "true"))
                .isEqualTo("[]");
    }

    private String problemsWithTls(String address, String... keysAndValues) {
        Map<String, String> given = new HashMap<>(Map.of("tls_certificate", "c", "tls_key", "k"));
        for (int i = 0; i < keysAndValues.length; i += 2) {
            given.put(keysAndValues[i], keysAndValues[i + 1]);
        }
        return settings(address, given).problems().toString();
    }

    @Test
    void administrationIsLocalUnlessThereAreUsers() {
        assertThat(settings(port(), Map.of("insecure", "true")).access()).isEqualTo(AdminAccess.LOCAL);
        assertThat(settings(port(), Map.of("users", "u")).access()).isEqualTo(AdminAccess.OPEN);
    }

    @Test
    void tokenInPlaceOfAFileIsNotRepeated() {
        String token = TokenText.make("alice");
        assertThatThrownBy(builder().admin(port(), Map.of("users", token))::start)
                .hasMessageContaining("not a token")
                .hasMessageNotContaining(token);
    }
}
