package io.quorate.server.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.server.JsonText;
import io.quorate.testing.ExternalProgram;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/** The files with which operators deploy and watch a cluster fit the server. */
@Tag("slow")
class DeployFilesTest {

    private static final Path DEPLOY = Path.of("../deploy");
    private static final Pattern METRIC = Pattern.compile("\\b(quorate|jvm|process)_[a-z0-9_]+");

    @TempDir
    private Path directory;

    @Test
    void manifestsAreYamlWithoutRepeatedKeys() throws IOException {
        List<Object> documents = new ArrayList<>();
        for (Path file : yamlFiles()) {
            load(file).forEach(documents::add);
        }
        assertThat(documents).hasSizeGreaterThanOrEqualTo(6).doesNotContainNull();
    }

    @Test
    void alertsAndDashboardNameMetricsOfNodes() throws Exception {
        String dashboard = Files.readString(DEPLOY.resolve("grafana/quorate.json"));
        assertThat(JsonText.object(dashboard)).containsKey("panels");
        TreeSet<String> named = new TreeSet<>(metricsIn(dashboard));
        named.addAll(metricsIn(Files.readString(DEPLOY.resolve("prometheus/alerts.yaml"))));
        named.addAll(metricsIn(tables(Path.of("../docs/server/MONITORING.md"))));
        assertThat(named).hasSizeGreaterThan(20);
        try (TestNodes nodes = TestNodes.ledByFirst(directory, 3, "http.listen=localhost:0", "consensus.engine=raft")) {
            new TestNamespaces(nodes).create("shop", "raft", 1);
            URI metrics = URI.create(
                    "http://" + nodes.node(nodes.awaitLeader()).httpAddress().orElseThrow() + "/metrics");
            String output = HttpClient.newHttpClient()
                    .send(HttpRequest.newBuilder(metrics).build(), HttpResponse.BodyHandlers.ofString())
                    .body();
            assertThat(metricsIn(output)).containsAll(named);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"alerts-test.yaml", "application-alerts-test.yaml"})
    void alertsFireAsTheirTestsSay(String tests) throws Exception {
        Process process = new ProcessBuilder(ExternalProgram.PROMTOOL.require(), "test", "rules", tests)
                .directory(DEPLOY.resolve("prometheus").toFile())
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
    }

    /** The lines of tables alone: prose speaks of prefixes. */
    private static String tables(Path file) throws IOException {
        return String.join(
                "\n",
                Files.readAllLines(file).stream().filter(l -> l.startsWith("|")).toList());
    }

    private static TreeSet<String> metricsIn(String text) {
        TreeSet<String> names = new TreeSet<>();
        Matcher name = METRIC.matcher(text);
        while (name.find()) {
            names.add(name.group());
        }
        return names;
    }

    private static List<Path> yamlFiles() throws IOException {
        try (Stream<Path> files = Files.walk(DEPLOY)) {
            return files.filter(file -> file.toString().endsWith(".yaml"))
                    .filter(file -> !file.getParent().endsWith("templates"))
                    .sorted()
                    .toList();
        }
    }

    private static Iterable<Object> load(Path file) throws IOException {
        LoadSettings settings = LoadSettings.builder().setLabel(file.toString()).build();
        return new Load(settings).loadAllFromString(Files.readString(file));
    }
}
