package io.quorate.admin.port;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.admin.access.TokenText;
import io.quorate.admin.access.UsersText;
import io.quorate.admin.v1.BackupPart;
import io.quorate.admin.v1.BackupRequest;
import io.quorate.admin.v1.MembersRequest;
import io.quorate.admin.wire.Role;
import io.quorate.api.Bytes;
import io.quorate.api.HostPort;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaBuilder;
import io.quorate.kv.v1.StatusReply;
import io.quorate.kv.v1.StatusRequest;
import io.quorate.process.UnusedPorts;
import io.quorate.support.OpenParts;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Who may make which call at the admin port of a running replica. */
@Timeout(120)
@Tag("slow")
class PortAccessTest {

    private static final List<String> READS = Stream.of("Status", "ClusterHealth", "Ping")
            .map(name -> PortClient.KV + name)
            .toList();

    /** All methods of the service but those of key-value servers, so that none is added without the guard. */
    private static final List<String> ADMINISTRATION =
            MembersRequest.getDescriptor().getFile().findServiceByName("AdminService").getMethods().stream()
                    .filter(method -> !Set.of(
                                    "GetUsers",
                                    "SetUsers",
                                    "Login",
                                    "ListNamespaces",
                                    "CreateNamespace",
                                    "UpdateNamespace",
                                    "DeleteNamespace",
                                    "PlanMoves",
                                    "StartMoves",
                                    "UploadBackup")
                            .contains(method.getName()))
                    .map(method -> PortClient.ADMIN + method.getName())
                    .toList();

    private static final List<String> DENIALS = List.of("UNAUTHENTICATED", "PERMISSION_DENIED", "ADMIN_CLOSED");

    private final OpenParts parts = new OpenParts();
    private final List<String> addresses = new ArrayList<>();

    @TempDir
    private Path folder;

    @BeforeEach
    void findPorts() throws IOException {
        UnusedPorts.find(2).forEach(port -> addresses.add("127.0.0.1:" + port));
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

    private Path users(String... lines) throws IOException {
        Path written = Files.write(folder.resolve("users.new"), List.of(lines));
        return Files.move(written, folder.resolve("users"), StandardCopyOption.ATOMIC_MOVE);
    }

    private static String line(String token, Role role) {
        return UsersText.line(token, role, Optional.empty());
    }

    private Replica start(Map<String, String> settings) {
        return parts.add(builder().admin(port(), settings).start());
    }

    private PortClient client() {
        return parts.add(new PortClient(port()));
    }

    private static List<String> codes(PortClient client, List<String> methods) {
        return methods.stream().map(method -> client.outcome(method).getCode()).toList();
    }

    private static void digest(PortClient client) {
        client.call(
                PortClient.KV + "Status",
                StatusRequest.newBuilder().setDigest(true).build(),
                StatusReply.getDefaultInstance());
    }

    @Test
    void eachRoleHasItsCallsAndNoOthers() throws IOException {
        String reader = TokenText.make("reader");
        String node = TokenText.make("node");
        String admin = TokenText.make("admin");
        String expired = TokenText.make("expired");
        Path users = users(
                line(reader, Role.READ),
                line(node, Role.NODE),
                line(admin, Role.ADMIN),
                UsersText.line(expired, Role.ADMIN, Optional.of(Instant.EPOCH)));
        start(Map.of("users", users.toString()));

        for (PortClient stranger :
                List.of(client(), client().showing(expired), client().showing(TokenText.make("admin")))) {
            assertThat(codes(stranger, READS)).containsOnly("UNAUTHENTICATED");
            assertThat(codes(stranger, ADMINISTRATION)).containsOnly("UNAUTHENTICATED");
        }
        for (String token : List.of(reader, node)) {
            assertThat(codes(client().showing(token), READS)).doesNotContainAnyElementsOf(DENIALS);
            assertThat(codes(client().showing(token), ADMINISTRATION)).containsOnly("PERMISSION_DENIED");
            assertThatThrownBy(() -> digest(client().showing(token))).hasMessageContaining("needs the role admin");
        }
        List<String> quick = ADMINISTRATION.stream()
                .filter(name -> !name.endsWith("Leadership"))
                .toList();
        assertThat(codes(client().showing(admin), quick))
                .doesNotContainAnyElementsOf(DENIALS)
                .doesNotContain("INTERNAL");
    }

    @Test
    void closedAdministrationLeavesTheStatus() {
        start(Map.of("admin", "closed"));
        assertThat(codes(client(), ADMINISTRATION)).containsOnly("ADMIN_CLOSED");
        assertThatThrownBy(() -> digest(client())).hasMessageContaining("administration is closed");
        assertThat(client().status().getMode()).isEqualTo("application");
    }

    @Test
    void silentConnectionsAreLimitedAndLockNobodyOut() throws IOException {
        start(Map.of());
        HostPort address = HostPort.parse(port());
        // This is the start of HTTP/2, so that no timeout of the handshake closes a connection.
        byte[] greeting =
                Bytes.utf8("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n\0\0\0\4\0\0\0\0\0").toByteArray();
        List<Socket> silent = new ArrayList<>();
        for (int i = 0; i < PortConnections.CONNECTIONS_MAX; i++) {
            Socket socket = parts.add(new Socket(address.host(), address.port()));
            socket.getOutputStream().write(greeting);
            assertThat(socket.getInputStream().read()).isNotNegative();
            silent.add(socket);
        }

        assertThat(client().status().getMode()).isEqualTo("application");

        Socket oldest = silent.get(0);
        oldest.setSoTimeout(30_000);
        assertThatCode(() -> oldest.getInputStream().readAllBytes())
                .as("the oldest connection ends")
                .doesNotThrowAnyException();
    }

    @Test
    void followsItsUsersFileAndKeepsThemIfItBreaks() throws Exception {
        String first = TokenText.make("first");
        String second = TokenText.make("second");
        Replica replica = start(Map.of("users", users(line(first, Role.READ)).toString()));
        PortClient client = client();
        String ping = PortClient.KV + "Ping";

        users(line(second, Role.READ));
        PortClient.await(() -> client.showing(second).outcome(ping).getCode().equals(PortClient.DONE));
        assertThat(client.showing(first).outcome(ping).getCode()).isEqualTo("UNAUTHENTICATED");

        users("not a user");
        PortClient.await(() ->
                replica.concerns().stream().anyMatch(concern -> concern.kind().equals("users-file")));
        assertThat(client.showing(second).status().getConcernsList().toString()).contains("keeps its previous users");
    }

    @Test
    void backupEndsWhenItsCallerLosesItsRole() throws Exception {
        String admin = TokenText.make("admin");
        Replica replica = start(Map.of("users", users(line(admin, Role.ADMIN)).toString()));
        // This is more than the network's buffers hold, so the sender must wait for the reader.
        replica.submit(Bytes.utf8(Integer.toString(24 << 20)))
                .toCompletableFuture()
                .join();
        Iterator<BackupPart> backup = client().showing(admin)
                .open(PortClient.ADMIN + "Backup", BackupRequest.getDefaultInstance(), BackupPart.getDefaultInstance());
        assertThat(backup.next().getHeader().getApplication()).isTrue();

        users(line(admin, Role.READ));
        PortClient other = client().showing(admin);
        PortClient.await(
                () -> other.outcome(PortClient.ADMIN + "Members").getCode().equals("PERMISSION_DENIED"));

        assertThatThrownBy(() -> backup.forEachRemaining(part -> {})).hasMessageContaining("needs the role admin");
    }

    @Test
    void wrongRequestsGetTheirReasons() {
        start(Map.of());
        String status = PortClient.KV + "Status";
        assertThat(client().outcome(PortClient.KV + "Get").getMessage()).contains("has no keys");
        assertThat(client().with("quorate-group", "7").outcome(status).getMessage())
                .contains("leave out --group");
        assertThat(client().with("quorate-group", "x").outcome(status).getCode())
                .isEqualTo("INVALID_OPERATION");
        assertThat(client().with("quorate-member", "9").outcome(status).getMessage())
                .contains("node 9 is not a member");
        assertThat(client().with("quorate-member", "1")
                        .outcome(PortClient.ADMIN + "Found")
                        .getCode())
                .isEqualTo("INVALID_OPERATION");
    }
}
