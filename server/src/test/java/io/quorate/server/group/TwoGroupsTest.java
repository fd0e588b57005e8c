package io.quorate.server.group;

import static io.quorate.server.node.TestNodes.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.quorate.api.Bytes;
import io.quorate.api.EngineContext;
import io.quorate.api.Handshake;
import io.quorate.api.Membership;
import io.quorate.api.Providers;
import io.quorate.api.Settings;
import io.quorate.api.Storage;
import io.quorate.api.StorageContext;
import io.quorate.api.StorageProvider;
import io.quorate.api.Transport;
import io.quorate.api.TransportContext;
import io.quorate.api.TransportLimits;
import io.quorate.api.TransportProvider;
import io.quorate.kv.KvStoreContext;
import io.quorate.kv.KvStoreProvider;
import io.quorate.kv.ProgramCall;
import io.quorate.kv.program.Programs;
import io.quorate.kv.program.TimeToLive;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.protocol.KvService;
import io.quorate.kv.state.KvStateMachine;
import io.quorate.kv.state.VersionedStore;
import io.quorate.kv.v1.WriteRequest;
import io.quorate.runtime.generation.Engines;
import io.quorate.runtime.group.Group;
import io.quorate.runtime.group.GroupBuilder;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.forward.ForwardingService;
import io.quorate.server.forward.PeerForwarding;
import io.quorate.server.kv.Failures;
import io.quorate.server.kv.MethodTable;
import io.quorate.server.peer.Features;
import io.quorate.server.peer.PeerDirectory;
import io.quorate.server.peer.PeerExchange;
import io.quorate.server.peer.TestPeers;
import io.quorate.server.thread.Readers;
import io.quorate.server.thread.ThreadScheduler;
import io.quorate.support.OpenParts;
import io.quorate.support.ReservedGroups;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three nodes, each with two key-value groups on its one transport, scheduler and log storage. */
class TwoGroupsTest {
    private static final List<Integer> NODES = List.of(1, 2, 3);
    private static final int FIRST = ReservedGroups.SERVER_STATE;
    private static final int SECOND = 16;
    private static final Bytes KEY = Bytes.utf8("key");

    /** A group at one node, with the service that its clients call. */
    private record Hosted(Group group, KvGroup parts, VersionedStore store, KvService service) {}

    private final OpenParts open = new OpenParts();
    private final Map<String, Hosted> hosted = new HashMap<>();

    @TempDir
    Path directory;

    @BeforeEach
    void startNodes() throws IOException {
        TestPeers configs = new TestPeers(directory);
        for (int node : NODES) {
            start(configs.config(node, "cluster.name=" + directory.getFileName()));
        }
    }

    @AfterEach
    void stopNodes() {
        open.close();
    }

    @Test
    void groupsKeepTheirOwnKeysEnginesAndLives() {
        for (int node : NODES) {
            put(node, FIRST, "first at " + node);
            put(node, SECOND, "second at " + node);
            awaitValue(FIRST, Optional.of("first at " + node));
            awaitValue(SECOND, Optional.of("second at " + node));
        }

        await(() -> succeeds(at(1, SECOND).group().admin().changeEngine("paxos", Map.of())));
        WriteRequest.Builder expiring = WriteRequest.newBuilder();
        ProgramCall call = TimeToLive.put("default", KEY, KEY, 1);
        expiring.getProgramCallBuilder().setProgram(call.program());
        call.arguments().forEach(each -> expiring.getProgramCallBuilder().addArguments(proto(each)));
        write(2, SECOND, expiring);
        awaitValue(SECOND, Optional.empty());
        awaitValue(FIRST, Optional.of("first at 3"));
        assertThat(at(1, FIRST).group().engine().name()).isEqualTo("raft");

        for (int node : NODES) {
            at(node, FIRST).parts().stop();
            at(node, FIRST).group().close();
        }
        put(3, SECOND, "alone");
        awaitValue(SECOND, Optional.of("alone"));
    }

    private void start(NodeConfig config) {
        ThreadScheduler scheduler = new ThreadScheduler();
        open.add((AutoCloseable) scheduler::stop);
        StorageProvider memory = Providers.storages().named("memory");
        Path folder = directory.resolve("log-" + config.self());
        Storage storage = open.add(memory.open(
                new StorageContext(config.cluster(), config.self(), "raft", folder, Settings.defaults(memory))));
        Transport transport = open.add(transport(config, storage));
        PeerDirectory peers = new PeerDirectory(config.self(), Features.of(Programs.of(), true), transport, scheduler);
        SharedParts node = new SharedParts(config, transport, peers, () -> false, open.add(new Readers()), scheduler);

        Hosted first = host(node, storage, FIRST);
        Hosted second = host(node, storage, SECOND);

        new PeerExchange(config, transport, peers, List.of(first.parts(), second.parts()), scheduler).start();
        transport.start();
    }

    private static Transport transport(NodeConfig config, Storage storage) {
        TransportProvider provider = Providers.transports().named("inmemory");
        TransportLimits limits = TransportLimits.DEFAULT;
        return provider.create(new TransportContext(
                new Handshake(
                        config.cluster(), config.self(), storage.incarnation(), "raft", 1, limits.payloadBytesMax()),
                config.members().get(config.self().value() - 1).address(),
                config.members(),
                limits,
                Settings.defaults(provider)));
    }

    private Hosted host(SharedParts node, Storage storage, int number) {
        NodeConfig config = node.config();
        Engines engines = Engines.onClassPath(config::engineSettings);
        KvStoreProvider memory = KvStoreProvider.all().named("memory");
        VersionedStore store = new VersionedStore(memory.open(new KvStoreContext(
                directory.resolve(address(config.self().value(), number)),
                config.kvLimits(),
                false,
                Settings.defaults(memory))));
        Group group = open.add(GroupBuilder.of(
                        new EngineContext(
                                config.cluster(),
                                number,
                                0,
                                config.self(),
                                Membership.initial(config.members()),
                                node.transport(),
                                storage,
                                new KvStateMachine(store),
                                config.engineLimits(),
                                Settings.of(engines.needed("raft"), config.engineSettings("raft")),
                                Objects.hash(config.self(), number)),
                        "raft",
                        engines)
                .build());
        KvGroup parts = new KvGroup(node, number, group.engine(), store);
        MethodTable handlers = new MethodTable(new Failures(member -> ""));
        ForwardingService service = parts.forwardingFor(handlers, member -> "");
        parts.peerForwarding().serve(new PeerForwarding.Services(handlers, service.localBatches(), handlers));
        group.start();
        parts.start();
        open.add((AutoCloseable) parts::stop);

        Hosted started = new Hosted(group, parts, store, service);
        hosted.put(address(config.self().value(), number), started);
        return started;
    }

    private static String address(int node, int group) {
        return node + "-" + group;
    }

    private Hosted at(int node, int group) {
        return hosted.get(address(node, group));
    }

    private void put(int node, int group, String value) {
        WriteRequest.Builder request = WriteRequest.newBuilder();
        request.getPutBuilder().setColumnFamily("default").setKey(proto(KEY)).setValue(ByteString.copyFromUtf8(value));
        write(node, group, request);
    }

    /** Writes once the group has a leader. */
    private void write(int node, int group, WriteRequest.Builder request) {
        await(() -> succeeds(at(node, group).service().call(KvMethod.WRITE, request.build())));
    }

    private static boolean succeeds(CompletionStage<?> call) {
        return call.handle((reply, failure) -> failure == null)
                .toCompletableFuture()
                .join();
    }

    private void awaitValue(int group, Optional<String> value) {
        for (int node : NODES) {
            await(() -> at(node, group)
                    .store()
                    .get("default", KEY)
                    .map(Bytes::toUtf8)
                    .equals(value));
        }
    }

    private static ByteString proto(Bytes bytes) {
        return ByteString.copyFrom(bytes.asByteBuffer());
    }
}
