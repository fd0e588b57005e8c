package io.quorate.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.HostPort;
import io.quorate.cli.local.LocalClusterConfig;
import io.quorate.server.node.Node;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

/** {@code quorate migrate redis}, with another cluster in the place of Redis. */
@Tag("slow")
class RedisMigrationTest {

    @TempDir
    private Path directory;

    private final List<Node> nodes = new ArrayList<>();

    @AfterEach
    void stop() {
        nodes.forEach(Node::kill);
    }

    private Node start(String name, String... sets) throws IOException {
        Path folder = Files.createDirectories(directory.resolve(name));
        LocalClusterConfig cluster = new LocalClusterConfig(name, "raft", "inmemory", "memory", "memory", 1);
        cluster.nodeConfigs(
                        LocalClusterConfig.read(folder.resolve("quorate.toml"), cluster.toml(folder), List.of(sets)))
                .values()
                .forEach(config -> nodes.add(Node.start(config)));
        return nodes.get(nodes.size() - 1);
    }

    private static Jedis connect(Node node) {
        HostPort address = HostPort.parse(node.clientAddress("resp").orElseThrow());
        return new Jedis(address.host(), address.port(), 60_000);
    }

    private static Quorate.Result migrate(Node source, Node target, String... options) {
        String from = source.clientAddress("resp").orElseThrow();
        return Quorate.runHere(Stream.concat(
                        Stream.of(
                                "migrate",
                                "redis",
                                "--from",
                                from,
                                "--endpoints",
                                target.clientAddress(),
                                "--timeout",
                                "60"),
                        Stream.of(options))
                .toArray(String[]::new));
    }

    @Test
    void copiesValuesBeyondACommandAndWarnsOfOneThatNoRequestCanHold() throws IOException {
        Node source = start("source");
        Node target = start("target", "kv.call_bytes_max=12MiB");
        try (Jedis from = connect(source);
                Jedis to = connect(target)) {
            from.setbit("bitmap", 110_000_000, true);
            from.hset("hash", "field", "x".repeat(3_000_000));

            Quorate.Result result = migrate(source, target);

            assertThat(result.exit()).isZero();
            assertThat(result.err()).contains("\"bitmap\"", "kv.call_bytes_max").doesNotContain("hash");
            assertThat(to.bitpos("bitmap", true)).isEqualTo(110_000_000);
            assertThat(to.hstrlen("hash", "field")).isEqualTo(3_000_000);
        }
    }

    @Test
    void refusesToCopyTheClusterIntoItself() throws IOException {
        Node node = start("only");
        try (Jedis client = connect(node)) {
            client.set("k", "v");

            Quorate.Result result = migrate(node, node, "--replace");

            assertThat(result.exit()).isOne();
            assertThat(result.err()).contains("the cluster itself");
            assertThat(client.keys("*")).containsExactly("k");
        }
    }

    @Test
    void namesTheKeysThatItLeavesOutAndReplacesIfAsked() throws IOException {
        Node source = start("source");
        Node target = start("target", "kv.value_bytes_max=2MiB");
        try (Jedis from = connect(source);
                Jedis to = connect(target)) {
            from.set("huge", "x".repeat(3_000_000));
            from.set("taken", "theirs");
            to.set("taken", "mine");
            from.rpush(
                    "large",
                    Stream.generate(() -> "x".repeat(1_000)).limit(3_000).toArray(String[]::new));
            from.expire("large", 3_600);

            Quorate.Result result = migrate(source, target, "--json");
            assertThat(result.exit()).isOne();
            assertThat(result.err()).contains("\"huge\"", "kv.value_bytes_max", "--replace");
            assertThat(result.out())
                    .contains(
                            "\"keys\":1,",
                            "\"skippedKeys\":2,",
                            "{\"database\":0,\"key\":\"taken\",\"code\":\"EXISTS\"");
            assertThat(to.llen("large")).isEqualTo(3_000);
            assertThat(to.pexpireTime("large")).isEqualTo(from.pexpireTime("large"));
            assertThat(to.get("taken")).isEqualTo("mine");

            from.del("huge");
            Quorate.Result again = migrate(source, target, "--replace");
            assertThat(again.exit()).isZero();
            assertThat(again.out()).startsWith("copied 2 keys");
            assertThat(to.get("taken")).isEqualTo("theirs");
        }
    }
}
