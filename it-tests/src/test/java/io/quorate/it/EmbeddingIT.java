package io.quorate.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.process.UnusedPorts;
import io.quorate.testing.Checkout;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An application that names no engine and no transport runs on those of its class path. */
@Timeout(900)
@Tag("slow")
class EmbeddingIT {

    private static final String PROGRAM = """
            package com.example.counter;
            import io.quorate.api.*;
            class Main {
                static void main(String[] args) {
                    var counter = new Counter();
                    var folder = java.nio.file.Path.of(args[0]);
                    var limits = SubmitLimits.DEFAULT.withTimeout(java.time.Duration.ofMinutes(2));
                    var builder = Replica.builder(NodeId.of(1), Member.voters(args[1]), folder, counter);
                    try (Replica replica = builder.limits(limits).start()) {
                        IO.println("sum " + replica.typed(counter).submit(5L).toCompletableFuture().join());
                    }
                }
            }
            """;

    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource({"raft,grpc", "paxos,thrift"})
    void theClassPathChoosesEngineAndTransport(String engine, String transport)
            throws IOException, InterruptedException {
        compile(classPath(engine, transport));

        assertThat(count(engine, transport)).contains("sum 5");
        assertThat(count(engine, transport)).as("in the folder it left").contains("sum 10");
        String other = engine.equals("raft") ? "paxos" : "raft";
        assertThat(count(other, transport))
                .as("with another engine")
                .contains("wrong engine")
                .contains(engine);
    }

    private void compile(String classPath) throws IOException {
        Path main = Files.writeString(directory.resolve("Main.java"), PROGRAM);
        Path counter = Quorate.root().resolve("examples/counter/src/main/java/com/example/counter/Counter.java");
        String[] arguments = {"-proc:none", "-cp", classPath, "-d", "" + directory, "" + main, "" + counter};
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments))
                .isZero();
    }

    private String count(String engine, String transport) throws IOException, InterruptedException {
        Path output = Files.createTempFile(directory, "out", ".txt");
        Process process = new ProcessBuilder(OutsideProjects.java(
                        "-cp",
                        classPath(engine, transport),
                        "com.example.counter.Main",
                        directory.resolve("data").toString(),
                        "localhost:" + UnusedPorts.find(1).get(0)))
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        if (!process.waitFor(180, TimeUnit.SECONDS)) {
            process.destroyForcibly();
            throw new AssertionError("it did not end: " + Files.readString(output));
        }
        return Files.readString(output);
    }

    /** The program, the libraries of the server, and the modules that the program needs. */
    private String classPath(String engine, String transport) throws IOException {
        Set<String> ours = Set.of(
                "consensus-api",
                "consensus-support",
                "consensus-host",
                "consensus-storage",
                "consensus-runtime",
                "consensus-" + engine,
                "transport-net",
                "transport-" + transport);
        try (Stream<Path> jars = Files.list(Quorate.root().resolve("cli/target/quorate/lib"))) {
            return jars.map(Path::toString)
                    .filter(jar -> !jar.contains("logback"))
                    .filter(jar -> isForeign(jar) || ours.contains(module(jar)))
                    .collect(Collectors.joining(File.pathSeparator, directory + File.pathSeparator, ""));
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
