package io.quorate.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A Linux network namespace without a route to the outside, in which the manual's hosts have addresses that are not
 * loopback's. Closing it kills its processes.
 */
final class NetworkNamespace implements AutoCloseable {

    private static final String HOSTS = """
            127.0.0.1 localhost
            192.0.2.1 host1 bank-1.bank
            192.0.2.2 host2
            192.0.2.3 host3
            """;
    private static final String SET_UP = "ip link set lo up; for i in 1 2 3; do ip addr add 192.0.2.$i/32 dev lo; done";

    private final Path hosts;
    private final Process holder;
    private final Map<Process, Path> logs = new LinkedHashMap<>();

    NetworkNamespace(Path directory) throws IOException {
        hosts = Files.writeString(directory.resolve("hosts"), HOSTS);
        holder = unshare(SET_UP + "; echo ready; exec cat");
        assertThat(holder.inputReader().readLine()).isEqualTo("ready");
    }

    static boolean isAvailable() throws InterruptedException {
        try {
            return unshare(SET_UP + "; command -v nsenter").waitFor() == 0;
        } catch (IOException notInstalled) {
            return false;
        }
    }

    private static Process unshare(String script) throws IOException {
        return new ProcessBuilder("unshare", "-rn", "sh", "-ec", script)
                .redirectErrorStream(true)
                .start();
    }

    /** Starts a JVM in the namespace. */
    Process java(Path folder, Map<String, String> environment, String... arguments) throws IOException {
        List<String> command =
                new ArrayList<>(List.of("nsenter", "--preserve-credentials", "-U", "-n", "-t", "" + holder.pid()));
        command.addAll(OutsideProjects.java("-Djdk.net.hosts.file=" + hosts));
        command.addAll(List.of(arguments));
        Path log = Files.createTempFile(folder, "out", ".txt");
        ProcessBuilder builder = new ProcessBuilder(command).directory(folder.toFile());
        builder.environment().putAll(environment);
        Process process =
                builder.redirectOutput(log.toFile()).redirectErrorStream(true).start();
        logs.put(process, log);
        return process;
    }

    /** Waits until a process has printed the text, and returns its output. */
    String awaitOutput(Process process, String text) {
        File log = logs.get(process).toFile();
        Polling.await(() -> !process.isAlive() || contentOf(log).contains(text));
        assertThat(contentOf(log)).contains(text);
        return contentOf(log);
    }

    @Override
    public void close() {
        logs.keySet().forEach(process -> process.destroyForcibly().onExit().join());
        holder.destroyForcibly();
    }
}
