package io.quorate.it;

import static io.quorate.it.Polling.await;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import io.lettuce.core.api.sync.RedisCommands;
import io.lettuce.core.cluster.RedisClusterClient;
import io.quorate.admin.access.TokenText;
import io.quorate.admin.access.UsersText;
import io.quorate.admin.wire.Role;
import io.quorate.api.HostPort;
import io.quorate.cli.local.LocalClusterConfig;
import io.quorate.kv.protocol.KvTls;
import io.quorate.kv.protocol.KvToken;
import io.quorate.server.node.Node;
import io.quorate.testkit.net.CertificateAuthority;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisPubSub;
import redis.clients.jedis.Transaction;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;

/** Unchanged client libraries, on nodes in this process. */
@Tag("slow")
class RespClientsTest {

    private static final int TIMEOUT_MILLIS = 60_000;
    private static final int ROUNDS = 100;
    private static final String END = "end";

    @TempDir
    private Path directory;

    private final List<Node> nodes = new ArrayList<>();
    private final ExecutorService threads = Executors.newCachedThreadPool();

    @AfterEach
    void stop() {
        threads.shutdownNow();
        nodes.forEach(Node::kill);
    }

    private void start(String engine, int count, String... sets) throws IOException {
        LocalClusterConfig cluster = new LocalClusterConfig("test", engine, "inmemory", "memory", "memory", count);
        cluster.nodeConfigs(LocalClusterConfig.read(
                        directory.resolve("quorate.toml"), cluster.toml(directory), List.of(sets)))
                .values()
                .forEach(config -> nodes.add(Node.start(config)));
        if (count > 1) {
            IntStream.range(0, count).forEach(index -> await(() -> acceptsWrites(index)));
        }
    }

    /** The leader refuses writes until all members have reported their programs. */
    private boolean acceptsWrites(int index) {
        try (Jedis jedis = jedis(index)) {
            jedis.del("absent");
            return true;
        } catch (JedisDataException refused) {
            return false;
        }
    }

    private int port(int index) {
        return HostPort.parse(nodes.get(index).clientAddress("resp").orElseThrow())
                .port();
    }

    private Jedis jedis(int index) {
        return new Jedis("localhost", port(index), TIMEOUT_MILLIS);
    }

    @ParameterizedTest
    @CsvSource({"raft, forward", "paxos, redirect"})
    void jedisAndLettuceCountExactlyWhileTheLeaderDies(String engine, String routing) throws Exception {
        start(engine, 3, "server.routing=" + routing);
        try (Jedis first = jedis(0)) {
            first.set("hits", "0");
        }
        nodes.sort(
                Comparator.comparing(node -> node.engineStatus().orElseThrow().leading()));
        try (Jedis jedis = jedis(0);
                RedisClient client = RedisClient.create(RedisURI.create("localhost", port(1)))) {
            RedisCommands<String, String> lettuce = client.connect().sync();
            CountDownLatch counting = new CountDownLatch(2);
            Future<?> killed = threads.submit(() -> {
                counting.await();
                nodes.get(2).kill();
                return null;
            });
            Future<List<Long>> ofJedis = threads.submit(() -> count(() -> jedis.incr("hits"), counting, killed));
            List<Long> all = count(() -> lettuce.incr("hits"), counting, killed);
            all.addAll(ofJedis.get());
            killed.get();
            assertThat(all.stream().sorted().toList())
                    .isEqualTo(LongStream.rangeClosed(1, all.size()).boxed().toList());

            jedis.watch("hits");
            assertThat(lettuce.setGet("hits", "7")).isEqualTo(Integer.toString(all.size()));
            Transaction transaction = jedis.multi();
            transaction.incr("hits");
            assertThat(transaction.exec()).isNull();
            assertThat(jedis.get("hits")).isEqualTo("7");
        }
    }

    @Test
    void aFollowerSendsAnRdbFileWithTheLastWrite() throws IOException {
        start("raft", 3);
        nodes.sort(
                Comparator.comparing(node -> node.engineStatus().orElseThrow().leading()));
        String value = "0123456789".repeat(90_000);
        try (Jedis leader = jedis(2);
                Socket follower = new Socket("localhost", port(0))) {
            leader.set("last", value);
            follower.setSoTimeout(TIMEOUT_MILLIS);
            follower.getOutputStream().write("replconf capa eof rdb-only 1\r\nsync\r\n".getBytes(ISO_8859_1));

            String[] reply = new String(follower.getInputStream().readAllBytes(), ISO_8859_1).split("\r\n", 3);

            assertThat(reply[1]).matches("\\$EOF:.{40}");
            assertThat(reply[2]).startsWith("REDIS0010").contains(value).endsWith(reply[1].substring(5));
        }
    }

    /** Counts before, during and after the leader's death. */
    private static List<Long> count(LongSupplier increment, CountDownLatch counting, Future<?> killed) {
        List<Long> seen = new ArrayList<>();
        LongStream.generate(increment).limit(ROUNDS).forEach(seen::add);
        counting.countDown();
        while (!killed.isDone()) {
            seen.add(increment.getAsLong());
        }
        LongStream.generate(increment).limit(ROUNDS).forEach(seen::add);
        return seen;
    }

    @ParameterizedTest
    @ValueSource(strings = {"raft", "paxos"})
    void workersAndSubscribersMissNothingWhileTheLeaderDies(String engine) throws Exception {
        start(engine, 3);
        nodes.sort(
                Comparator.comparing(node -> node.engineStatus().orElseThrow().leading()));
        List<Future<List<String>>> subscribers = List.of(subscribe(0), subscribe(1));
        List<Future<List<String>>> workers = IntStream.range(0, 4)
                .mapToObj(i -> threads.submit(() -> work(i % 2)))
                .toList();
        CountDownLatch producing = new CountDownLatch(2);
        Future<?> killed = threads.submit(() -> {
            producing.await();
            nodes.get(2).kill();
            return null;
        });
        Future<List<Long>> ofOther = threads.submit(() -> produce(1, producing, killed));
        List<Long> produced = produce(0, producing, killed);
        produced.addAll(ofOther.get());
        try (Jedis jedis = jedis(0)) {
            jedis.rpush("jobs", END, END, END, END);
            jedis.publish("news", END);
        }

        List<String> inOrder = produced.stream().sorted().map(String::valueOf).toList();
        List<String> done = new ArrayList<>();
        for (Future<List<String>> worker : workers) {
            done.addAll(worker.get());
        }
        assertThat(done).containsExactlyInAnyOrderElementsOf(inOrder);
        for (Future<List<String>> subscriber : subscribers) {
            assertThat(subscriber.get()).isEqualTo(inOrder);
        }
    }

    /** Numbers jobs, and pushes and publishes each of them. */
    private List<Long> produce(int index, CountDownLatch producing, Future<?> killed) {
        String script = "local n = redis.call('incr', 'n') redis.call('rpush', 'jobs', n)"
                + " redis.call('publish', 'news', n) return n";
        try (Jedis jedis = jedis(index)) {
            return count(() -> (Long) jedis.eval(script), producing, killed);
        }
    }

    private List<String> work(int index) {
        try (Jedis jedis = jedis(index)) {
            return Stream.generate(() -> jedis.blpop(0, "jobs").get(1))
                    .takeWhile(job -> !job.equals(END))
                    .toList();
        }
    }

    /** Returns once the subscription is confirmed. */
    private Future<List<String>> subscribe(int index) throws InterruptedException {
        CountDownLatch confirmed = new CountDownLatch(1);
        List<String> messages = new ArrayList<>();
        JedisPubSub listener = new JedisPubSub() {
            @Override
            public void onSubscribe(String channel, int count) {
                confirmed.countDown();
            }

            @Override
            public void onMessage(String channel, String message) {
                if (message.equals(END)) {
                    unsubscribe();
                } else {
                    messages.add(message);
                }
            }
        };
        Future<List<String>> received = threads.submit(() -> {
            try (Jedis jedis = jedis(index)) {
                jedis.subscribe(listener, "news");
            }
            return messages;
        });
        confirmed.await();
        return received;
    }

    @Test
    void clusterAndSentinelClientsFindANode() throws IOException {
        start("raft", 3);
        try (Jedis jedis = jedis(0);
                RedisClusterClient cluster = RedisClusterClient.create(RedisURI.create("localhost", port(1)));
                RedisClient sentinel = RedisClient.create(
                        RedisURI.Builder.sentinel("localhost", port(2), "test").build())) {
            assertThat(jedis.incr("n")).isEqualTo(1);
            assertThat(cluster.connect().sync().incr("n")).isEqualTo(2);
            assertThat(sentinel.connect().sync().incr("n")).isEqualTo(3);
            assertThat(jedis.clusterShards().get(0).getNodes()).hasSize(3);
        }
    }

    @Test
    void certificatesAndTokensNameUsers() throws Exception {
        CertificateAuthority authority = new CertificateAuthority("test");
        Path trust = authority.writeTo(directory.resolve("ca.crt"));
        CertificateAuthority.Issued own = authority.issueForHost(directory, "node", "localhost");
        CertificateAuthority.Issued reader = authority.issue(directory, "reader", "app://reader");
        KvToken token = KvToken.of(TokenText.make("writer"));
        Path users = Files.write(
                directory.resolve("users"),
                List.of(UsersText.line(token.secret(), Role.WRITE, Optional.empty()), "reader read uri app://reader"));
        start(
                "raft",
                1,
                "server.tls_certificate=" + own.certificate(),
                "server.tls_key=" + own.key(),
                "server.tls_trust=" + trust,
                "server.users=" + users);
        try (Jedis jedis =
                overTls(new KvTls(Optional.of(reader.certificate()), Optional.of(reader.key()), Optional.of(trust)))) {
            assertThat(jedis.get("n")).isNull();
            assertThatThrownBy(() -> jedis.incr("n"))
                    .hasMessage("NOPERM incr needs the role write, and reader has read");
            assertThatThrownBy(() -> jedis.auth("wrong")).hasMessageStartingWith("WRONGPASS");
            jedis.auth(token.secret());
            assertThat(jedis.incr("n")).isEqualTo(1);
        }
        assertThatThrownBy(() -> overTls(KvTls.trusting(trust)).auth(token.secret()))
                .isInstanceOf(JedisConnectionException.class);
        assertThatThrownBy(() -> jedis(0).auth(token.secret())).isInstanceOf(JedisConnectionException.class);
    }

    @Test
    void aUserMadeAtOneNodeIsKeptToItsKeysAtAnother() throws IOException {
        start("raft", 3);
        RedisClient lettuce = RedisClient.create(RedisURI.create("127.0.0.1", port(1)));
        try (Jedis admin = jedis(0);
                Jedis app = jedis(1)) {
            admin.set("other", "secret");
            admin.aclSetUser("app", "on", "nopass", "~app:*", "&*", "+@all", "db=0");
            app.auth("app", "any");

            assertThat(app.incr("app:n")).isEqualTo(1);
            assertThatThrownBy(() -> app.eval("return redis.call('get', 'other')"))
                    .hasMessageStartingWith("NOPERM");
            assertThat(admin.aclGetUser("app").getKeys()).contains("~app:*");
            RedisCommands<String, String> commands = lettuce.connect().sync();
            assertThat(commands.aclLog().get(0))
                    .containsEntry("username", "app")
                    .containsEntry("object", "other");
            assertThat(commands.aclGetuser("app").toString()).contains("~app:*", "db=0");
            assertThat(commands.aclCat()).hasSize(21);
            try (Jedis other = jedis(1)) {
                assertThat(other.aclLog().get(0).getContext()).isEqualTo("lua");
            }

            admin.aclSetUser("app", "resetkeys");
            assertThatThrownBy(() -> app.get("app:n")).hasMessageStartingWith("NOPERM");
        } finally {
            lettuce.shutdown();
        }
    }

    private Jedis overTls(KvTls files) throws GeneralSecurityException, IOException {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(files.keyManagers(), files.trustManagers(), null);
        Socket socket = context.getSocketFactory().createSocket("localhost", port(0));
        socket.setSoTimeout(TIMEOUT_MILLIS);
        return new Jedis(() -> socket);
    }
}
