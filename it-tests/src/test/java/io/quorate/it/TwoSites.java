package io.quorate.it;

import io.quorate.api.NodeId;
import io.quorate.process.UnusedPorts;
import io.quorate.server.config.Config;
import io.quorate.server.config.ConfigReader;
import io.quorate.server.config.NodeConfigs;
import io.quorate.server.node.Node;
import io.quorate.testkit.net.TcpProxy;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The voters 1 to 3 of a cluster, and the learners 4 to 6, which they reach through proxies. */
final class TwoSites implements AutoCloseable {

    private final List<Integer> ports = UnusedPorts.find(12);
    private final List<TcpProxy> links;
    private final Path mainConfig;
    private final Path farConfig;
    private final Map<Integer, Node> running = new TreeMap<>();

    /**
     * @param mainFile the name of the voters' config
     * @param farFile the name of the learners' config, which also lists them
     */
    TwoSites(Path folder, String name, String mainFile, String farFile) throws IOException {
        Files.createDirectories(folder);
        links = IntStream.of(4, 5, 6)
                .mapToObj(id -> TcpProxy.to(peerAddress(id)))
                .toList();
        mainConfig = Files.writeString(folder.resolve(mainFile), config(name, 3));
        farConfig = Files.writeString(folder.resolve(farFile), config(name, 6));
    }

    private String config(String name, int members) {
        StringBuilder text = new StringBuilder("""
                        [server]
                        data_dir = "data"
                        admin = "local"
                        [http]
                        listen = "localhost:0"
                        [consensus]
                        engine = "raft"
                        [consensus.raft]
                        election_timeout_min = "1s"
                        election_timeout_max = "1500ms"
                        [storage.wal]
                                    segment_bytes = "1MiB"
                                    [cluster]
                                    name = "%s"
                        """.formatted(name));
        for (int id = 1; id <= members; id++) {
            text.append("""
                    [[cluster.members]]
                    id = %s
                    address = "%s"
                    client_address = "%s"
                    role = "%s"
                    """.formatted(id, peerAddress(id), clientAddress(id), id <= 3 ? "voter" : "learner"));
        }
        return text.toString();
    }

    private String peerAddress(int id) {
        return "127.0.0.1:" + ports.get(id - 1);
    }

    String clientAddress(int id) {
        return "127.0.0.1:" + ports.get(id + 5);
    }

    /** The proxies before the learners' peer ports. */
    List<TcpProxy> links() {
        return links;
    }

    void start(int... ids) {
        for (int id : ids) {
            Config config = new ConfigReader().read(id <= 3 ? mainConfig : farConfig, Map.of(), List.of());
            running.put(id, Node.start(NodeConfigs.of(config, NodeId.of(id))));
        }
    }

    void stop(int... ids) {
        for (int id : ids) {
            Objects.requireNonNull(running.remove(id)).kill();
        }
    }

    /** The options with which a command reaches the running nodes. */
    List<String> connection() {
        String endpoints = running.keySet().stream().map(this::clientAddress).collect(Collectors.joining(","));
        return List.of("--endpoints", endpoints, "--timeout", "60");
    }

    Quorate.Result run(String... words) {
        return Quorate.runHere(
                Stream.concat(Stream.of(words), connection().stream()).toArray(String[]::new));
    }

    double metric(int id, String name) {
        URI page = URI.create("http://"
                + Objects.requireNonNull(running.get(id)).httpAddress().orElseThrow()
                + "/metrics");
        try (InputStream in = page.toURL().openStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> line.startsWith(name + " "))
                    .mapToDouble(line -> Double.parseDouble(line.substring(name.length())))
                    .findFirst()
                    .orElseThrow();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        running.values().forEach(Node::kill);
        links.forEach(TcpProxy::close);
    }
}
