package io.quorate.it;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.quorate.cli.local.Folders;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;

/** One process of the example bank, which a test kills and starts again. */
final class BankInstance {

    /** Each request to the Actuator takes an instance several milliseconds of processor time. */
    static final int POLL_MILLIS = 400;

    private static final String JAR = "target/bank-1.jar";
    private static final List<String> PROPERTIES = List.of(
            // A loaded machine must not turn into an error.
            "--quorate.submit.timeout=100s",
            "--spring.mvc.async.request-timeout=110s",
            // A restarted instance then needs a snapshot.
            "--quorate.engines.raft.snapshot-entries=30",
            "--quorate.engines.raft.kept-entries=5",
            "--management.endpoint.quorate.access=unrestricted",
            "--management.endpoint.quoratebackup.access=read-only",
            "--management.endpoints.web.exposure.include=*");

    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private final ProcessBuilder command;
    private final Path log;
    private final Path volume;
    private final BankPods pods;
    private final int node;
    private final int port;

    /** Counts the starts and the ends; it is odd while the instance serves. */
    private final AtomicInteger life = new AtomicInteger();

    private Process process;

    BankInstance(Path project, int node, BankPods pods) throws IOException {
        this.pods = pods;
        this.node = node;
        this.port = pods.httpPort(node);
        this.volume = project.resolve("volume");
        this.log = project.resolve("bank.log");
        List<String> arguments = OutsideProjects.java("-Xmx200m");
        // Classes load more slowly from jars within a jar, so only one instance runs that way.
        arguments.addAll(
                node == 1 ? List.of("-jar", JAR) : List.of("-cp", unpack(project), "com.example.bank.BankApplication"));
        arguments.addAll(PROPERTIES);
        this.command = new ProcessBuilder(arguments)
                .directory(project.toFile())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
    }

    /** Copies the libraries out of the application's jar, and returns its class path. */
    private static String unpack(Path project) throws IOException {
        List<String> classPath = new ArrayList<>(List.of("target/classes"));
        Files.createDirectories(project.resolve("BOOT-INF/lib"));
        try (JarFile jar = new JarFile(project.resolve(JAR).toFile())) {
            for (JarEntry entry : jar.stream().toList()) {
                if (entry.getName().endsWith(".jar")) {
                    Files.copy(jar.getInputStream(entry), project.resolve(entry.getName()));
                    classPath.add(entry.getName());
                }
            }
        }
        return String.join(File.pathSeparator, classPath);
    }

    void start() throws IOException {
        command.environment().putAll(pods.localEnvironment(node, volume));
        process = command.start();
    }

    void deleteVolume() {
        Folders.remove(volume);
    }

    void awaitReady() throws IOException, InterruptedException {
        while (!isReady()) {
            assertThat(process.isAlive()).as(Files.readString(log)).isTrue();
            Thread.sleep(POLL_MILLIS);
        }
        life.incrementAndGet();
    }

    private boolean isReady() throws InterruptedException {
        try {
            return get("/actuator/health/readiness").statusCode() == 200;
        } catch (IOException notYet) {
            return false;
        }
    }

    /** As Kubernetes does when the liveness probe fails. The instance must not be serving. */
    void restartIfBroken() throws IOException, InterruptedException {
        if (hasStopped()) {
            process.destroyForcibly().waitFor();
            start();
        }
    }

    private boolean hasStopped() throws InterruptedException {
        try {
            return get("/actuator/health").body().contains("has stopped: ");
        } catch (IOException notYet) {
            return false;
        }
    }

    /** A number that is odd while the instance serves, and changes before it is ended. */
    int life() {
        return life.get();
    }

    void kill() throws InterruptedException {
        life.incrementAndGet();
        if (process != null) {
            process.destroyForcibly().waitFor();
        }
    }

    /** Sends SIGTERM, and returns everything that the instance has logged. */
    String terminate() throws IOException, InterruptedException {
        life.incrementAndGet();
        process.destroy();
        process.waitFor();
        return Files.readString(log);
    }

    JsonObject json(String path) throws IOException, InterruptedException {
        HttpResponse<String> response = get(path);
        assertThat(response.statusCode()).as("%s: %s", path, response.body()).isEqualTo(200);
        return JsonParser.parseString(response.body()).getAsJsonObject();
    }

    HttpResponse<String> get(String path) throws IOException, InterruptedException {
        return HTTP.send(request(path).build(), HttpResponse.BodyHandlers.ofString());
    }

    HttpResponse<String> transfer(String key, String from, String to, int cents)
            throws IOException, InterruptedException {
        String body = "{\"from\":\"" + from + "\",\"to\":\"" + to + "\",\"cents\":" + cents + "}";
        return post(request("/transfers").header("Idempotency-Key", key), body);
    }

    HttpResponse<String> changeEngine(String engine) throws IOException, InterruptedException {
        return post("/actuator/quorate", "{\"engine\":\"" + engine + "\"}");
    }

    HttpResponse<String> post(String path, String json) throws IOException, InterruptedException {
        return post(request(path), json);
    }

    private static HttpResponse<String> post(HttpRequest.Builder request, String json)
            throws IOException, InterruptedException {
        request.header("Content-Type", "application/json").POST(HttpRequest.BodyPublishers.ofString(json));
        return HTTP.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                .timeout(Duration.ofMinutes(2));
    }
}
