package io.quorate.it;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.process.UnusedPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Stands in for Kubernetes: it runs the containers of a {@link ChartRelease} as local processes, with their volumes in
 * folders. Paths and ports are replaced. Host names stay, and lead to loopback, so that certificates are checked as
 * they would be.
 */
final class ChartPods implements AutoCloseable {

    private static final int PODS = 3;
    private static final Pattern ADDRESS = Pattern.compile("([\\w.-]+\\.svc):(\\d+)");

    /** A process, and the file with its output. */
    record Container(Process process, Path log) {

        Quorate.Result end() throws IOException, InterruptedException {
            return new Quorate.Result(process.waitFor(), Files.readString(log), "");
        }

        /** Waits until the running process has printed a text with this pattern. */
        void awaitOutput(String pattern) throws IOException, InterruptedException {
            while (!Pattern.compile(pattern).matcher(Files.readString(log)).find()) {
                assertThat(process.waitFor(100, TimeUnit.MILLISECONDS))
                        .as(Files.readString(log))
                        .isFalse();
            }
        }
    }

    private final Path directory;
    private final String name;
    private final SharedJvm shared;

    /** The files of each ConfigMap and Secret. */
    private final Map<String, Map<String, String>> stored = new HashMap<>();

    private final Map<String, Integer> ports = new HashMap<>();
    private final Iterator<Integer> freePorts = UnusedPorts.find(5 * PODS).iterator();
    private final List<Process> started = new ArrayList<>();

    ChartPods(Path directory, String name) throws IOException {
        this.directory = Files.createDirectories(directory);
        this.name = name;
        String hosts = IntStream.range(0, PODS).mapToObj(this::host).collect(joining(" "));
        Files.writeString(directory.resolve("hosts"), "127.0.0.1 localhost " + hosts + "\n");
        shared = SharedJvm.start(directory, javaOptions());
    }

    private String javaOptions() {
        return "-XX:TieredStopAtLevel=1 -Djdk.net.hosts.file=" + directory.resolve("hosts");
    }

    private String host(int pod) {
        return "%1$s-%2$s.%1$s.db.svc".formatted(name, pod);
    }

    /** The local port for that of a pod. */
    int port(int pod, int port) {
        return port(host(pod) + ":" + port);
    }

    private int port(String address) {
        return ports.computeIfAbsent(address, any -> freePorts.next());
    }

    Path volume(int pod) {
        return directory.resolve(name + "-" + pod).resolve("data");
    }

    void createSecret(String secret, List<Path> files) throws IOException {
        Map<String, String> data = new HashMap<>();
        for (Path file : files) {
            data.put(file.getFileName().toString(), Files.readString(file));
        }
        stored.put(secret, data);
    }

    void apply(YamlNode configMap) {
        Map<String, String> data = new HashMap<>();
        configMap.at("data").keys().forEach(key -> data.put(key, configMap.text("data", key)));
        stored.put(configMap.text("metadata", "name"), data);
    }

    Quorate.Result runJob(ChartRelease release, String step) throws IOException, InterruptedException {
        YamlNode spec = release.object("Job", "-" + step).at("spec", "template", "spec");
        return start(step, spec, spec.list("containers").get(0), List.of()).end();
    }

    /** Starts a node's container, or with a command, runs that in it. */
    Container start(ChartRelease release, int pod, String... command) throws IOException {
        return start(release, pod, "containers", List.of(command));
    }

    /** The same for its init container. */
    Container startInit(ChartRelease release, int pod, String... command) throws IOException {
        return start(release, pod, "initContainers", List.of(command));
    }

    private Container start(ChartRelease release, int pod, String kind, List<String> command) throws IOException {
        YamlNode spec = release.nodeTemplate().at("spec");
        return start(name + "-" + pod, spec, spec.list(kind).get(0), command);
    }

    private Container start(String pod, YamlNode spec, YamlNode container, List<String> given) throws IOException {
        Map<String, String> paths = new HashMap<>();
        paths.put("/opt/quorate/bin/quorate", shared.command().toString());
        for (YamlNode mount : container.list("volumeMounts")) {
            Path folder = Files.createDirectories(directory.resolve(pod).resolve(mount.text("name")));
            paths.put(mount.text("mountPath"), folder.toString());
        }
        for (YamlNode volume : spec.list("volumes")) {
            fill(directory.resolve(pod).resolve(volume.text("name")), volume, paths);
        }
        List<String> command = given.isEmpty()
                ? container.list("command").stream()
                        .map(word -> word.text().replace("$$", "$"))
                        .toList()
                : given;
        Path log = Files.createTempFile(directory, pod, ".log");
        ProcessBuilder builder = new ProcessBuilder(
                        command.stream().map(word -> here(word, paths)).toList())
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        Map<String, String> environment = builder.environment();
        environment.put("QUORATE_JAVA_OPTS", javaOptions());
        Quorate.prepare(environment);
        for (YamlNode variable : container.list("env")) {
            boolean isName = variable.text("valueFrom", "fieldRef", "fieldPath").equals("metadata.name");
            String value = variable.text("value").replace("$$", "$");
            environment.put(variable.text("name"), isName ? pod : here(value, paths));
        }
        Process process = builder.start();
        started.add(process);
        return new Container(process, log);
    }

    private void fill(Path folder, YamlNode volume, Map<String, String> paths) throws IOException {
        for (YamlNode source : volume.has("projected") ? volume.list("projected", "sources") : List.of(volume)) {
            boolean isSecret = source.has("secret");
            YamlNode from = source.at(isSecret ? "secret" : "configMap");
            Map<String, String> data = stored.getOrDefault(from.text("name") + from.text("secretName"), Map.of());
            Map<String, String> files = new HashMap<>(from.has("items") ? Map.of() : data);
            from.list("items").forEach(item -> files.put(item.text("path"), data.get(item.text("key"))));
            for (Map.Entry<String, String> file : files.entrySet()) {
                writeIfChanged(
                        folder.resolve(file.getKey()), isSecret ? file.getValue() : here(file.getValue(), paths));
            }
        }
    }

    /** A process of the pod may be reading the file. */
    private static void writeIfChanged(Path file, String text) throws IOException {
        if (!Files.exists(file) || !Files.readString(file).equals(text)) {
            Files.createDirectories(file.getParent());
            Files.writeString(file, text, UTF_8);
        }
    }

    private String here(String text, Map<String, String> paths) {
        String any = paths.keySet().stream().map(Pattern::quote).collect(joining("|"));
        String moved = Pattern.compile("(" + any + ")(?![\\w-])")
                .matcher(text)
                .replaceAll(path -> Matcher.quoteReplacement(paths.get(path.group())));
        return ADDRESS.matcher(moved)
                .replaceAll(address -> address.group(1) + ":" + port(address.group()))
                .replace("0.0.0.0", "127.0.0.1");
    }

    @Override
    public void close() {
        for (Process process : started) {
            List<ProcessHandle> children = process.descendants().toList();
            process.destroyForcibly().onExit().join();
            children.forEach(ProcessHandle::destroyForcibly);
        }
        shared.close();
    }
}
