package io.quorate.server.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.quorate.api.Bytes;
import io.quorate.api.NodeId;
import io.quorate.api.Providers;
import io.quorate.api.StorageProvider;
import io.quorate.api.Transport;
import io.quorate.kv.client.KvAdmin;
import io.quorate.kv.client.KvClient;
import io.quorate.kv.protocol.BlockingSink;
import io.quorate.kv.protocol.KvConnection;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.v1.StateReply;
import io.quorate.kv.v1.StateRequest;
import io.quorate.runtime.generation.JoinPoint;
import io.quorate.runtime.host.BootTokens;
import io.quorate.runtime.host.ThreadLanes;
import io.quorate.runtime.rejoin.Loss;
import io.quorate.runtime.rejoin.Rejoin;
import io.quorate.runtime.rejoin.RejoinHost;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.http.RepairProbes;
import io.quorate.server.peer.PeerConnections;
import io.quorate.server.trial.TrialState;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How a stopped node gets the state of a peer. */
@Tag("slow")
class StateFetchTest {

    private static final Bytes KEY = Bytes.utf8("key");

    /** A node of 0.6.0 asks there if a connected peer is silent. */
    @Test
    void theClientPortGivesAStateWithinItsHistoryAndAJoinPointToALearner(@TempDir Path directory) throws Exception {
        try (TestNodes nodes = TestNodes.ledByFirst(
                        directory, 3, "consensus.engine=raft", "consensus.storage=wal", "server.admin=local");
                KvClient client = KvClient.create(TestNodes.patient(List.of(nodes.address(1))));
                KvAdmin admin = KvAdmin.create(TestNodes.patient(List.of(nodes.address(1))))) {
            client.now().put("default", KEY, KEY);
            long written = nodes.node(1).engineStatus().orElseThrow().applied();
            nodes.stop(3);
            String history = client.status(false).join().getHistory();

            assertThatThrownBy(() -> askLeader(nodes, UUID.randomUUID().toString(), 0))
                    .hasMessageContaining("another history");
            assertHasState(askLeader(nodes, history, 0), written);
            assertThatThrownBy(() -> askLeader(nodes, history, 3)).hasMessageContaining("not a learner");

            admin.demote(NodeId.of(3), OptionalLong.empty(), true);
            List<StateReply> replies = askLeader(nodes, history, 3);
            ByteString point =
                    replies.stream().map(StateReply::getJoinPoint).reduce(ByteString.EMPTY, ByteString::concat);
            assertThat(JoinPoint.decode(Bytes.wrap(point.toByteArray()))
                            .snapshot()
                            .position())
                    .isEqualTo(replies.getLast().getPosition());
            assertHasState(replies, written);
        }
    }

    /** @param learner 0 for a rebuild */
    private static List<StateReply> askLeader(TestNodes nodes, String history, int learner)
            throws InterruptedException {
        KvConnection leader = PeerConnections.open(
                nodes.config(3).clients().asClient().withHistory(Optional.of(history)), nodes.address(1));
        BlockingSink<StateReply> sink = new BlockingSink<>();
        try {
            sink.open(
                    leader,
                    KvMethod.STATE,
                    StateRequest.newBuilder().setLearner(learner).build());
            List<StateReply> replies = new ArrayList<>();
            while (true) {
                Optional<StateReply> reply = sink.next(TestNodes.PATIENCE, () -> {
                    throw new AssertionError("the leader is silent");
                });
                if (reply.isEmpty()) {
                    return replies;
                }
                replies.add(reply.get());
            }
        } finally {
            sink.close();
            leader.close();
        }
    }

    private static void assertHasState(List<StateReply> replies, long positionMin) throws IOException {
        long position = replies.getLast().getPosition();
        ByteString state =
                ByteString.copyFrom(replies.stream().map(StateReply::getPiece).toList());

        assertThat(position).isGreaterThanOrEqualTo(positionMin);
        new TrialState(0).restore(position, state.newInput());
    }

    @Test
    void aRejoinOutlastsASilentPeerDuringAnElection(@TempDir Path directory) throws Exception {
        try (TestNodes nodes = TestNodes.ledByFirst(
                        directory, 3, "consensus.engine=raft", "consensus.storage=wal", "server.admin=local");
                KvClient client = KvClient.create(TestNodes.patient(List.of(nodes.address(1))));
                KvAdmin admin = KvAdmin.create(TestNodes.patient(List.of(nodes.address(1))))) {
            Loss loss = new Loss(Optional.of(client.status(false).join().getHistory()), true, Optional.empty());
            nodes.stop(3);
            admin.demote(NodeId.of(3), OptionalLong.empty(), true);
            nodes.stop(2);
            TestNodes.await(
                    () -> nodes.node(1).engineStatus().orElseThrow().leader().isEmpty());
            NodeConfig config = nodes.config(3);
            LostFolder folder = new LostFolder(new NodeParts(config), new RepairProbes(config));
            List<String> calls = new CopyOnWriteArrayList<>();
            RejoinHost watched = proxy(RejoinHost.class, (host, method, arguments) -> {
                calls.add(method.getName());
                return method.invoke(folder, arguments);
            });

            try (Rejoin rejoin = new Rejoin(watched, loss, UUID.randomUUID(), new ThreadLanes("rejoin-3"))) {
                CompletionStage<Boolean> hasJoined;
                try (Transport silent =
                        new NodeParts(nodes.config(2)).connect(BootTokens.of(UUID.randomUUID()), "raft")) {
                    silent.start();
                    hasJoined = rejoin.start();
                    // Each survey asks for the members, and so does the constructor.
                    TestNodes.await(() -> Collections.frequency(calls, "members") > 2);
                }
                nodes.start(2);

                assertThat(hasJoined.toCompletableFuture().join()).isTrue();
            }
        }
    }

    private static <T> T proxy(Class<T> type, InvocationHandler calls) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, calls));
    }

    @Test
    void aRebuildOfALogWithoutAHistoryAdvisesAReplacement(@TempDir Path directory) throws IOException {
        try (TestNodes nodes = TestNodes.ledByFirst(
                        directory, 3, "consensus.engine=raft", "consensus.storage=wal", "server.admin=local");
                KvClient client = KvClient.create(TestNodes.patient(List.of(nodes.address(1))))) {
            client.now().put("default", KEY, KEY);
            nodes.stop(3);
            NodeConfig config = nodes.config(3);
            StorageProvider wal = Providers.storages().named("wal");
            wal.destroy(config.storageContext("raft"));
            wal.open(config.storageContext("raft")).close();

            assertThatThrownBy(() -> Node.rebuild(config))
                    .hasMessageContaining("names no history")
                    .hasMessageEndingWith("quorate cluster replace 3");
        }
    }
}
