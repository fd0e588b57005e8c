package io.quorate.it;

import static io.quorate.it.Polling.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.backup.archive.Identities;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.StreamEntryID;

/**
 * The folders and backups of a cluster with users and namespaces, and what must be in them. Each namespace has keys of
 * all protocols, from before and after a snapshot.
 */
final class RecordedServer {

    private static final String PASSWORD = "secret";
    private static final List<String> PARTS = List.of("in-snapshot", "in-log");
    private static final int BOUNDED_BYTES = 600_000;

    /** The namespaces, each with the login of its user. */
    private static final Map<String, String> LOGINS =
            new TreeMap<>(Map.of("default", "app", "shop", "shop.app", "solo", "solo.app"));

    private RecordedServer() {}

    static void write(Path folder) throws IOException {
        Path config = PortableCluster.create(folder, "recorded");
        Path key = folder.resolve("backup.key");
        Path password = Files.writeString(folder.resolve("password"), PASSWORD);
        Identities.NewKey identity = Identities.generate();
        Files.writeString(key, identity.identityFile());
        try (PortableCluster cluster = new PortableCluster(
                config, "backup.folder=" + folder.resolve("backups"), "backup.recipients=" + identity.recipient())) {
            cluster.eventually("namespace", "create", "shop", "--engine=paxos", "--quota=4MiB");
            cluster.done("namespace", "create", "solo", "--replicas=1");
            for (String namespace : LOGINS.keySet()) {
                cluster.done(
                        "user",
                        "add",
                        "app",
                        "--namespace",
                        namespace,
                        "--read-write=redis:in-",
                        "--read-write=etcd:in-",
                        "--password-file",
                        password);
                put(cluster, namespace, PARTS.get(0));
                cluster.snapshot(namespace);
                put(cluster, namespace, PARTS.get(1));
            }
            cluster.done("namespace", "update", "shop", "--quota=1GiB");
            cluster.done("cluster", "backup", folder.resolve("manual.backup"));
            for (String namespace : LOGINS.keySet()) {
                await(
                        "the backups of " + namespace,
                        () -> verify(folder, namespace).exit() == 0);
            }
            cluster.node(3).kill();
        }
    }

    private static void put(PortableCluster cluster, String namespace, String part) throws IOException {
        cluster.done("kv", "put", part, namespace, "--namespace", namespace);
        try (Jedis redis = redis(cluster, 1, namespace)) {
            redis.set(part, namespace);
            redis.expireAt(part, Instant.parse("2200-01-01T00:00:00Z").getEpochSecond());
            redis.rpush(part + ":list", members());
            redis.sadd(part + ":set", members());
            redis.hset(part + ":hash", fields());
            redis.zadd(part + ":scores", 1.5, "a");
            redis.xadd(part + ":stream", new StreamEntryID(7, 1), Map.of("field", "value"));
        }
        if (namespace.equals("shop")) {
            runBoundedScripts(cluster, part);
        }
        etcd(cluster, 2, namespace, "put", "{'key':'%s','value':'%s'}".formatted(base64(part), base64(namespace)));
    }

    /**
     * The quota is so small that each script is a bounded call. The second script needs more than its first bound, and
     * is proposed again. The third needs more than the quota.
     */
    private static void runBoundedScripts(PortableCluster cluster, String part) {
        String script = "return redis.call('append', KEYS[1], string.rep('x', ARGV[1]))";
        try (Jedis redis = redis(cluster, 1, "shop")) {
            IntConsumer append = bytes -> redis.eval(script, 1, part + ":bounded", "" + bytes);
            append.accept(1);
            append.accept(BOUNDED_BYTES - 1);
            assertThatThrownBy(() -> append.accept(5 << 20))
                    .hasMessageContaining("bytes that this script or command would add");
        }
    }

    /** Checks that the bounded calls in {@code shop} count only if they were within their bounds. */
    static void checkBoundedScripts(PortableCluster cluster) {
        try (Jedis redis = redis(cluster, 3, "shop")) {
            for (String part : PARTS) {
                assertThat(redis.strlen(part + ":bounded")).isEqualTo(BOUNDED_BYTES);
            }
        }
    }

    /** Enough for a tree of several pages. */
    private static String[] members() {
        return IntStream.range(0, 1_000).mapToObj(number -> "member " + number).toArray(String[]::new);
    }

    private static Map<String, String> fields() {
        return Stream.of(members()).collect(Collectors.toMap(field -> field, field -> "of " + field));
    }

    private static Jedis redis(PortableCluster cluster, int node, String namespace) {
        Jedis redis = cluster.redis(node);
        redis.auth(LOGINS.get(namespace), PASSWORD);
        return redis;
    }

    private static String etcd(PortableCluster cluster, int node, String namespace, String method, String request)
            throws IOException {
        try (JsonClient etcd = new JsonClient(cluster.address(node, "etcd"), Optional.empty())) {
            // While no login is required, only those of further namespaces are answered.
            String[] headers = namespace.equals("default") ? new String[0] : logIn(etcd, namespace);
            JsonClient.Answer answer = etcd.post("/v3/kv/" + method, request, headers);
            assertThat(answer.status()).as(answer.body()).isEqualTo(200);
            return answer.body();
        }
    }

    private static String[] logIn(JsonClient etcd, String namespace) throws IOException {
        JsonClient.Answer login = etcd.post(
                "/v3/auth/authenticate", "{'name':'%s','password':'%s'}".formatted(LOGINS.get(namespace), PASSWORD));
        assertThat(login.status()).as(login.body()).isEqualTo(200);
        return new String[] {"Authorization: " + login.json().get("token").getAsString()};
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }

    static Set<String> namespaces() {
        return LOGINS.keySet();
    }

    /** Runs {@code backup verify} on the scheduled backups of a namespace. */
    static Quorate.Result verify(Path folder, String namespace) {
        return Quorate.runHere(
                "cluster",
                "backup",
                "verify",
                folder.resolve("backups").toString(),
                "--identity=" + folder.resolve("backup.key"),
                "--max-age=36500d",
                "--namespace=" + namespace);
    }

    /** Checks the keys and the user of a namespace, and that it takes writes. */
    static void check(PortableCluster cluster, String namespace) throws IOException {
        cluster.eventually("kv", "put", "new", "1", "--namespace", namespace);
        for (String part : PARTS) {
            assertThat(cluster.done("kv", "get", part, "--namespace", namespace))
                    .isEqualToIgnoringNewLines(namespace);
            try (Jedis redis = redis(cluster, 3, namespace)) {
                assertThat(redis.get(part)).isEqualTo(namespace);
                assertThat(redis.ttl(part)).isPositive();
                assertThat(redis.lrange(part + ":list", 0, -1)).containsExactly(members());
                assertThat(redis.smembers(part + ":set")).isEqualTo(Set.of(members()));
                assertThat(redis.hgetAll(part + ":hash")).isEqualTo(fields());
                assertThat(redis.zincrby(part + ":scores", 1, "a")).isEqualTo(2.5);
                assertThat(redis.xrange(part + ":stream", "-", "+")).hasToString("[7-1 {field=value}]");
                assertThatThrownBy(() -> redis.get("foreign")).hasMessageStartingWith("NOPERM");
            }
            // At the same node, since each node hashes the password anew.
            assertThat(etcd(cluster, 3, namespace, "range", "{'key':'%s'}".formatted(base64(part))))
                    .contains("\"value\":\"" + base64(namespace));
        }
    }
}
