package io.quorate.server.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.quorate.admin.access.TokenText;
import io.quorate.admin.access.UsersText;
import io.quorate.admin.v1.Grant;
import io.quorate.admin.v1.Grant.Space;
import io.quorate.admin.v1.StoredUser;
import io.quorate.api.Bytes;
import io.quorate.api.ReadMode;
import io.quorate.kv.KvCommand;
import io.quorate.kv.KvOperation;
import io.quorate.kv.client.KvAdmin;
import io.quorate.kv.client.KvClient;
import io.quorate.kv.client.KvClientConfig;
import io.quorate.kv.client.KvClientException;
import io.quorate.kv.client.KvSession;
import io.quorate.kv.protocol.KvConnection;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.protocol.KvProtocol;
import io.quorate.kv.protocol.KvSecurity;
import io.quorate.kv.protocol.KvToken;
import io.quorate.kv.protocol.access.AccessControl;
import io.quorate.kv.protocol.access.AuditLog;
import io.quorate.kv.protocol.access.Grants;
import io.quorate.kv.protocol.access.Passwords;
import io.quorate.kv.protocol.access.UserEditor;
import io.quorate.kv.v1.Mutation;
import io.quorate.kv.v1.WriteReply;
import io.quorate.kv.v1.WriteRequest;
import io.quorate.server.JsonText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Clusters without a users file, whose users are in the replicated state. */
@Tag("slow")
class StoredUsersTest {

    private static final KvToken OPS = KvToken.of("ops.secret");
    private static final KvToken SHOP = KvToken.of("shop.secret");
    private static final Bytes OWN = Bytes.utf8("shop/a");
    private static final Bytes FOREIGN = Bytes.utf8("blog/a");

    @TempDir
    private Path directory;

    private TestNodes cluster(String engine) throws IOException {
        return TestNodes.ledByFirst(
                directory,
                3,
                "server.admin=local",
                "consensus.engine=" + engine,
                "consensus.storage=wal",
                "log.audit_file=" + directory.resolve("audit-{node}"));
    }

    private static KvClientConfig config(TestNodes nodes, int node, @Nullable KvToken token) {
        KvClientConfig config = new KvClientConfig(List.of(nodes.address(node)), TestNodes.PATIENCE, false);
        return token == null ? config : config.showing(token);
    }

    private static StoredUser.Builder user(String name, KvToken token) {
        StoredUser.Builder user = UserEditor.newUser(name);
        user.getSecretsBuilder().addTokensBuilder().setDigest(Passwords.digest(token));
        return user;
    }

    private static void change(TestNodes nodes, int node, @Nullable KvToken as, Consumer<UserEditor> edit) {
        try (KvAdmin admin = KvAdmin.create(config(nodes, node, as))) {
            admin.changeUsers(table -> {
                UserEditor editor = new UserEditor(table);
                edit.accept(editor);
                return editor.table();
            });
        }
    }

    private static void addUsers(TestNodes nodes) {
        TestNodes.await(() -> nodes.inTouch(1) == 2);
        change(nodes, 2, null, editor -> {
            editor.put(user("ops", OPS).setRole("admin").build());
            editor.put(user("shop", SHOP)
                    .addGrants(Grants.ofPrefix(Space.KEYS, Bytes.utf8("shop/"))
                            .setColumnFamily("default")
                            .setRead(true)
                            .setWrite(true))
                    .build());
        });
    }

    private static void assertRefused(String code, CompletableFuture<?> call) {
        assertThatThrownBy(call::join)
                .cause()
                .isInstanceOfSatisfying(
                        KvClientException.class, e -> assertThat(e.code()).isEqualTo(code));
    }

    private static CompletableFuture<WriteReply> write(
            TestNodes nodes, int node, @Nullable KvToken token, WriteRequest.Builder write) {
        KvConnection connection = KvProtocol.named("grpc")
                .connect(nodes.address(node), token == null ? KvSecurity.NONE : KvSecurity.NONE.showing(token));
        try {
            CompletableFuture<WriteReply> reply =
                    connection.call(KvMethod.WRITE, write.build(), TestNodes.PATIENCE.toNanos());
            reply.handle((done, failure) -> done).join();
            return reply;
        } finally {
            connection.close();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"raft", "paxos"})
    void rightsHoldAtEveryNodeOnceTheChangeReturns(String engine) throws IOException {
        try (TestNodes nodes = cluster(engine)) {
            addUsers(nodes);
            change(nodes, 1, null, editor -> editor.setLoginRequired(true));
            try (KvClient shop = KvClient.create(config(nodes, 3, SHOP));
                    KvClient ops = KvClient.create(config(nodes, 1, OPS));
                    KvClient nobody = KvClient.create(config(nodes, 3, null));
                    KvSession session = shop.session()) {
                assertRefused("UNAUTHENTICATED", nobody.get("default", OWN, ReadMode.LINEARIZABLE));
                assertThat(nobody.status(false).join().getFrontEndsList())
                        .isNotEmpty()
                        .noneMatch(port -> port.getOpen());
                session.put("default", OWN, OWN).join();
                assertThat(shop.get("default", OWN, ReadMode.LINEARIZABLE).join())
                        .contains(OWN);
                assertRefused("PERMISSION_DENIED", shop.put("default", FOREIGN, OWN));
                ops.execute(new KvCommand.Write(new KvOperation.CreateColumnFamily("private")), Optional.empty())
                        .join();
                assertThat(shop.columnFamilies(ReadMode.LINEARIZABLE).join()).containsExactly("default");

                change(nodes, 2, OPS, editor -> editor.removeUser("shop"));
                assertRefused("UNAUTHENTICATED", shop.get("default", OWN, ReadMode.LINEARIZABLE));
            }
        }
    }

    @Test
    void nodeThatMissedAChangeIsNotCurrentUntilItHasIt() throws IOException {
        try (TestNodes nodes = cluster("raft")) {
            addUsers(nodes);
            nodes.stop(3);
            change(nodes, 1, null, editor -> editor.setLoginRequired(true));
            nodes.stop(2);
            nodes.stop(1);
            nodes.start(3);
            AccessControl access = nodes.node(3).accessControl();
            assertThat(access.admitsAnonymous()).isTrue();
            assertThat(access.isCurrent()).isFalse();
            nodes.start(1);
            TestNodes.await(access::isCurrent);
            assertThat(access.admitsAnonymous()).isFalse();
        }
    }

    @Test
    void passwordGivesATokenForAllNodesUntilItChanges() throws IOException {
        try (TestNodes nodes = cluster("raft");
                KvAdmin nobody = KvAdmin.create(config(nodes, 2, null))) {
            addUsers(nodes);
            StoredUser.Builder blog = UserEditor.newUser("blog").setRole("read");
            blog.getSecretsBuilder().addPasswords(Passwords.stored(blog.getSecrets(), Bytes.utf8("pässword")));
            change(nodes, 1, null, editor -> {
                editor.put(blog.build());
                editor.setLoginRequired(true);
            });

            assertThatThrownBy(() -> nobody.logIn("pässword", Bytes.utf8("blog")))
                    .hasMessageContaining("is wrong");
            KvToken token = nobody.logIn("blog", Bytes.utf8("pässword"));
            try (KvClient client = KvClient.create(config(nodes, 3, token))) {
                assertThat(client.get("default", OWN, ReadMode.LINEARIZABLE).join())
                        .isEmpty();
                blog.getSecretsBuilder().clearPasswords();
                change(nodes, 1, OPS, editor -> editor.put(blog.build()));
                assertRefused("UNAUTHENTICATED", client.get("default", OWN, ReadMode.LINEARIZABLE));
            }
        }
        assertThat(audit(2))
                .extracting(line -> line.get("action"), line -> line.get("user"))
                .contains(
                        org.assertj.core.groups.Tuple.tuple("login", ""),
                        org.assertj.core.groups.Tuple.tuple("add user", "default"));
        assertThat(audit(2).toString() + audit(1)).doesNotContain("pässword", "secret\"");
    }

    @Test
    void auditNamesWhoDeletedMuchAndWhere() throws IOException {
        long version;
        try (TestNodes nodes = cluster("raft")) {
            addUsers(nodes);
            WriteRequest.Builder puts = WriteRequest.newBuilder();
            for (int i = 0; i <= AuditLog.LARGE_DELETION_KEYS; i++) {
                puts.getCommitBuilder()
                        .addMutationsBuilder()
                        .setColumnFamily("default")
                        .setKey(ByteString.copyFromUtf8(i == 0 ? "shop/few" : "shop/\"\n" + i));
            }
            write(nodes, 3, SHOP, puts).join();
            write(nodes, 3, SHOP, deletion("shop/few")).join();
            version = write(nodes, 3, SHOP, deletion("shop/\"\n")).join().getVersion();
            TestNodes.await(() -> Files.exists(directory.resolve("audit-3")));
        }
        assertThat(audit(3)).singleElement().satisfies(line -> {
            assertThat(line)
                    .containsEntry("kind", "deletion")
                    .containsEntry("user", "shop")
                    .containsEntry("position_exact", true)
                    .containsEntry("target", "prefix 'shop/\"\\x0a' in 'default'")
                    .containsKeys("time", "address");
            assertThat(((Number) line.get("position")).longValue()).isEqualTo(version);
        });
    }

    private static WriteRequest.Builder deletion(String prefix) {
        Grant range = Grants.ofPrefix(Space.KEYS, Bytes.utf8(prefix)).build();
        WriteRequest.Builder write = WriteRequest.newBuilder();
        write.getCommitBuilder()
                .addMutationsBuilder()
                .setKind(Mutation.Kind.DELETE_RANGE)
                .setColumnFamily("default")
                .setKey(range.getBegin())
                .setEnd(range.getEnd());
        return write;
    }

    @Test
    void usersFileAtOneNodeIsTheWayBackIn() throws IOException {
        try (TestNodes nodes = cluster("raft")) {
            addUsers(nodes);
            change(nodes, 1, null, editor -> {
                editor.put(user("ops", KvToken.of("ops.lost")).setRole("admin").build());
                editor.setLoginRequired(true);
            });
            KvToken rescue = KvToken.of(TokenText.make("rescue"));
            Path token = Files.writeString(directory.resolve("rescue.token"), rescue.secret());
            Path users = Files.writeString(
                    directory.resolve("users"),
                    UsersText.line(rescue.secret(), io.quorate.admin.wire.Role.ADMIN, Optional.empty()));
            nodes.stop(3);
            nodes.start(3, "server.users=" + users, "server.node_token_file=" + token);
            TestNodes.await(() -> nodes.leader() == 1);

            change(
                    nodes,
                    3,
                    rescue,
                    editor -> editor.put(user("ops", OPS).setRole("admin").build()));
            change(nodes, 1, OPS, editor -> editor.setLoginRequired(false));
            assertThatThrownBy(() -> change(
                            nodes,
                            3,
                            rescue,
                            editor -> editor.put(user("rescue", KvToken.of("x")).build())))
                    .hasMessageContaining("is in the file server.users");
        }
    }

    private List<Map<String, @Nullable Object>> audit(int node) throws IOException {
        return Files.readAllLines(directory.resolve("audit-" + node)).stream()
                .map(JsonText::object)
                .toList();
    }
}
