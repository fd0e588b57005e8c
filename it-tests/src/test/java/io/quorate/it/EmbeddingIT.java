package io.quorate.it;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.process.UnusedPorts;
import io.quorate.testing.Checkout;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The example of an application that embeds an engine: it runs on any engine and transport on its class path. */
@Timeout(900)
@Tag("slow")
class EmbeddingIT {

    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource({"raft,grpc", "paxos,thrift"})
    void theClassPathChoosesEngineAndTransport(String engine, String transport)
            throws IOException, InterruptedException {
        String output =
                locks(engine, transport, "lock printer alice\nlock printer bob\nunlock printer alice\nwho printer\n");
        List<String> lines =
                output.lines().filter(line -> !line.startsWith("SLF4J")).toList();
        assertThat(lines).hasSize(5);
        assertThat(lines.get(0)).isEqualTo("node 1 leads");
        assertThat(lines.get(1)).startsWith("printer is held by alice, token ");
        assertThat(lines.get(2)).isEqualTo(lines.get(1));
        assertThat(lines.subList(3, 5)).containsOnly("printer is free");

        assertThat(locks(engine, transport, "lock printer bob\n"))
                .as("in the folder it left")
                .contains("printer is held by bob");
        String other = engine.equals("raft") ? "paxos" : "raft";
        assertThat(locks(other, transport, "who printer\n"))
                .as("with another engine")
                .contains("wrong engine")
                .contains(engine);
    }

    private String locks(String engine, String transport, String input) throws IOException, InterruptedException {
        Path output = Files.createTempFile(directory, "out", ".txt");
        Process process = new ProcessBuilder(OutsideProjects.java(
                        "-cp",
                        classPath(engine, transport),
                        "io.quorate.examples.locks.LocksMain",
                        "1",
                        directory.resolve("data").toString(),
                        "localhost:" + UnusedPorts.find(1).get(0)))
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try (OutputStream in = process.getOutputStream()) {
            in.write(input.getBytes(UTF_8));
        }
        if (!process.waitFor(180, TimeUnit.SECONDS)) {
            process.destroyForcibly();
            throw new AssertionError("it did not end: " + Files.readString(output));
        }
        return Files.readString(output);
    }

    /** The example, the libraries of the server, and the modules that the example needs. */
    private static String classPath(String engine, String transport) throws IOException {
        Set<String> ours = Set.of(
                "consensus-api",
                "consensus-support",
                "consensus-host",
                "consensus-storage",
                "consensus-runtime",
                "consensus-" + engine,
                "transport-net",
                "transport-" + transport);
        Path root = Quorate.root();
        try (Stream<Path> jars = Files.list(root.resolve("cli/target/quorate/lib"))) {
            return jars.map(Path::toString)
                    .filter(jar -> !jar.contains("logback"))
                    .filter(jar -> isForeign(jar) || ours.contains(module(jar)))
                    .collect(Collectors.joining(
                            File.pathSeparator,
                            root.resolve("examples/locks/target/classes") + File.pathSeparator,
                            ""));
        }
    }

    private static boolean isForeign(String jar) {
        return !Checkout.modules().containsKey(module(jar));
    }

    /** A jar's name without its version. */
    private static String module(String jar) {
        return Path.of(jar).getFileName().toString().replaceFirst("-[0-9].*", "");
    }
}
