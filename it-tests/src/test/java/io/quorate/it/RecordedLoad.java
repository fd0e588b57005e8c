package io.quorate.it;

import static io.quorate.it.Polling.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.HostPort;
import io.quorate.testing.Checkout;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.PushConsumerChainImpl;
import redis.clients.jedis.args.ListDirection;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.util.RedisInputStream;

/**
 * The requests behind a {@link RecordedLog}. Their replies do not matter, since a replay must repeat errors too; an old
 * version of a program refuses many of them.
 */
final class RecordedLoad {

    /** What the transcripts lack. */
    private static final String FURTHER_REQUESTS = """
            set gone soon px 1
            setrange long 300000 tail
            append long more
            getrange long 299990 -1
            setbit long 17 1
            bitcount long
            eval "while true do end" 0
            eval "return string.rep('x', 2^30)" 0
            eval "for i = 1, 3000 do redis.call('hset', 'h', i, i) redis.call('zadd', 'z', i % 97, i) end" 0
            eval "for i = 1, 3000 do redis.call('rpush', 'l', i) redis.call('sadd', 's', 'm' .. i) end" 0
            eval "for i = 1, 1000 do redis.call('xadd', 'x', '*', 'n', i) end" 0
            zadd z 50 single
            sadd s single
            hset h single 1
            zrank z single
            zremrangebyscore z 20 60
            ltrim l 700 -900
            spop s 500
            xtrim x maxlen 333
            copy h h2
            unlink h z l s x h2 long
            """;

    /** Commands that end or change a connection, or its transaction. */
    private static final Pattern OF_CONNECTION =
            Pattern.compile("(?i)(multi|exec|discard|watch|unwatch|quit|reset|hello|.?(un)?subscribe)\\b.*");

    private final PortableCluster cluster;
    private final Path folder;
    private final int start;
    private final Set<String> sent = Collections.synchronizedSet(new TreeSet<>());

    /** @param start how often the cluster has started before */
    RecordedLoad(PortableCluster cluster, Path folder, int start) {
        this.cluster = cluster;
        this.folder = folder;
        this.start = start;
    }

    void run() throws IOException {
        ownProtocol();
        for (List<String> transcript : transcripts()) {
            redis(1, transcript);
            // A read reaches the log only beside a write.
            redis(
                    2,
                    transcript.stream()
                            .filter(OF_CONNECTION.asMatchPredicate().negate())
                            .flatMap(request -> request.equals("flushall")
                                    ? Stream.of(request)
                                    : Stream.of("multi", "del none", request, "exec"))
                            .toList());
        }
        luaCases();
        etcd(1, new Random(start), 300);
        concurrently();
    }

    /** What needs the newest versions. */
    void runNewest() throws IOException {
        serveBlocked(waiter -> waiter.blpop(0, "jobs"));
        serveBlocked(waiter -> waiter.blmove("jobs", "taken", ListDirection.LEFT, ListDirection.RIGHT, 0));
        subscribedClients();
        defragment();
        users();
        cluster.done("namespace", "create", "shop", "--engine=paxos", "--quota=1GiB");
        cluster.done("namespace", "update", "shop", "--quota=2GiB");
        cluster.done("namespace", "create", "brief", "--replicas=1");
        cluster.done("namespace", "delete", "brief", "--yes");
        assertThat(dataCommands()).as("Redis commands that the log lacks").isSubsetOf(sent);
    }

    private void ownProtocol() throws IOException {
        String family = "family" + start;
        cluster.done("kv", "create-cf", family);
        for (int key = 0; key < 10; key++) {
            cluster.done("kv", "put", "key" + key, "value" + start);
            cluster.done("kv", "put", "key" + key, "value", "--cf", family, "--ttl", (1 + 200 * key) + "ms");
        }
        cluster.done("kv", "delete", "key1");
        cluster.done("kv", "delete-range", "key3", "key6");
        cluster.done("kv", "commit", Files.writeString(folder.resolve("commit"), "put key1 again\ndelete key2\n"));
        await(
                "the keys to expire",
                () -> !cluster.done("kv", "list", "--cf", family).contains("key"));
        cluster.done("kv", "drop-cf", family);
    }

    /** The requests of each transcript of kv-resp. Each begins with no keys. */
    private static List<List<String>> transcripts() throws IOException {
        List<Stream<String>> transcripts = new ArrayList<>();
        for (Path file : textFiles("kv-resp")) {
            transcripts.add(Files.readAllLines(file).stream()
                    .filter(line -> line.contains(" => "))
                    .map(line -> line.split(" => ", 2)[0]));
        }
        transcripts.add(FURTHER_REQUESTS.lines());
        return transcripts.stream()
                .map(requests -> Stream.concat(Stream.of("flushall"), requests).toList())
                .toList();
    }

    private static List<Path> textFiles(String module) throws IOException {
        try (Stream<Path> files = Files.walk(Checkout.modules().get(module).resolve("src/test/resources"))) {
            return files.filter(file -> file.toString().endsWith(".txt"))
                    .sorted()
                    .toList();
        }
    }

    /** Sends inline requests over one connection, each after the reply to the one before. */
    private void redis(int node, List<String> requests) throws IOException {
        HostPort at = HostPort.parse(cluster.address(node, "resp"));
        try (Socket socket = new Socket(at.host(), at.port())) {
            socket.setSoTimeout(60_000);
            RedisInputStream replies = new RedisInputStream(socket.getInputStream());
            for (String request : requests) {
                socket.getOutputStream().write((request + "\r\n").getBytes(UTF_8));
                sent.add(request.split(" ", 2)[0].toLowerCase(Locale.ROOT));
                mayBeRefused(() -> Protocol.read(replies, PushConsumerChainImpl.of()));
            }
        }
    }

    private static void mayBeRefused(Runnable request) {
        try {
            request.run();
        } catch (JedisDataException refusal) {
            assertThat(refusal).as("the cluster must stay up").hasMessageNotContaining("CLUSTERDOWN");
        }
    }

    private void luaCases() throws IOException {
        try (Jedis redis = cluster.redis(3)) {
            for (Path file : textFiles("kv-lua")) {
                String driver = Files.readString(file.resolveSibling("driver.lua"));
                Files.readAllLines(file).stream()
                        .filter(line -> line.matches("[^ #].*"))
                        .forEach(line -> mayBeRefused(() -> redis.eval(driver, 0, line.replace("<NL>", "\n"))));
            }
        }
    }

    private void etcd(int node, Random random, int count, String... headers) throws IOException {
        try (JsonClient etcd = new JsonClient(cluster.address(node, "etcd"), Optional.empty())) {
            for (int i = 0; i < count; i++) {
                int lease = 1 + random.nextInt(5);
                switch (random.nextInt(12)) {
                    case 0 ->
                        etcd.post(
                                "/v3/lease/grant",
                                "{'ID':%d,'TTL':%d}".formatted(lease, 2 + 100 * random.nextInt(2)),
                                headers);
                    case 1 -> etcd.post("/v3/lease/revoke", "{'ID':%d}".formatted(lease), headers);
                    case 2 ->
                        etcd.post("/v3/kv/compaction", "{'revision':%d}".formatted(1 + 150 * start + i / 3), headers);
                    case 3 -> etcd.post("/v3/kv/deleterange", range(random, "prev_kv"), headers);
                    case 4, 5, 6, 7 -> etcd.post("/v3/kv/put", put(random), headers);
                    default -> etcd.post("/v3/kv/txn", transaction(random, 1), headers);
                }
            }
        }
    }

    private static String key(Random random) {
        return Base64.getEncoder().encodeToString(("k" + random.nextInt(30)).getBytes(UTF_8));
    }

    private static String put(Random random) {
        return "{'key':'%s','value':'%s','lease':%d,'prev_kv':%b}"
                .formatted(key(random), key(random), Math.max(0, random.nextInt(15) - 9), random.nextBoolean());
    }

    private static String range(Random random, String flag) {
        return "{'key':'%s','range_end':'%s','%s':%b}"
                .formatted(key(random), random.nextInt(3) == 0 ? key(random) : "", flag, random.nextBoolean());
    }

    private static String transaction(Random random, int depth) {
        String compare =
                "{'key':'%s','target':%d,'result':%d}".formatted(key(random), random.nextInt(5), random.nextInt(4));
        return "{'compare':[%s],'success':[%s,%s],'failure':[%s]}"
                .formatted(compare, operation(random, depth), operation(random, depth), operation(random, depth));
    }

    private static String operation(Random random, int depth) {
        return switch (random.nextInt(4 + depth)) {
            case 0 -> "{'request_range':" + range(random, "keys_only") + "}";
            case 1 -> "{'request_delete_range':" + range(random, "prev_kv") + "}";
            case 2, 3 -> "{'request_put':" + put(random) + "}";
            default -> "{'request_txn':" + transaction(random, depth - 1) + "}";
        };
    }

    /** Clients at all nodes, so that the leader merges their batches. */
    private void concurrently() {
        List<CompletableFuture<Void>> clients = new ArrayList<>();
        for (int client = 0; client < 12; client++) {
            int node = 1 + client % 3;
            int seed = client;
            clients.add(CompletableFuture.runAsync(
                    () -> {
                        try {
                            redis(
                                    node,
                                    IntStream.range(0, 40)
                                            .mapToObj(i -> i % 2 == 0 ? "incr counter" : "append text " + seed)
                                            .toList());
                            etcd(node, new Random(100 + seed), 20);
                        } catch (IOException e) {
                            throw new UncheckedIOException(e);
                        }
                    },
                    task -> new Thread(task).start()));
        }
        clients.forEach(CompletableFuture::join);
    }

    /** Lets a client block on the list {@code jobs}, and then pushes an element. */
    private void serveBlocked(Consumer<Jedis> pop) {
        try (Jedis waiter = cluster.redis(2);
                Jedis other = cluster.redis(3)) {
            CompletableFuture<?> popped =
                    CompletableFuture.runAsync(() -> pop.accept(waiter), task -> new Thread(task).start());
            await("a blocked client", () -> {
                try (Jedis beside = cluster.redis(2)) {
                    return beside.info("clients").contains("blocked_clients:1");
                }
            });
            other.rpush("jobs", "a", "b");
            popped.join();
            other.del("jobs");
        }
    }

    private void defragment() throws IOException {
        try (JsonClient etcd = new JsonClient(cluster.address(1, "etcd"), Optional.empty())) {
            etcd.post("/v3/kv/put", put(new Random(0)));
            etcd.post("/v3/kv/deleterange", "{'key':'AA==','range_end':'AA=='}");
            assertThat(etcd.post("/v3/maintenance/defragment", "{}").status()).isEqualTo(200);
        }
    }

    private void subscribedClients() throws IOException {
        redis(1, List.of("config set notify-keyspace-events KEA", "hello 3", "client tracking on", "get tracked"));
        redis(3, List.of("subscribe news"));
        redis(2, List.of("set tracked 1", "publish news two", "expire tracked -1", "flushdb"));
    }

    private void users() throws IOException {
        Path password = Files.writeString(folder.resolve("password"), "secret");
        cluster.done("policy", "grant", "low", "--read-write=etcd:k1");
        cluster.done("user", "add", "app", "--policy=low", "--read-write=redis:app:", "--password-file", password);
        cluster.done("user", "add", "brief", "--role=read");
        cluster.done("user", "remove", "brief");
        redis(
                1,
                List.of(
                        "auth app secret",
                        "set app:a 1",
                        "set other 1",
                        "eval \"return redis.call('set', 'other', 2)\" 0",
                        "eval \"return redis.call('incr', 'app:a')\" 0"));
        Path rootToken = folder.resolve("root.token");
        cluster.done("user", "add", "root", "--role=admin", "--save", rootToken);
        redis(1, List.of("acl setuser confined on >secret ~* &* +@all -flushall"));
        cluster.done("user", "require-login", "on", "--token-file", rootToken);
        try (JsonClient etcd = new JsonClient(cluster.address(2, "etcd"), Optional.empty())) {
            String token = etcd.post("/v3/auth/authenticate", "{'name':'app','password':'secret'}")
                    .json()
                    .get("token")
                    .getAsString();
            etcd(2, new Random(-1), 200, "Authorization: " + token);
        }
        cluster.done("user", "require-login", "off", "--token-file", rootToken);
    }

    /** The names of the Redis commands that read or write data. */
    private List<String> dataCommands() {
        try (Jedis redis = cluster.redis(1)) {
            return Stream.of("read", "write")
                    .flatMap(category -> redis.aclCat(category).stream())
                    .map(name -> name.split("\\|", 2)[0])
                    .toList();
        }
    }
}
