package io.quorate.it;

import static io.quorate.it.Polling.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.HostPort;
import io.quorate.api.NodeId;
import io.quorate.cli.local.LocalClusterConfig;
import io.quorate.kv.client.KvAdmin;
import io.quorate.kv.client.KvClientConfig;
import io.quorate.server.config.NodeConfigs;
import io.quorate.server.node.Node;
import io.quorate.transport.inmemory.InMemoryNetwork;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.Jedis;

/** What real nodes tell Redis clients about themselves and each other. */
@Tag("slow")
class AdvertisingTest {

    private static final List<NodeId> IDS = List.of(NodeId.of(1), NodeId.of(2), NodeId.of(3));

    @TempDir
    private Path directory;

    private final TreeMap<Integer, Node> nodes = new TreeMap<>();

    @AfterEach
    void stop() {
        nodes.values().forEach(Node::kill);
    }

    /** No config has the RESP address of another node. */
    private void start(String engine) throws IOException {
        String toml = new LocalClusterConfig("test", engine, "inmemory", "memory", "memory", 3)
                .toml(directory)
                .replaceAll("resp_address = .*\n", "");
        for (NodeId id : IDS) {
            nodes.put(
                    id.value(),
                    Node.start(NodeConfigs.of(
                            LocalClusterConfig.read(
                                    directory.resolve("quorate.toml"),
                                    toml,
                                    List.of("server.resp_listen=localhost:0", "server.admin=local")),
                            id)));
        }
    }

    private int port(int id) {
        return HostPort.parse(nodes.get(id).clientAddress("resp").orElseThrow()).port();
    }

    private <T> T ask(int id, Function<Jedis, T> question) {
        try (Jedis jedis = new Jedis("localhost", port(id), 60_000)) {
            return question.apply(jedis);
        }
    }

    private Optional<Integer> masterAt(int id) {
        return Optional.ofNullable(ask(id, jedis -> jedis.sentinelGetMasterAddrByName("test")))
                .map(address -> Integer.valueOf(address.get(1)));
    }

    private int leader() {
        return nodes.keySet().stream()
                .filter(id -> nodes.get(id).engineStatus().orElseThrow().leading())
                .findFirst()
                .orElse(0);
    }

    private boolean namesTheLeader(int id) {
        int leader = leader();
        return leader != 0 && masterAt(id).equals(Optional.of(port(leader)));
    }

    private void awaitWithdrawal(int id) {
        await(() -> masterAt(id).isEmpty());
        assertThat(ask(id, Jedis::role)).first().isEqualTo("slave");
        assertThatThrownBy(() -> ask(id, Jedis::clusterNodes)).hasMessageStartingWith("CLUSTERDOWN");
    }

    private KvAdmin admin() {
        return KvAdmin.create(KvClientConfig.of(
                nodes.values().stream().map(Node::clientAddress).toList()));
    }

    private InMemoryNetwork network() {
        return InMemoryNetwork.named(directory.getFileName().toString());
    }

    @ParameterizedTest
    @ValueSource(strings = {"raft", "paxos"})
    void aLeaderThatIsCutOffWithdrawsUntilItIsBack(String engine) throws Exception {
        start(engine);
        await(() -> nodes.keySet().stream().allMatch(this::namesTheLeader));
        int old = Math.max(1, leader());

        network().isolate(NodeId.of(old), IDS);
        awaitWithdrawal(old);
        await(() -> namesTheLeader(old % 3 + 1));

        network().heal();
        await(() -> namesTheLeader(old));
        String pong = ask(old, Jedis::ping);
        assertThat(pong).isEqualTo("PONG");
    }

    @Test
    void aLearnerThatIsCutOffAndARemovedNodeWithdraw() throws Exception {
        start("raft");
        await(() -> nodes.keySet().stream().allMatch(this::namesTheLeader));
        try (KvAdmin admin = admin()) {
            admin.demote(NodeId.of(3), OptionalLong.empty(), true);
            await(() -> namesTheLeader(3) && ask(3, Jedis::role).get(0).equals("slave"));
            network().isolate(NodeId.of(3), IDS);
            awaitWithdrawal(3);

            network().heal();
            await(() -> namesTheLeader(3));
            admin.remove(NodeId.of(3), OptionalLong.empty(), true);
            awaitWithdrawal(3);
            await(() -> ask(1, jedis -> jedis.sentinelSentinels("test")).size() == 1);
        }
    }
}
