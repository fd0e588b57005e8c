package io.quorate.server.route;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.quorate.admin.v1.BackupRequest;
import io.quorate.admin.v1.ChangeEngineRequest;
import io.quorate.admin.v1.ChangeMembersRequest;
import io.quorate.admin.v1.GetUsersRequest;
import io.quorate.admin.v1.LoginRequest;
import io.quorate.admin.v1.MembersReply;
import io.quorate.admin.v1.MembersRequest;
import io.quorate.admin.v1.Namespace;
import io.quorate.admin.v1.StoredUser;
import io.quorate.admin.v1.TakeSnapshotRequest;
import io.quorate.admin.v1.TransferLeadershipRequest;
import io.quorate.api.Bytes;
import io.quorate.api.NodeId;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.protocol.BlockingSink;
import io.quorate.kv.protocol.KvConnection;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvFrontEnd;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.protocol.KvProtocol;
import io.quorate.kv.protocol.KvSecurity;
import io.quorate.kv.protocol.KvToken;
import io.quorate.kv.protocol.access.Passwords;
import io.quorate.kv.protocol.access.Requester;
import io.quorate.kv.protocol.access.UserEditor;
import io.quorate.kv.protocol.meter.RequestOutcome;
import io.quorate.kv.v1.GetRequest;
import io.quorate.kv.v1.RangeReply;
import io.quorate.kv.v1.RangeRequest;
import io.quorate.kv.v1.StatusRequest;
import io.quorate.kv.v1.TopRequest;
import io.quorate.kv.v1.WatchReply;
import io.quorate.kv.v1.WatchRequest;
import io.quorate.kv.v1.WriteRequest;
import io.quorate.process.UnusedPorts;
import io.quorate.server.catalog.LocalCatalog;
import io.quorate.server.meter.Meters;
import io.quorate.server.node.TestNamespaces;
import io.quorate.server.node.TestNodes;
import io.quorate.server.peer.PeerDirectory;
import io.quorate.server.status.OpenPorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class NamespaceRoutingTest {
    private static final long PATIENCE_NANOS = TestNodes.PATIENCE.toNanos();
    private static final GetRequest GET = GetRequest.newBuilder()
            .setColumnFamily("default")
            .setKey(ByteString.copyFromUtf8("k0"))
            .build();
    private static final Set<String> PASSING = Set.of(
            KvErrorCode.NOT_LEADER,
            KvErrorCode.NO_QUORUM,
            KvErrorCode.UNAVAILABLE,
            KvErrorCode.OUTCOME_UNKNOWN,
            KvErrorCode.TIMEOUT);

    private final List<KvConnection> connections = new ArrayList<>();

    @TempDir
    Path directory;

    @AfterEach
    void disconnect() {
        connections.forEach(KvConnection::close);
        connections.clear();
    }

    @Test
    void everyNodeServesANamespaceAtItsOwnPortWhileItMoves() throws Exception {
        try (TestNodes nodes = TestNodes.replicated(directory, 4, "server.admin=local")) {
            TestNamespaces namespaces = new TestNamespaces(nodes);
            namespaces.create("shop", "raft", 1, 2, 3);
            int port = consecutivePorts(4);
            try (ServerSocket taken = new ServerSocket(port + 3, 1, InetAddress.getLoopbackAddress())) {
                namespaces.edit(1, "shop", shop -> shop.putPorts("grpc", port));
                KvConnection shared = connect(nodes.address(4), KvSecurity.NONE);
                TestNodes.await(() -> call(shared, KvMethod.STATUS, StatusRequest.getDefaultInstance())
                        .toString()
                        .contains(":" + taken.getLocalPort()));
                TestNodes.await(() -> portAtFourth(namespaces) == PortState.FAILED);
                assertThat(addressOfFourth(namespaces)).isEmpty();
            }
            TestNodes.await(() -> addressOfFourth(namespaces).equals("localhost:" + (port + 3)));
            KvConnection local = connect("localhost:" + port, KvSecurity.NONE);
            KvConnection relayed = connect("localhost:" + (port + 3), KvSecurity.NONE);

            servesData(relayed, local);
            assertThat(call(connect(nodes.address(4), KvSecurity.NONE), KvMethod.GET, GET)
                            .getFound())
                    .isFalse();
            servesOperators(relayed, port);
            keepsWatchesThroughAChangeOfEngine(relayed);

            try (BlockingSink<WatchReply> watch = watch(local)) {
                namespaces.move("shop", 2, 3, 4);
                assertThatThrownBy(() -> drain(watch)).isInstanceOf(KvFailure.class);
            }
            assertThat(call(local, KvMethod.GET, GET).getFound()).isTrue();

            namespaces.edit(1, "shop", shop -> shop.clearPorts());
            TestNodes.await(() -> !succeeds(local, KvMethod.GET, GET) && !local.isConnected());
        }
    }

    @Test
    void namespacesServeWhileDefaultHasNoQuorumEvenAfterACrash() throws IOException {
        try (TestNodes nodes = TestNodes.replicated(directory, 4, "consensus.engine=raft", "consensus.storage=wal")) {
            TestNamespaces namespaces = new TestNamespaces(nodes);
            namespaces.create("shop", "raft", 1, 2, 3);
            namespaces.create("jobs", "paxos", 2);
            int port = consecutivePorts(8);
            namespaces.edit(1, "shop", shop -> shop.putPorts("grpc", port));
            namespaces.edit(1, "jobs", jobs -> jobs.putPorts("grpc", port + 4));
            List<KvConnection> atFirst = List.of(
                    connect("localhost:" + port, KvSecurity.NONE), connect("localhost:" + (port + 4), KvSecurity.NONE));
            atFirst.forEach(connection -> call(connection, KvMethod.WRITE, put("k0", 1)));

            IntStream.of(4, 3, 2, 1).forEach(node -> nodes.node(node).kill());
            IntStream.of(4, 3, 2, 1).forEach(nodes::stop);
            nodes.start(1);
            nodes.start(2);

            for (KvConnection connection : atFirst) {
                call(connection, KvMethod.WRITE, put("k1", 1));
                assertThat(call(connection, KvMethod.GET, GET).getFound()).isTrue();
            }
            assertThat(namespaces.replica(1, "default").health().state().isServing())
                    .isFalse();
        }
    }

    @Test
    void sharedPortsRouteByCredentialsAndGiveEachNamespaceAShareOfTheConnections() throws IOException {
        try (TestNodes nodes = TestNodes.replicated(directory, 3, "server.admin=local", "server.connections_max=20")) {
            TestNamespaces namespaces = new TestNamespaces(nodes);
            namespaces.create("shop", "raft", 1);
            namespaces.change(
                    1,
                    catalog -> catalog.addNamespacesBuilder()
                            .setName("young")
                            .setGroup(2)
                            .setFounder(9)
                            .addNodes(9));
            KvConnection operator = connect(nodes.address(2), KvSecurity.NONE.inNamespace("shop"));
            call(operator, KvMethod.WRITE, put("k0", 1));
            namespaces
                    .replica(1, "shop")
                    .gate()
                    .access()
                    .changeUsers(new Requester("", "", "", ""), users -> users.put(alice()))
                    .toCompletableFuture()
                    .join();

            LoginRequest login = LoginRequest.newBuilder()
                    .setUser("shop.alice")
                    .setPassword(ByteString.copyFromUtf8("secret"))
                    .build();
            KvSecurity alice = KvSecurity.NONE.showing(
                    KvToken.of(call(connect(nodes.address(2), KvSecurity.NONE), KvMethod.LOGIN, login)
                            .getToken()));
            TestNodes.await(
                    () -> refusal(nodes, KvSecurity.NONE.inNamespace("young")).contains("is not ready yet"));
            assertThat(refusal(nodes, KvSecurity.NONE.inNamespace("nosuch"))).contains("no such namespace");
            assertThat(Stream.of("shop", "young", "nosuch")
                            .map(name -> refusal(nodes, KvSecurity.NONE.showing(KvToken.of(name + ".wrong")))
                                    .replace(name, ""))
                            .distinct())
                    .hasSize(1);
            Meters ofDefault = namespaces.replica(2, "default").meters();
            assertThat(ofDefault
                            .times((kind, how) -> how == RequestOutcome.REJECTED)
                            .count())
                    .isZero();

            for (String protocol : List.of("grpc", "thrift")) {
                String address = nodes.address(2, protocol);
                assertThat(call(connect(protocol, address, alice), KvMethod.GET, GET)
                                .getFound())
                        .isTrue();
                assertThatThrownBy(() -> IntStream.range(0, 20)
                                .forEach(i -> call(connect(protocol, address, alice), KvMethod.GET, GET)))
                        .hasMessageContaining("server.connections_max");
                TestNodes.await(() -> connect(protocol, address, KvSecurity.NONE)
                        .call(KvMethod.GET, GET, PATIENCE_NANOS)
                        .handle((reply, failure) -> reply != null && !reply.getFound())
                        .join());
                disconnect();
                KvFrontEnd port =
                        namespaces.part(2, OpenPorts.class).frontEnd(protocol).orElseThrow();
                TestNodes.await(() -> port.openConnections().orElseThrow() < 3);
            }

            nodes.stop(1);
            KvConnection orphan = connect(nodes.address(2), alice);
            TestNodes.await(() -> catchThrowable(() -> orphan.call(KvMethod.WRITE, put("k0", 2), PATIENCE_NANOS)
                            .join())
                    .getMessage()
                    .contains("the namespace cannot be served now"));
            TestNodes.await(
                    () -> namespaces.replica(2, "default").health().state().isServing());
        }
    }

    private static PortState portAtFourth(TestNamespaces namespaces) {
        return PortState.of(
                namespaces.part(1, PeerDirectory.class).ownPorts(NodeId.of(4)), shop(namespaces), "grpc", 3);
    }

    private static String addressOfFourth(TestNamespaces namespaces) {
        return namespaces.part(1, NamespaceAddresses.class).of(shop(namespaces), "grpc", NodeId.of(4));
    }

    private static Namespace shop(TestNamespaces namespaces) {
        return namespaces.part(1, LocalCatalog.class).known("shop").orElseThrow();
    }

    private static StoredUser alice() {
        StoredUser.Builder user = UserEditor.newUser("alice").setRole("write");
        user.getSecretsBuilder().addPasswords(Passwords.stored(user.getSecrets(), Bytes.utf8("secret")));
        return user.build();
    }

    private String refusal(TestNodes nodes, KvSecurity security) {
        return catchThrowable(() -> connect(nodes.address(2), security)
                        .call(KvMethod.GET, GET, PATIENCE_NANOS)
                        .join())
                .getMessage();
    }

    private static void servesData(KvConnection relayed, KvConnection local) {
        for (int i = 0; i < 30; i++) {
            call(relayed, KvMethod.WRITE, put("k" + i, 90_000));
        }
        assertThat(call(local, KvMethod.GET, GET).getValue().size()).isEqualTo(90_000);
        try (BlockingSink<WatchReply> watch = watch(relayed)) {
            call(local, KvMethod.WRITE, put("watched", 1));
            TestNodes.await(() -> next(watch).orElseThrow().getChangesCount() > 0);
        }
        assertThat(read(relayed, KvMethod.BACKUP, BackupRequest.getDefaultInstance()))
                .isNotEmpty();
        RangeRequest all = RangeRequest.newBuilder().setColumnFamily("default").build();
        assertThat(read(relayed, KvMethod.RANGE_STREAM, all).stream()
                        .mapToInt(RangeReply::getEntriesCount)
                        .sum())
                .isEqualTo(31);
    }

    private void servesOperators(KvConnection relayed, int port) {
        List<String> addresses = List.of("localhost:" + port, "localhost:" + (port + 1), "localhost:" + (port + 2));
        MembersReply members = call(relayed, KvMethod.MEMBERS, MembersRequest.getDefaultInstance());
        assertThat(members.getMembersList())
                .extracting(member -> member.getClientAddress())
                .isEqualTo(addresses);
        assertThat(call(relayed, KvMethod.STATUS, StatusRequest.getDefaultInstance())
                        .getMembersList())
                .extracting(member -> member.getClientAddress())
                .isEqualTo(addresses);
        List<KvConnection> replicas = addresses.stream()
                .map(address -> connect(address, KvSecurity.NONE))
                .toList();
        TestNodes.await(() -> replicas.stream()
                .anyMatch(replica -> replica.call(KvMethod.MEMBERS, MembersRequest.getDefaultInstance(), PATIENCE_NANOS)
                        .handle((reply, failure) -> failure != null
                                && addresses.contains(
                                        KvFailure.of(failure).detail().getLeaderClientAddress()))
                        .join()));
        call(relayed, KvMethod.TOP, TopRequest.getDefaultInstance());
        call(relayed, KvMethod.GET_USERS, GetUsersRequest.getDefaultInstance());
        assertThat(call(relayed, KvMethod.TAKE_SNAPSHOT, TakeSnapshotRequest.getDefaultInstance())
                        .getNode())
                .isBetween(1, 3);
        TestNodes.await(
                () -> succeeds(relayed, KvMethod.TRANSFER_LEADERSHIP, TransferLeadershipRequest.getDefaultInstance()));
        assertThatThrownBy(() -> call(relayed, KvMethod.CHANGE_MEMBERS, ChangeMembersRequest.getDefaultInstance()))
                .hasMessageContaining("quorate cluster rebalance");
    }

    private static void keepsWatchesThroughAChangeOfEngine(KvConnection relayed) {
        try (BlockingSink<WatchReply> watch = watch(relayed)) {
            ChangeEngineRequest change =
                    ChangeEngineRequest.newBuilder().setEngine("paxos").build();
            TestNodes.await(() -> succeeds(relayed, KvMethod.CHANGE_ENGINE, change)
                    || call(relayed, KvMethod.MEMBERS, MembersRequest.getDefaultInstance())
                            .getEngine()
                            .getName()
                            .equals("paxos"));
            long version = call(relayed, KvMethod.WRITE, put("watched", 1)).getVersion();
            TestNodes.await(() -> next(watch).orElseThrow().getThroughVersion() >= version);
        }
    }

    private static <Q extends Message> boolean succeeds(KvConnection connection, KvMethod<Q, ?> method, Q request) {
        return connection
                .call(method, request, PATIENCE_NANOS)
                .handle((reply, failure) -> failure == null)
                .join();
    }

    /** All replies of a stream, which is opened again after a change of the leader. */
    private static <Q extends Message, A extends Message> List<A> read(
            KvConnection connection, KvMethod<Q, A> method, Q request) {
        return retrying(() -> {
            try (BlockingSink<A> stream = new BlockingSink<>()) {
                stream.open(connection, method, request);
                return drain(stream);
            }
        });
    }

    private static int consecutivePorts(int count) throws IOException {
        List<Integer> ports = UnusedPorts.find(count);
        return ports.get(count - 1) == ports.get(0) + count - 1 ? ports.get(0) : consecutivePorts(count);
    }

    private KvConnection connect(String address, KvSecurity security) {
        return connect("grpc", address, security);
    }

    private KvConnection connect(String protocol, String address, KvSecurity security) {
        connections.add(KvProtocol.named(protocol).connect(address, security));
        return connections.get(connections.size() - 1);
    }

    private static WriteRequest put(String key, int bytes) {
        WriteRequest.Builder write = WriteRequest.newBuilder();
        write.getPutBuilder()
                .setColumnFamily("default")
                .setKey(ByteString.copyFromUtf8(key))
                .setValue(ByteString.copyFrom(new byte[bytes]));
        return write.build();
    }

    private static <Q extends Message, A extends Message> A call(
            KvConnection connection, KvMethod<Q, A> method, Q request) {
        return retrying(() -> {
            connection.reconnect();
            return connection.call(method, request, PATIENCE_NANOS).join();
        });
    }

    /** Retries through changes of the leader, which balancing causes. */
    private static <T> T retrying(Supplier<T> attempt) {
        List<T> results = new ArrayList<>();
        TestNodes.await(() -> {
            try {
                return results.add(attempt.get());
            } catch (CompletionException | KvFailure e) {
                if (!PASSING.contains(KvFailure.of(e).detail().getCode())) {
                    throw KvFailure.of(e);
                }
                return false;
            }
        });
        return results.get(0);
    }

    /** Returns once the watch runs. */
    private static BlockingSink<WatchReply> watch(KvConnection connection) {
        BlockingSink<WatchReply> watch = new BlockingSink<>();
        watch.open(
                connection,
                KvMethod.WATCH,
                WatchRequest.newBuilder()
                        .setColumnFamily("default")
                        .setFromVersion(1)
                        .setPrefix(ByteString.copyFromUtf8("watched"))
                        .build());
        next(watch);
        return watch;
    }

    private static <A extends Message> List<A> drain(BlockingSink<A> stream) {
        return Stream.generate(() -> next(stream))
                .takeWhile(Optional::isPresent)
                .flatMap(Optional::stream)
                .toList();
    }

    private static <A extends Message> Optional<A> next(BlockingSink<A> stream) {
        try {
            return stream.next(TestNodes.PATIENCE, () -> {
                throw new AssertionError("the stream is silent");
            });
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }
}
