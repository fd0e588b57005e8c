package io.quorate.server.users;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.admin.v1.StoredUser;
import io.quorate.api.Bytes;
import io.quorate.kv.protocol.KvCaller;
import io.quorate.kv.protocol.KvToken;
import io.quorate.kv.protocol.access.AccessControl;
import io.quorate.kv.protocol.access.Passwords;
import io.quorate.kv.protocol.access.Requester;
import io.quorate.kv.protocol.access.UserEditor;
import io.quorate.server.config.AuditConfig;
import io.quorate.server.node.TestNamespaces;
import io.quorate.server.node.TestNodes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(240)
@Tag("slow")
class NamespaceUsersTest {

    private static final KvCaller CALLER = KvCaller.ofPeer(null, null);
    private static final Requester WHO = new Requester("tester", "", "resp", "");

    @TempDir
    Path directory;

    private static CompletableFuture<?> add(AccessControl access, String name, String password) {
        return access.changeUsers(WHO, editor -> {
                    StoredUser.Builder user = UserEditor.newUser(name).setRole("write");
                    user.getSecretsBuilder().addPasswords(Passwords.stored(user.getSecrets(), Bytes.utf8(password)));
                    editor.put(user.build());
                })
                .toCompletableFuture();
    }

    private static void requireLogin(UserEditor editor) {
        editor.put(
                UserEditor.newUser("ops").setRole("admin").setAnyPassword(true).build());
        editor.setLoginRequired(true);
    }

    private static String logIn(AccessControl access, String user, String password) {
        KvToken token = access.logIn(WHO, CALLER, user, Bytes.utf8(password))
                .toCompletableFuture()
                .join();
        assertThat(token.secret()).startsWith("shop.");
        return access.identify(CALLER.withToken(Optional.of(token))).user();
    }

    @Test
    void usersOfANamespaceNeedOnlyItsOwnQuorum() throws IOException {
        try (TestNodes nodes = TestNodes.replicated(directory, 3)) {
            TestNamespaces namespaces = new TestNamespaces(nodes);
            nodes.leader();
            namespaces.create("shop", "raft", 1);
            namespaces.create("stuck", "raft", 1, 2, 3);
            nodes.stop(2);
            nodes.stop(3);

            AccessControl stuck = namespaces.replica(1, "stuck").gate().access();
            CompletableFuture<?> last = Stream.generate(() -> add(stuck, "bob", "b"))
                    .limit(100)
                    .reduce((earlier, later) -> later)
                    .orElseThrow();
            AccessControl shop = namespaces.replica(1, "shop").gate().access();
            add(shop, "alice", "a").join();
            add(shop, "default", "d").join();
            assertThat(last).isNotDone();

            assertThat(logIn(shop, "shop.alice", "a")).isEqualTo("alice");
            assertThat(logIn(shop, "alice", "a")).isEqualTo("alice");
            assertThat(logIn(shop, "default", "shop.d")).isEqualTo("default");
            assertThatThrownBy(() -> logIn(shop, "shop.alice", "d")).hasMessageContaining("wrong");
            assertThat(shop.isCurrent()).isTrue();
            assertThat(shop.audit().refusals()).hasSize(1);
            assertThat(namespaces.replica(1, "default").gate().access().audit().refusals())
                    .isEmpty();

            Path audit = AuditConfig.of(nodes.node(1).config()).file();
            nodes.stop(1);
            assertThat(last).isCompletedExceptionally();
            assertThat(Files.readAllLines(audit))
                    .anyMatch(line -> line.contains("add user") && line.matches(".*\"namespace\": ?\"shop\".*"));
        }
    }

    @Test
    void crashDoesNotOpenTheNamespacesOfAClosedCluster() throws IOException {
        try (TestNodes nodes = TestNodes.replicated(directory, 3, "consensus.engine=raft", "consensus.storage=wal")) {
            TestNamespaces namespaces = new TestNamespaces(nodes);
            namespaces.create("shop", "raft", 1);
            namespaces
                    .replica(1, "default")
                    .gate()
                    .access()
                    .changeUsers(WHO, NamespaceUsersTest::requireLogin)
                    .toCompletableFuture()
                    .join();
            Path saved = nodes.node(1).config().dataDirectory().resolve(SavedUsersRevision.FILE);
            TestNodes.await(() -> Files.exists(saved));
            for (int node = 3; node >= 1; node--) {
                nodes.node(node).kill();
                nodes.stop(node);
            }
            nodes.start(1, "cluster.serve_alone=true");
            AccessControl shop = namespaces.replica(1, "shop").gate().access();
            assertThat(shop.identify(CALLER).isKnown()).isFalse();
        }
    }

    @Test
    void nodeWithoutAReplicaKnowsThatALoginIsRequired() throws IOException {
        try (TestNodes nodes = TestNodes.replicated(directory, 3)) {
            TestNamespaces namespaces = new TestNamespaces(nodes);
            nodes.leader();
            namespaces.create("shop", "raft", 1);
            AccessControl shop = namespaces.replica(1, "shop").gate().access();
            AccessControl open = namespaces.replica(2, "default").gate().access();

            shop.changeUsers(WHO, editor -> editor.setLoginRequired(true));
            TestNodes.await(() -> open.mayBeOfAnotherNamespace("alice"));
            assertThatThrownBy(() -> logIn(open, "alice", "a")).hasMessageContaining("wrong");
            assertThat(open.changeUsers(WHO, NamespaceUsersTest::requireLogin))
                    .failsWithin(Duration.ofMinutes(1))
                    .withThrowableThat()
                    .withMessageContaining("a namespace requires a login");

            namespaces.edit(2, "shop", entry -> entry.clearLoginRequired());
            TestNodes.await(() -> open.mayBeOfAnotherNamespace("alice"));
            shop.changeUsers(WHO, editor -> editor.setLoginRequired(false));
            TestNodes.await(() -> !open.mayBeOfAnotherNamespace("alice"));
        }
    }
}
