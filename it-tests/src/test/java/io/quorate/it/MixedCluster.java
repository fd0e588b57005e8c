package io.quorate.it;

import static io.quorate.it.Polling.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.StatusRuntimeException;
import io.quorate.api.Bytes;
import io.quorate.api.HostPort;
import io.quorate.api.ReadMode;
import io.quorate.kv.OutcomeUnknownException;
import io.quorate.kv.client.KvClient;
import io.quorate.kv.client.KvClientConfig;
import io.quorate.kv.client.KvClientException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;

/**
 * The processes of {@code quorate up}, each from the checkout of some release. It writes numbered keys in all
 * protocols, and knows which were acknowledged.
 */
final class MixedCluster implements AutoCloseable {

    private final Path directory;
    private final Map<String, Integer> written = new TreeMap<>(Map.of("default", 0));

    /** Writes the config of a new cluster of three nodes. */
    MixedCluster(Path directory, Path checkout, String engine, String transport)
            throws IOException, InterruptedException {
        this(directory, checkout, engine, transport, 3);
    }

    MixedCluster(Path directory, Path checkout, String engine, String transport, int nodes)
            throws IOException, InterruptedException {
        this.directory = directory;
        done(
                checkout,
                "init",
                folder().toString(),
                "--nodes=" + nodes,
                "--engine=" + engine,
                "--transport=" + transport,
                "--client-port=0",
                "--peer-port=0",
                "--http-port=0",
                "--resp-port=0",
                "--etcd-port=0");
    }

    private Path folder() {
        return directory.resolve("cluster");
    }

    /** Runs the command of a checkout on this cluster, and returns its output. */
    String done(Path checkout, String... arguments) throws IOException, InterruptedException {
        return succeeded(run(checkout, arguments));
    }

    Quorate.Result run(Path checkout, String... arguments) throws IOException, InterruptedException {
        return Quorate.run(checkout, directory, Map.of("QUORATE_DIR", folder().toString()), arguments);
    }

    /** Repeats a command of this build, which starts no node, until it succeeds. */
    String eventually(String... arguments) {
        return Quorate.eventually(Stream.concat(Stream.of(arguments), Stream.of("--dir=" + folder()))
                .toArray(String[]::new));
    }

    private static String succeeded(Quorate.Result result) {
        assertThat(result.exit()).as(result.out() + result.err()).isZero();
        return result.out();
    }

    /** Starts the nodes that are down. */
    void up(Path checkout) throws IOException, InterruptedException {
        up(checkout, Map.of());
    }

    /** As {@link #up(Path)}, with these variables for the nodes that it starts. */
    void up(Path checkout, Map<String, String> variables) throws IOException, InterruptedException {
        succeeded(Quorate.run(checkout, directory, variables, "up", "--wait=150", "--dir=" + folder()));
    }

    void down(String... options) {
        succeeded(Quorate.runHere(Stream.concat(Stream.of("down", "--wait=60", "--dir=" + folder()), Stream.of(options))
                .toArray(String[]::new)));
    }

    /** Starts a node without waiting for it. The caller ends the process. */
    Process serve(Path checkout, int node, String... options) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(
                        checkout + "/quorate",
                        "serve",
                        "--config=" + folder().resolve("quorate.toml"),
                        "--node=" + node)
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("serve.log").toFile());
        builder.command().addAll(List.of(options));
        Quorate.prepare(builder.environment());
        return builder.start();
    }

    /** Waits until the process of {@link #serve} has printed a text. */
    void awaitOutput(Process process, String text) {
        await(text, () -> {
            boolean isAlive = process.isAlive();
            String output = read(directory.resolve("serve.log"));
            assertThat(isAlive || output.contains(text)).as(output).isTrue();
            return output.contains(text);
        });
    }

    void wipe(int node) throws IOException {
        Files.move(
                folder().resolve("data/node-" + node),
                Files.createTempDirectory(directory, "lost").resolve("data"));
    }

    /** An address of a node in the config, such as {@code resp_address}. */
    private String address(int node, String key) {
        return Pattern.compile("(?m)^" + key + " = \"(.*)\"")
                .matcher(read(folder().resolve("quorate.toml")))
                .results()
                .toList()
                .get(node - 1)
                .group(1);
    }

    void addNamespace(String name, String engine) {
        eventually("namespace", "create", name, "--engine=" + engine);
        written.put(name, 0);
    }

    /** Makes a node the leader of all namespaces. */
    void elect(int node) {
        written.keySet()
                .forEach(namespace -> eventually("cluster", "transfer-leader", "" + node, "--namespace", namespace));
    }

    /** Writes at one node, which must forward unless it leads. */
    void writeAt(int node) {
        written.replaceAll((namespace, count) -> count + 1);
        for (String namespace : written.keySet()) {
            String key = "key" + written.get(namespace);
            await(
                    "a write at node " + node,
                    () -> succeeds(() -> {
                        try (KvClient client = client(node, namespace)) {
                            client.now().put("default", Bytes.utf8(key), Bytes.utf8(key));
                        }
                    }));
        }
        String key = "key" + written.get("default");
        await(
                "a Redis write at node " + node,
                () -> succeeds(() -> {
                    try (Jedis redis = redis(node)) {
                        redis.sadd("keys", key);
                    }
                }));
        EtcdClient etcd = new EtcdClient(address(node, "etcd_address"), Optional.empty());
        try {
            await("an etcd write at node " + node, () -> succeeds(() -> etcd.put(key, key)));
        } finally {
            etcd.close();
        }
    }

    /** Adds a member to a Redis set of a further namespace, and returns all its members. */
    Set<String> addAt(int node, String namespace, String member) {
        Set<String> members = new TreeSet<>();
        await(
                "a Redis write to " + namespace + " at node " + node,
                () -> succeeds(() -> {
                    try (Jedis redis = redis(node)) {
                        redis.auth(namespace + ".default", "any");
                        redis.sadd("members", member);
                        members.addAll(redis.smembers("members"));
                    }
                }));
        return members;
    }

    /**
     * A call may be refused during an election, or before the members have reported to each other. A write that was
     * forwarded to a leader that has just been killed has an unknown outcome; each write here sets a fixed value, so it
     * may be repeated.
     */
    private static boolean succeeds(Runnable call) {
        try {
            call.run();
            return true;
        } catch (KvClientException | OutcomeUnknownException | JedisException | StatusRuntimeException e) {
            return false;
        }
    }

    private KvClient client(int node, String namespace) {
        String address = address(node, "client_address");
        return KvClient.create(
                new KvClientConfig(List.of(address), Duration.ofSeconds(30), false).inNamespace(namespace));
    }

    private Jedis redis(int node) {
        HostPort at = HostPort.parse(address(node, "resp_address"));
        return new Jedis(at.host(), at.port(), 60_000);
    }

    /** Checks that all replicas have equal digests, and that a node has all that was written. */
    void checkAt(int node) {
        written.forEach((namespace, count) -> {
            eventually("cluster", "digest", "--namespace", namespace);
            await(
                    "a read at node " + node,
                    () -> succeeds(() -> {
                        try (KvClient client = client(node, namespace)) {
                            for (String key : keys(count)) {
                                assertThat(client.now().get("default", Bytes.utf8(key), ReadMode.LINEARIZABLE))
                                        .contains(Bytes.utf8(key));
                            }
                        }
                    }));
        });
        List<String> keys = keys(written.get("default"));
        try (Jedis redis = redis(node)) {
            assertThat(redis.smembers("keys")).containsExactlyInAnyOrderElementsOf(keys);
        }
        EtcdClient etcd = new EtcdClient(address(node, "etcd_address"), Optional.empty());
        try {
            assertThat(etcd.from("key").getKvsList())
                    .extracting(pair -> pair.getValue().toStringUtf8())
                    .containsExactlyInAnyOrderElementsOf(keys);
        } finally {
            etcd.close();
        }
    }

    private static List<String> keys(int count) {
        return IntStream.rangeClosed(1, count)
                .mapToObj(number -> "key" + number)
                .toList();
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        Quorate.runHere("down", "--kill", "--dir=" + folder());
    }
}
