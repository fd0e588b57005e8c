package io.quorate.it;

import static io.quorate.it.Polling.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.admin.v1.CreateNamespaceRequest;
import io.quorate.admin.v1.Namespace;
import io.quorate.api.HostPort;
import io.quorate.cli.local.LocalClusterConfig;
import io.quorate.kv.client.KvAdmin;
import io.quorate.kv.client.KvClientConfig;
import io.quorate.server.node.Node;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Pipeline;
import redis.clients.jedis.Response;
import redis.clients.jedis.exceptions.JedisException;

/** Scripts in a namespace with a quota, sent to all nodes. */
@Tag("slow")
class RespQuotaTest {
    private static final int QUOTA = 4 << 20;
    private static final int VALUE_BYTES = 10_000;

    /** Adds ARGV[1] values. */
    private static final String ADD =
            "for i = 1, tonumber(ARGV[1]) do redis.call('set', 'k' .. redis.call('incr', 'n'), string.rep('x', %d)) end"
                    .formatted(VALUE_BYTES);

    @TempDir
    private Path directory;

    private final List<Node> nodes = new ArrayList<>();
    private final List<Jedis> clients = new ArrayList<>();

    @AfterEach
    void stop() {
        clients.forEach(Jedis::close);
        nodes.forEach(Node::kill);
    }

    private void start() throws IOException {
        LocalClusterConfig cluster = new LocalClusterConfig("test", "raft", "inmemory", "memory", "memory", 3);
        cluster.nodeConfigs(LocalClusterConfig.read(
                        directory.resolve("quorate.toml"), cluster.toml(directory), List.of("server.admin=local")))
                .values()
                .forEach(config -> nodes.add(Node.start(config)));
        try (KvAdmin admin = KvAdmin.create(
                KvClientConfig.of(nodes.stream().map(Node::clientAddress).toList()))) {
            admin.namespaces()
                    .create(CreateNamespaceRequest.newBuilder()
                            .setNamespace(Namespace.newBuilder()
                                    .setName("shop")
                                    .setId(1)
                                    .setQuotaBytes(QUOTA))
                            .build());
        }
        for (Node node : nodes) {
            await(() -> connect(HostPort.parse(node.clientAddress("resp").orElseThrow())));
        }
    }

    private boolean connect(HostPort address) {
        Jedis jedis = new Jedis(address.host(), address.port(), 60_000);
        try {
            jedis.auth("shop.default", "any");
            jedis.del("absent");
            return clients.add(jedis);
        } catch (JedisException notYet) {
            jedis.close();
            return false;
        }
    }

    private static long addedBytes(Jedis jedis) {
        return Long.parseLong(jedis.get("n")) * VALUE_BYTES;
    }

    private static void sendMany(Jedis jedis, String script, String argument) {
        try (Pipeline pipeline = jedis.pipelined()) {
            for (int i = 0; i < 40; i++) {
                pipeline.eval(script, List.of(), List.of(argument));
            }
        }
    }

    @Test
    void scriptsStayWithinTheQuotaAndMayStillCleanUp() throws IOException {
        start();
        Jedis first = clients.get(0);
        try (Pipeline pipeline = first.pipelined()) {
            Response<Long> before = pipeline.incr("plain");
            Response<Object> tooMuch = pipeline.eval(ADD, List.of(), List.of("500"));
            Response<Long> after = pipeline.incr("plain");
            pipeline.sync();
            assertThatThrownBy(tooMuch::get).hasMessageContainingAll("OOM", "no room in its quota of 4 MiB");
            assertThat(List.of(before.get(), after.get())).containsExactly(1L, 2L);
        }
        assertThat(first.exists("n")).isFalse();
        first.eval(ADD, 0, "300");

        clients.parallelStream().forEach(jedis -> sendMany(jedis, ADD, "2"));
        assertThat(addedBytes(first)).isBetween(QUOTA - 200_000L, QUOTA + (64L << 10));

        // Each looks like a step of cleaning up.
        clients.forEach(jedis -> sendMany(jedis, "redis.call('del', 'absent') " + ADD, "5"));
        assertThat(addedBytes(first)).isLessThan(QUOTA + (320L << 10));

        first.eval("for i = 1, 200 do redis.call('del', 'k' .. i) end redis.call('set', 'cleaned', 1)");
        assertThat(first.get("cleaned")).isEqualTo("1");
    }
}
