package io.quorate.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.quorate.admin.v1.CreateNamespaceRequest;
import io.quorate.admin.v1.Namespace;
import io.quorate.api.Bytes;
import io.quorate.api.NodeId;
import io.quorate.bench.load.Poll;
import io.quorate.kv.client.KvAdmin;
import io.quorate.kv.client.KvClient;
import io.quorate.kv.client.KvClientConfig;
import io.quorate.micrometer.RemoteClientMetrics;
import io.quorate.server.config.Config;
import io.quorate.server.config.ConfigReader;
import io.quorate.server.config.NodeConfigs;
import io.quorate.server.node.Node;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The metrics that a member of a cluster serves.
 *
 * @param scrape its reply to Prometheus
 */
record MetricReference(String scrape) {

    private static final Pattern METRIC = Pattern.compile("(?m)^# HELP (quorate_\\w+) (.*)\\n# TYPE \\w+ (\\w+)$");
    private static final Pattern EVENTS = Pattern.compile("Events of the kind (\\w+)\\.");
    private static final String HEADER = "| metric | type | labels | meaning |\n|---|---|---|---|\n";
    private static final Pattern LABEL = Pattern.compile("(\\w+)=\"");

    private interface Use {
        void accept(KvClientConfig node) throws InterruptedException;
    }

    /** Asks one of three members, with every client protocol, and a node with a namespace. */
    static MetricReference ofANode(Path directory) throws IOException, InterruptedException {
        String ofMember = scrape(directory.resolve("member"), 3, config -> {
            // The series of a command appear with its first request.
            try (KvClient client = KvClient.create(config)) {
                client.ping(Bytes.EMPTY).join();
            }
        });
        String ofHost = scrape(directory.resolve("host"), 1, MetricReference::useANamespace);
        return new MetricReference(ofMember
                + ofHost.lines()
                        .filter(line -> line.contains("quorate_namespace_"))
                        .collect(Collectors.joining("\n", "", "\n")));
    }

    private static void useANamespace(KvClientConfig config) throws InterruptedException {
        try (KvAdmin admin = KvAdmin.create(config);
                KvClient client = KvClient.create(config.inNamespace("shop"))) {
            admin.namespaces()
                    .create(CreateNamespaceRequest.newBuilder()
                            .setNamespace(Namespace.newBuilder().setName("shop").setId(1))
                            .build());
            Poll.until(
                    Duration.ofSeconds(90),
                    () -> client.ping(Bytes.EMPTY)
                            .handle((reply, failure) -> failure == null)
                            .join(),
                    () -> "the namespace does not serve");
        }
    }

    private static String scrape(Path directory, int nodes, Use use) throws IOException, InterruptedException {
        StringBuilder members = new StringBuilder();
        for (int id = 1; id <= nodes; id++) {
            members.append("[[cluster.members]]\nid = " + id + "\n");
            members.append("address = \"metric-reference-" + id + "\"\n");
        }
        Path file = Files.writeString(Files.createDirectories(directory).resolve("quorate.toml"), members);
        List<String> sets = new ArrayList<>(List.of("consensus.transport=inmemory", "server.admin=local"));
        for (String setting : new ConfigReader().settings().keySet()) {
            if (setting.matches("(server|http)\\.\\w*listen")) {
                sets.add(setting + "=localhost:0");
            }
        }
        Config config = new ConfigReader().read(file, Map.of(), sets);
        assertThat(config.mistakes()).isEmpty();
        try (Node node = Node.start(NodeConfigs.of(config, NodeId.of(1)))) {
            use.accept(KvClientConfig.of(List.of(node.clientAddress())));
            URI metrics = URI.create("http://" + node.httpAddress().orElseThrow() + "/metrics");
            try (InputStream reply = metrics.toURL().openStream()) {
                return new String(reply.readAllBytes(), StandardCharsets.UTF_8);
            }
        }
    }

    /** Asks the admin port of an application's replica, and a registry with a remote client. */
    static MetricReference ofAnApplication(Path directory) throws IOException, InterruptedException {
        try (ObservedGroup group = new ObservedGroup(directory, "raft")) {
            PrometheusMeterRegistry ofClient = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
            new RemoteClientMetrics(group.client(0)).bindTo(ofClient);
            return new MetricReference(group.scrape(0) + ofClient.scrape());
        }
    }

    /** The table of the metrics that another scrape lacks. An engine's counters appear over time, so it has none. */
    String markdownBeyond(MetricReference other) {
        return METRIC.matcher(scrape)
                .results()
                .filter(metric -> !metric.group(1).matches("quorate_engine_.*|.*_seconds_max")
                        && !other.scrape.contains("# TYPE " + metric.group(1) + " "))
                .map(this::row)
                .sorted()
                .collect(Collectors.joining("", HEADER, "\n"));
    }

    String markdown() {
        return METRIC.matcher(scrape)
                .results()
                .filter(metric -> !EVENTS.matcher(metric.group(2)).matches())
                .map(this::row)
                .sorted()
                .collect(Collectors.joining("", HEADER, "\n" + events()));
    }

    private String events() {
        return EVENTS.matcher(scrape)
                .results()
                .map(kind -> kind.group(1))
                .sorted()
                .collect(Collectors.joining(
                        "`, `", "`quorate_engine_events_KIND_total` counts the events of each kind: `", "`.\n\n"));
    }

    private String row(MatchResult metric) {
        String name = metric.group(1);
        TreeSet<String> labels = new TreeSet<>();
        scrape.lines()
                .filter(line -> line.startsWith(name + "{") || line.startsWith(name + "_count{"))
                .flatMap(line -> LABEL.matcher(line).results())
                .forEach(label -> labels.add("`" + label.group(1) + "`"));
        return "| `%s` | %s | %s | %s |\n".formatted(name, metric.group(3), String.join(", ", labels), metric.group(2));
    }
}
