package io.quorate.it;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.process.UnusedPorts;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A node starts with the config, the arguments and the environment of each manifest. Only folders and ports are
 * replaced.
 */
@Timeout(900)
@Tag("slow")
class ManifestIT {

    private static final Path DEPLOY = Quorate.root().resolve("deploy");
    private static final Pattern UNIT_START = Pattern.compile("(?m)^ExecStart=(.+)$");

    @TempDir
    Path directory;

    private final Map<String, Integer> ports = new TreeMap<>();

    @BeforeEach
    void takePorts() throws IOException {
        List<String> fixed = List.of("7001", "50051", "9090", "9400");
        List<Integer> free = UnusedPorts.find(fixed.size());
        for (int i = 0; i < fixed.size(); i++) {
            ports.put(fixed.get(i), free.get(i));
        }
        Files.createDirectories(directory.resolve("etc"));
        Files.createDirectories(directory.resolve("data"));
    }

    @Test
    void composeStartsItsNodes() throws Exception {
        YamlNode compose = YamlNode.documentsOf(Files.readString(DEPLOY.resolve("docker/compose.yaml")))
                .get(0);
        writeConfig(compose.text("configs", "quorate", "content"));
        Files.createDirectory(Path.of(here("/var/lib/quorate-founded")));
        List<String> command = new ArrayList<>();
        command.add("/opt/quorate/bin/quorate");
        compose.list("services", "quorate-2", "command").forEach(word -> command.add(word.text()));
        assertStarts(command, Map.of("HOSTNAME", "quorate-2"));
    }

    @Test
    void systemdStartsANode() throws Exception {
        Path root = Quorate.root();
        writeConfig(Files.readString(root.resolve("examples/cluster.toml")));
        String unit = Files.readString(DEPLOY.resolve("systemd/quorate@.service"));
        Matcher start = UNIT_START.matcher(unit);
        assertThat(start.find()).isTrue();
        assertStarts(List.of(start.group(1).replace("%i", "1").split(" ")), Map.of());
    }

    private void writeConfig(String text) throws IOException {
        Files.writeString(directory.resolve("etc/quorate.toml"), here(text));
    }

    /** Replaces what is fixed in a container, and must not be taken from this machine. */
    private String here(String text) {
        String replaced = text.replace("/opt/quorate/bin/quorate", Quorate.root() + "/quorate")
                .replace("/etc/quorate", directory + "/etc")
                .replace("/var/lib/quorate", directory + "/data");
        for (Map.Entry<String, Integer> port : ports.entrySet()) {
            replaced = replaced.replace(":" + port.getKey(), ":" + port.getValue());
        }
        return replaced;
    }

    private void assertStarts(List<String> command, Map<String, String> environment) throws Exception {
        Path log = directory.resolve("log");
        ProcessBuilder builder = new ProcessBuilder(
                        command.stream().map(this::here).toList())
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        Quorate.prepare(builder.environment());
        builder.environment().putAll(environment);
        Process node = builder.start();
        try {
            while (!isLive()) {
                boolean ended = node.waitFor(250, TimeUnit.MILLISECONDS);
                assertThat(ended).as(() -> read(log)).isFalse();
            }
            assertOperatorsAreAdmitted();
        } finally {
            node.destroy();
            node.waitFor();
        }
    }

    /** They work on the node's own machine, or in its container. A node alone has no leader. */
    private void assertOperatorsAreAdmitted() {
        String endpoint = "localhost:" + ports.get("50051");
        assertThat(Quorate.runHere("cluster", "members", "--timeout=2", "--endpoints=" + endpoint)
                        .err())
                .isNotEmpty()
                .doesNotContain("administration is closed");
    }

    private boolean isLive() {
        URI live = URI.create("http://localhost:" + ports.get("9400") + "/health/live");
        try {
            return ((HttpURLConnection) live.toURL().openConnection()).getResponseCode() == 200;
        } catch (IOException notYet) {
            return false;
        }
    }

    private static String read(Path log) {
        try {
            return Files.readString(log, UTF_8);
        } catch (IOException e) {
            return e.toString();
        }
    }
}
