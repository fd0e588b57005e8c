package io.quorate.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.BufferedOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The README's counter, with its own config file, in each usual packaging. */
@Timeout(600)
@Tag("slow")
class ReadmeCounterIT {

    private static final String SHARED = "consensus-(api|support|host|storage|runtime|config)|transport-net|tomlj"
            + "|protobuf|zstd|slf4j-api|jspecify";

    private static final String RAFT_AND_GRPC =
            SHARED + "|consensus-raft|transport-grpc|grpc|netty|guava|failureaccess|gson|perfmark|proto-google";

    private static final String PAXOS_AND_THRIFT = SHARED + "|consensus-paxos|transport-thrift|libthrift";

    private static final String PROGRAM = """
            package app;
            import io.quorate.api.*;
            import io.quorate.config.*;
            import java.io.*;
            import java.nio.file.*;
            import java.time.*;
            import java.util.*;
            public class Main {
                public static void main(String[] args) throws Exception {
                    %s
                    System.out.println("sum " + sum);
                    System.in.read();
                }
            }
            """;

    @TempDir
    Path directory;

    private ManualPage readme;

    @BeforeEach
    void readPage() throws IOException, InterruptedException {
        assumeTrue(NetworkNamespace.isAvailable(), "no network namespace can be created");
        readme = ManualPage.read("README.md");
    }

    @Test
    void countsWithTheOtherEngineAndTransport() throws IOException {
        String other = config(0).replaceAll("= \"\\w+\" +# or ", "= ");
        assertThat(other).contains("= \"paxos\"", "= \"thrift\"");

        assertCounts(other, PAXOS_AND_THRIFT);
    }

    @Test
    void countsOnThreeMachinesWithTls() throws IOException, InterruptedException {
        String init = firstMatch("`quorate (init [^`]+)`", readme.text());
        Quorate.Result keys = Quorate.run(directory, init.split(" ", -1));
        assertThat(keys.exit()).as(keys.err()).isZero();

        assertCounts(config(1), RAFT_AND_GRPC);
    }

    @Test
    void fatJarThatHidesATransportNamesTheCause() throws IOException {
        String path = compile() + fatJar(jars(RAFT_AND_GRPC + "|transport-thrift|libthrift"));
        try (NetworkNamespace network = new NetworkNamespace(directory)) {
            Process replica = start(network, 1, config(0), "-cp", path, "app.Main");
            assertThat(network.awaitOutput(replica, "META-INF/services")).contains("'grpc' is unknown");
        }
    }

    /** One replica runs on the class path, one on the module path, and one from a fat jar. */
    private void assertCounts(String config, String jars) throws IOException {
        String classes = compile();
        String path = classes + String.join(File.pathSeparator, jars(jars));
        String fat = classes + fatJar(jars(jars));
        try (NetworkNamespace network = new NetworkNamespace(directory)) {
            List<Process> replicas = List.of(
                    start(network, 1, config, "-p", path, "--module=app/app.Main"),
                    start(network, 2, config, "-cp", fat, "app.Main"),
                    start(network, 3, config, "-cp", path, "app.Main"));
            assertThat(replicas)
                    .map(replica -> firstMatch("sum (\\d+)", network.awaitOutput(replica, "sum ")))
                    .containsExactlyInAnyOrder("5", "10", "15");
        }
    }

    private Process start(NetworkNamespace network, int id, String config, String... arguments) throws IOException {
        Path machine = Files.createDirectory(directory.resolve("host" + id));
        Files.writeString(machine.resolve("counter.toml"), config);
        Files.createSymbolicLink(machine.resolve("tls"), directory.resolve("keys/tls"));
        // Three cold JVMs beside other tests may need longer than usual for their first command.
        return network.java(machine, Map.of("QUORATE_NODE", "" + id, "QUORATE_SUBMIT_TIMEOUT", "2m"), arguments);
    }

    private String config(int index) {
        return readme.ofKind("toml").get(index).code();
    }

    /** Compiles the counter as a module, and returns the start of a path. */
    private String compile() throws IOException {
        String body = readme.ofKind("java")
                .getFirst()
                .code()
                // On a loaded machine, the others may start later than a command waits.
                .replace("long sum", "replica.awaitLeader(Duration.ofMinutes(2)); long sum");
        Path main = Files.writeString(directory.resolve("Main.java"), PROGRAM.replace("%s", body));
        Path module =
                Files.writeString(directory.resolve("module-info.java"), "module app { requires io.quorate.config; }");
        String classes = directory.resolve("classes").toString();
        String modules = String.join(File.pathSeparator, jars(SHARED));
        String[] arguments = {"-proc:none", "-p", modules, "-d", classes, "" + module, "" + main};
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments))
                .isZero();
        return classes + File.pathSeparator;
    }

    /** In descending order, so that grpc-util precedes grpc-core as it does in Maven's. */
    private static List<String> jars(String names) throws IOException {
        try (Stream<Path> all = Files.list(Quorate.root().resolve("cli/target/quorate/lib"))) {
            return all.filter(jar -> jar.getFileName().toString().matches("(" + names + ")-.*"))
                    .map(Path::toString)
                    .sorted(Comparator.reverseOrder())
                    .toList();
        }
    }

    /** Keeps the first file of each name, as Maven Shade does by default. */
    private Path fatJar(List<String> jars) throws IOException {
        Path fat = directory.resolve("fat.jar");
        Set<String> names = new HashSet<>();
        try (ZipOutputStream out = new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(fat)))) {
            out.setLevel(Deflater.NO_COMPRESSION);
            for (String jar : jars) {
                try (ZipFile in = new ZipFile(jar)) {
                    for (ZipEntry entry : in.stream().toList()) {
                        if (names.add(entry.getName())) {
                            out.putNextEntry(new ZipEntry(entry.getName()));
                            in.getInputStream(entry).transferTo(out);
                        }
                    }
                }
            }
        }
        return fat;
    }

    private static String firstMatch(String regex, String text) {
        return Pattern.compile(regex)
                .matcher(text)
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
    }
}
