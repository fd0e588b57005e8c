package io.quorate.testing.s3;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.process.UnusedPorts;
import io.quorate.testing.ExternalProgram;
import java.io.File;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * A SeaweedFS process with one bucket. It listens on loopback alone, and calls nobody. The program is the one that the
 * variable {@code SEAWEEDFS} names, or else {@code weed} on the path.
 */
public final class S3Server implements AutoCloseable {
    public static final String BUCKET = "backups";
    public static final String KEY_ID = "quorate";
    public static final String SECRET = "secret-of-the-tests";

    private static final Duration PATIENCE = Duration.ofMinutes(3);

    /** Without the right "Admin", with which a write would create a missing bucket. */
    private static final String IDENTITIES = """
            {"identities": [{"name": "tests", "actions": ["Read", "Write", "List"],
              "credentials": [{"accessKey": "%s", "secretKey": "%s"}]}]}
            """.formatted(KEY_ID, SECRET);

    /** Each listens on two ports: one for HTTP, and the next for gRPC. */
    private static final List<String> PARTS = List.of("s3", "filer", "master", "volume");

    private final String program;
    private final Path folder;
    private final List<Integer> ports = UnusedPorts.find(2 * PARTS.size());
    private final Thread stopAtExit = new Thread(this::stop, "stop");
    private volatile Process process;

    private S3Server(String program, Path folder) throws IOException {
        this.program = program;
        this.folder = folder.toAbsolutePath();
    }

    /**
     * Starts a server with its files in {@code folder}, and waits until it takes writes. Skips the test if there is
     * none.
     */
    public static S3Server start(Path folder) throws IOException, InterruptedException {
        S3Server server = new S3Server(ExternalProgram.SEAWEEDFS.require(), folder);
        Files.createDirectories(folder.resolve("data"));
        Files.writeString(folder.resolve("identities.json"), IDENTITIES);
        Files.writeString(folder.resolve("secret"), SECRET);
        Runtime.getRuntime().addShutdownHook(server.stopAtExit);
        server.restart();
        // A folder below /buckets is a bucket.
        String probe = server.urlOf("filer") + "/buckets/" + BUCKET + "/.ready";
        server.await("PUT", probe, "ready");
        server.await("DELETE", probe, "");
        return server;
    }

    public String endpoint() {
        return urlOf("s3");
    }

    /** The settings of the store {@code s3} that lead to this server. */
    public Map<String, String> settings() {
        return Map.of(
                "endpoint",
                endpoint(),
                "region",
                "us-east-1",
                "access_key_id",
                KEY_ID,
                "secret_key_file",
                folder.resolve("secret").toString());
    }

    /**
     * Starts it again, with its objects and on its ports, and waits until it answers. SeaweedFS holds back writes for
     * its first 15 seconds.
     */
    public void restart() throws IOException, InterruptedException {
        stop();

        ProcessBuilder builder = new ProcessBuilder(command())
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("log").toFile());
        // It would take a proxy, credentials and settings from the environment.
        builder.environment().clear();
        builder.environment().putAll(Map.of("HOME", folder.toString(), "TMPDIR", folder.toString()));
        process = builder.start();
        await("GET", endpoint() + "/status", "");
    }

    private List<String> command() {
        List<String> command = new ArrayList<>(List.of(
                program,
                "server",
                "-dir=data",
                "-ip=127.0.0.1",
                "-ip.bind=127.0.0.1",
                "-master.telemetry=false",
                "-master.peers=none",
                "-master.volumeSizeLimitMB=1024",
                "-volume.max=100",
                "-volume.minFreeSpace=0",
                "-s3",
                "-s3.config=identities.json",
                "-s3.iam=false",
                "-s3.port.iceberg=0"));
        for (int i = 0; i < PARTS.size(); i++) {
            command.add("-" + PARTS.get(i) + ".port=" + ports.get(2 * i));
            command.add("-" + PARTS.get(i) + ".port.grpc=" + ports.get(2 * i + 1));
        }
        return command;
    }

    private String urlOf(String part) {
        return "http://127.0.0.1:" + ports.get(2 * PARTS.indexOf(part));
    }

    private void await(String method, String url, String body) throws IOException, InterruptedException {
        long start = System.nanoTime();

        while (!succeeds(method, url, body)) {
            if (process.waitFor(50, TimeUnit.MILLISECONDS) || System.nanoTime() - start > PATIENCE.toNanos()) {
                stop();
                throw new IOException("SeaweedFS has not started:\n" + Files.readString(folder.resolve("log")));
            }
        }
    }

    private static boolean succeeds(String method, String url, String body) {
        try {
            HttpURLConnection connection =
                    (HttpURLConnection) URI.create(url).toURL().openConnection(Proxy.NO_PROXY);
            try {
                connection.setRequestMethod(method);
                connection.setReadTimeout(2000);
                if (!body.isEmpty()) {
                    connection.setDoOutput(true);
                    connection.getOutputStream().write(body.getBytes(UTF_8));
                }
                return connection.getResponseCode() / 100 == 2;
            } finally {
                connection.disconnect();
            }
        } catch (IOException e) {
            return false;
        }
    }

    /** Kills the process, if it runs. */
    public void stop() {
        if (process == null || !process.isAlive()) {
            return;
        }
        process.destroyForcibly().onExit().join();
        // It has these sockets in /tmp, whatever its settings say.
        for (int i = 0; i < ports.size(); i++) {
            String name = PARTS.get(i / 2) + (i % 2 == 0 ? "-" : "-grpc-") + ports.get(i);
            new File("/tmp/seaweedfs-" + name + ".sock").delete();
        }
    }

    @Override
    public void close() {
        stop();
        Runtime.getRuntime().removeShutdownHook(stopAtExit);
    }
}
