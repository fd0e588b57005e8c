package io.quorate.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.NodeId;
import io.quorate.backup.archive.Identities;
import io.quorate.server.config.Config;
import io.quorate.server.config.ConfigReader;
import io.quorate.server.config.NodeConfigs;
import io.quorate.server.node.Node;
import io.quorate.testing.Checkout;
import io.quorate.testing.s3.S3Server;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The {@link HostApplication} runs on the lowest versions in the guide's table of libraries, and each of its parts
 * names the libraries that are older.
 */
@Tag("slow")
class LibraryVersionsIT {

    private static final Pattern ROW = Pattern.compile("(?m)^\\| ([^|]+) \\|[^|]+\\| (\\d[\\d.-]+) \\|$");

    private static final String GRPC_FOR_CLIENTS = "gRPC for clients";
    private static final String NETTY_FOR_TLS = "Netty for TLS";

    /** Versions shortly before the lowest ones. */
    private static final Map<String, String> OLDER = Map.of(
            "Protobuf",
            "4.33.6",
            "gRPC",
            "1.67.1",
            "Netty",
            "4.1.51",
            "Guava",
            "19.0",
            "Thrift",
            "0.13.0",
            "zstd-jni",
            "1.3.8-1",
            "Micrometer",
            "1.0.6",
            "sqlite-jdbc",
            "3.36.0.3",
            "AWS SDK",
            "2.31.31");

    private static final String SERVER = """
            [deployment]
            mode = "standalone"
            [kv]
            store = "memory"
            [server]
            data_dir = "server"
            listen = "127.0.0.1:0"
            thrift_listen = "127.0.0.1:0"
            tls_certificate = "node-1.crt"
            tls_key = "node-1.key"
            [http]
            listen = "off"
            """;

    @TempDir
    static Path folder;

    private static Map<String, String> table;
    private static Map<String, List<Path>> classPaths;
    private static Node server;

    @BeforeAll
    static void prepare() throws IOException, InterruptedException {
        table = ROW.matcher(Files.readString(Checkout.root().resolve("docs/library/BUILD.md")))
                .results()
                .collect(Collectors.toMap(row -> row.group(1), row -> row.group(2)));
        classPaths = HostClassPaths.resolve(folder, applications());
        new TlsFixture(folder).issue();
        startServer();
    }

    @AfterAll
    static void stopServer() {
        if (server != null) {
            server.close();
        }
    }

    private static Map<String, Map<String, String>> applications() {
        Map<String, String> lowest = new HashMap<>(table);
        lowest.keySet().removeAll(List.of(GRPC_FOR_CLIENTS, NETTY_FOR_TLS));
        Map<String, String> clients = with(lowest, "gRPC", table.get(GRPC_FOR_CLIENTS));
        return Map.of(
                "lowest",
                lowest,
                "lowest-for-clients",
                clients,
                "newest-grpc",
                with(without(lowest, "gRPC"), "Netty", table.get(NETTY_FOR_TLS)),
                "older-netty-for-tls",
                with(without(lowest, "gRPC"), "Netty", "4.1.111"),
                "older-zstd",
                with(lowest, "zstd-jni", OLDER.get("zstd-jni")),
                "mixed-netty",
                with(without(lowest, "gRPC"), "Netty", "4.1.69"),
                "older-protobuf",
                with(clients, "Protobuf", OLDER.get("Protobuf")),
                "older",
                without(OLDER, "Protobuf"));
    }

    private static Map<String, String> with(Map<String, String> versions, String library, String version) {
        Map<String, String> changed = new HashMap<>(versions);
        changed.put(library, version);
        return changed;
    }

    private static Map<String, String> without(Map<String, String> versions, String library) {
        Map<String, String> changed = new HashMap<>(versions);
        changed.remove(library);
        return changed;
    }

    private static void startServer() throws IOException {
        Path file = Files.writeString(folder.resolve("server.toml"), SERVER);
        Config config = new ConfigReader().read(file, Map.of(), List.of());
        assertThat(config.mistakes()).isEmpty();
        server = Node.start(NodeConfigs.of(config, NodeId.of(1)));
        for (String protocol : List.of("grpc", "thrift")) {
            Files.writeString(
                    folder.resolve(protocol + "-server.txt"),
                    server.clientAddress(protocol).orElseThrow());
        }
    }

    @Test
    void replicasRunOnTheLowestVersions() throws Exception {
        assertWorks("lowest", "grpc", "thrift", "admin", "metrics", "sqlite");
    }

    @Test
    void clientsRunOnTheLowestVersions() throws Exception {
        assertWorks("lowest-for-clients", "grpc-client", "thrift-client");
    }

    @Test
    void backupsReachS3OnTheLowestVersions(@TempDir Path objects) throws Exception {
        try (S3Server s3 = S3Server.start(objects)) {
            configureBackups(s3.settings());

            assertWorks("lowest", "s3");
        }
    }

    @Test
    void theNewestGrpcRunsOnTheLowestVersionsOfItsLibraries() throws Exception {
        assertWorks("newest-grpc", "grpc", "admin", "grpc-client");
    }

    @Test
    void allCodeLinksWithTheLowestVersions() throws Exception {
        assertThat(missingLinks("lowest", "(?!kv-grpc|consensus-client).*")).isEmpty();
        assertThat(missingLinks("lowest-for-clients", "(kv-grpc|consensus-client).*"))
                .isEmpty();
    }

    private static List<String> missingLinks(String application, String jarNames) throws Exception {
        MissingLinks links = new MissingLinks(classPaths.get(application));
        List<String> missing = new ArrayList<>();
        for (Path jar : classPaths.get(application)) {
            if (jar.getFileName().toString().matches(jarNames)) {
                missing.addAll(links.of(jar));
            }
        }
        // It is loaded only with SLF4J 2.
        missing.removeIf(link -> link.startsWith("io.quorate.runtime.group.EventLog$Pairs: "));
        return missing;
    }

    @Test
    void eachPartNamesAllOfItsOlderLibraries() throws Exception {
        configureBackups(Map.of("endpoint", "http://127.0.0.1:1"));
        String said =
                run("older", "grpc", "thrift", "admin", "metrics", "sqlite", "s3", "grpc-client", "thrift-client");

        assertNames(said, "grpc", "gRPC", "Netty", "Guava", "zstd-jni");
        assertNames(said, "thrift", "Thrift", "zstd-jni");
        assertNames(said, "admin", "gRPC", "Netty", "Guava");
        assertNames(said, "metrics", "Micrometer");
        assertNames(said, "sqlite", "sqlite-jdbc");
        assertNames(said, "s3", "AWS SDK");
        assertNames(said, "grpc-client", GRPC_FOR_CLIENTS, "Netty", "Guava");
        assertNames(said, "thrift-client", "Thrift");
        assertThat(refusal(said, "admin")).contains("quorate-shaded");
        assertThat(refusal(said, "grpc-client")).doesNotContain("quorate-shaded");
    }

    @Test
    void eachPartWithMessagesNamesAnOlderProtobuf() throws Exception {
        String[] parts = {"grpc", "thrift", "admin", "grpc-client", "thrift-client"};
        String said = run("older-protobuf", parts);

        for (String part : parts) {
            assertNames(said, part, "Protobuf");
        }
    }

    /** Its BOM leaves the classes for epoll at Quorate's version. */
    @Test
    void anOlderNettyIsRefusedOnlyWhereGrpcConnects() throws Exception {
        String said = run("mixed-netty", "grpc", "grpc-client", "thrift-client");

        for (String part : List.of("grpc", "grpc-client")) {
            assertThat(refusal(said, part)).contains("Netty " + table.get("Netty") + " or later", "4.1.69");
        }
        assertThat(said).contains("thrift-client works");
    }

    @Test
    void aClientNamesANettyThatIsTooOldForTls() throws Exception {
        assertThat(refusal(run("older-netty-for-tls", "grpc-client"), "grpc-client"))
                .contains("Netty " + table.get(NETTY_FOR_TLS) + " or later", "4.1.111");
    }

    @Test
    void anOlderLibraryIsNotRefusedWhileNothingNeedsIt() throws Exception {
        assertWorks("older-zstd", "uncompressed-thrift");
    }

    private static void configureBackups(Map<String, String> store) throws IOException {
        List<String> lines = new ArrayList<>();
        lines.add("url=s3://" + S3Server.BUCKET + "/host");
        lines.add("recipients=" + Identities.generate().recipient());
        store.forEach((key, value) -> lines.add("s3_" + key + "=" + value));
        Files.write(folder.resolve("backups.txt"), lines);
    }

    private static void assertWorks(String application, String... parts) throws Exception {
        String said = run(application, parts);
        for (String part : parts) {
            assertThat(said.lines()).as(said).contains(part + " works");
        }
        assertThat(said).doesNotContain("NoSuchMethodError", "NoClassDefFoundError");
    }

    private static void assertNames(String said, String part, String... rows) {
        for (String row : rows) {
            String library = row.replaceFirst(" for .*", "");
            assertThat(refusal(said, part))
                    .contains(library + " " + table.get(row) + " or later is needed")
                    .contains("-" + OLDER.get(library), "upgrade it");
        }
    }

    private static String refusal(String said, String part) {
        return said.lines()
                .filter(line -> line.startsWith(part + " is refused: "))
                .findFirst()
                .orElseThrow(() -> new AssertionError(part + " is not refused: " + said));
    }

    private static String run(String application, String... parts) throws Exception {
        String classPath = Stream.concat(
                        classPaths.get(application).stream(),
                        Stream.of(Checkout.root().resolve("it-tests/target/test-classes")))
                .map(Path::toString)
                .collect(Collectors.joining(File.pathSeparator));
        // The verifier loads classes that the code never reaches.
        List<String> command = OutsideProjects.java(
                "-XX:+BytecodeVerificationRemote", "-cp", classPath, HostApplication.class.getName());
        command.addAll(List.of(parts));
        return OutsideProjects.run(folder, "", command);
    }
}
