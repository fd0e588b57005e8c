package io.quorate.server.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.api.NodeId;
import io.quorate.api.Providers;
import io.quorate.api.Storage;
import io.quorate.api.StorageProvider;
import io.quorate.api.Transport;
import io.quorate.kv.client.KvAdmin;
import io.quorate.kv.client.KvClient;
import io.quorate.runtime.host.BootTokens;
import io.quorate.runtime.host.ThreadLanes;
import io.quorate.runtime.rejoin.Loss;
import io.quorate.runtime.rejoin.Rejoin;
import io.quorate.runtime.rejoin.RejoinHost;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.digest.Rebuild;
import io.quorate.server.http.RepairProbes;
import io.quorate.server.legacy.OldPeers;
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

/** Both ends of what nodes up to 0.5.0 do at the client port. */
@Tag("slow")
class OldPeersTest {

    private static final Bytes KEY = Bytes.utf8("key");

    @Test
    void onlyPeersOfTheOwnHistoryGiveAStateAndOnlyALearnerRejoins(@TempDir Path directory)
            throws IOException {
        try (TestNodes nodes =
                        TestNodes.ledByFirst(
                                directory,
                                3,
                                "consensus.engine=raft",
                                "consensus.storage=wal",
                                "server.admin=local");
                KvClient client = KvClient.create(TestNodes.patient(List.of(nodes.address(1))));
                KvAdmin admin = KvAdmin.create(TestNodes.patient(List.of(nodes.address(1))))) {
            client.now().put("default", KEY, KEY);
            long written = nodes.node(1).engineStatus().orElseThrow().applied();
            nodes.stop(3);
            NodeConfig config = nodes.config(3);
            OldPeers own =
                    new OldPeers(
                            config,
                            Optional.of(client.status(false).join().getHistory()),
                            config.members());
            OldPeers foreign =
                    new OldPeers(
                            config, Optional.of(UUID.randomUUID().toString()), config.members());
            Rebuild rebuild = new Rebuild(config.dataDirectory());
            LostFolder folder = new LostFolder(new NodeParts(config), new RepairProbes(config));
            List<String> problems = new ArrayList<>();

            assertThat(foreign.fetchState(rebuild, problems::add)).isEmpty();
            assertThat(problems).hasSize(2).allMatch(text -> text.contains("another history"));
            assertThat(own.fetchState(rebuild, problems::add).orElseThrow())
                    .isGreaterThanOrEqualTo(written);
            assertThat(own.rejoin(folder, true)).as("a voter rejoins").isFalse();

            admin.demote(NodeId.of(3), OptionalLong.empty(), true);
            assertThatThrownBy(() -> own.rejoin(failingAtTheDownload(folder), true))
                    .hasMessage("on purpose");
            try (Storage interrupted = folder.openStorage("raft")) {
                assertThat(Loss.hasPartOfState(interrupted))
                        .as("its start would not wait for peers")
                        .isFalse();
            }
            assertThat(own.rejoin(folder, false)).isTrue();

            assertThat(config.dataDirectory().resolve("set-aside-1/consensus")).isDirectory();
            nodes.start(3);
            nodes.awaitApplied(3, client.put("default", KEY, KEY).join());
        }
    }

    @Test
    void aSilentPeerDuringAnElectionIsNotTakenForAnOldOne(@TempDir Path directory)
            throws Exception {
        try (TestNodes nodes =
                        TestNodes.ledByFirst(
                                directory,
                                3,
                                "consensus.engine=raft",
                                "consensus.storage=wal",
                                "server.admin=local");
                KvClient client = KvClient.create(TestNodes.patient(List.of(nodes.address(1))));
                KvAdmin admin = KvAdmin.create(TestNodes.patient(List.of(nodes.address(1))))) {
            Loss loss =
                    new Loss(
                            Optional.of(client.status(false).join().getHistory()),
                            true,
                            Optional.empty());
            nodes.stop(3);
            admin.demote(NodeId.of(3), OptionalLong.empty(), true);
            nodes.stop(2);
            TestNodes.await(() -> nodes.node(1).engineStatus().orElseThrow().leader().isEmpty());
            NodeConfig config = nodes.config(3);
            LostFolder folder = new LostFolder(new NodeParts(config), new RepairProbes(config));
            List<String> calls = new CopyOnWriteArrayList<>();
            RejoinHost watched =
                    proxy(
                            RejoinHost.class,
                            (host, method, arguments) -> {
                                calls.add(method.getName());
                                return method.invoke(folder, arguments);
                            });

            try (Rejoin rejoin =
                    new Rejoin(
                            watched,
                            loss,
                            UUID.randomUUID(),
                            new ThreadLanes("rejoin-3"),
                            Runnable::run)) {
                CompletionStage<Boolean> hasJoined;
                try (Transport silent =
                        new NodeParts(nodes.config(2))
                                .connect(BootTokens.of(UUID.randomUUID()), "raft")) {
                    silent.start();
                    hasJoined = rejoin.start();
                    // Each survey asks for the members, and so does the constructor.
                    TestNodes.await(() ->
                            Collections.frequency(calls, "members") > 2
                                    || calls.contains("rejoinThroughOldPeers"));
                }
                nodes.start(2);

                assertThat(hasJoined.toCompletableFuture().join()).isTrue();
            }
            assertThat(calls).doesNotContain("rejoinThroughOldPeers");
        }
    }

    private static RejoinHost failingAtTheDownload(RejoinHost folder) {
        return proxy(
                RejoinHost.class,
                (host, method, arguments) -> {
                    Object result = method.invoke(folder, arguments);
                    return result instanceof Storage storage ? withoutSnapshots(storage) : result;
                });
    }

    private static Storage withoutSnapshots(Storage storage) {
        return proxy(
                Storage.class,
                (self, method, arguments) -> {
                    if (method.getName().equals("snapshots")) {
                        throw new IllegalStateException("on purpose");
                    }
                    return method.invoke(storage, arguments);
                });
    }

    private static <T> T proxy(Class<T> type, InvocationHandler calls) {
        return type.cast(
                Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, calls));
    }

    @Test
    void aLogWithoutAHistoryIsRebuilt(@TempDir Path directory) throws IOException {
        try (TestNodes nodes =
                        TestNodes.ledByFirst(
                                directory,
                                3,
                                "consensus.engine=raft",
                                "consensus.storage=wal",
                                "server.admin=local");
                KvClient client = KvClient.create(TestNodes.patient(List.of(nodes.address(1))))) {
            client.now().put("default", KEY, KEY);
            nodes.stop(3);
            NodeConfig config = nodes.config(3);
            StorageProvider wal = Providers.storages().named("wal");
            wal.destroy(config.storageContext("raft"));
            wal.open(config.storageContext("raft")).close();

            assertThat(Node.rebuild(config)).isPositive();
        }
    }
}
