package io.quorate.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.testing.Checkout;
import java.io.IOException;
import java.io.InputStream;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The rules that keep engines, transports, stores and the server from knowing each other. */
class ArchitectureTest {
    private static final long API_LINES_MAX = 10_840;

    private static final Map<String, Path> MODULES = Checkout.modules();

    private static List<ClassUses> quorate;

    @BeforeAll
    static void readClasses() throws IOException, URISyntaxException {
        quorate = ClassUses.ofQuorate();
        assertThat(quorate.size()).as("classes found").isGreaterThan(1_000);
    }

    @AfterAll
    static void freeClasses() {
        quorate = List.of();
    }

    @Test
    void usesIncludeAnnotationsExceptionsAndMembers() throws IOException {
        try (InputStream file = getClass().getResourceAsStream("ArchitectureTest.class")) {
            assertThat(ClassUses.of(file.readAllBytes()).uses())
                    .contains(
                            "org.junit.jupiter.api.Test",
                            "java.net.URISyntaxException",
                            "java.util.function.Consumer",
                            "java.util.regex.Pattern#compile");
        }
    }

    @Test
    void apiKnowsNothingButItself() {
        forbid(
                in("io.quorate.api.."),
                outside("io.quorate.api..", "java..", "javax.security.auth.x500", "org.jspecify.."));
    }

    @Test
    void apiHasNoThreadNoSocketAndNoParserOfKeys() {
        forbid(
                in("io.quorate.api.."),
                in("java.security.spec")
                        .or(matching("java.lang.Thread#(<init>|start.*|of[A-Z].*)|java.util.Timer"))
                        .or(matching("java.util.concurrent.(Executors|ForkJoinPool|.*PoolExecutor|.*#[a-z]+Async)"))
                        .or(matching("java.(net|nio.channels).*(Socket|Selector|Datagram).*")));
    }

    @Test
    void apiCanBeReadInAnHour() throws IOException {
        long lines = 0;
        try (Stream<Path> files = Files.walk(MODULES.get("consensus-api").resolve("src/main/java"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                lines += Files.readAllLines(file).size();
            }
        }
        assertThat(lines)
                .as("the lines of consensus-api; helpers belong in consensus-support")
                .isBetween(1_000L, API_LINES_MAX);
    }

    @Test
    void eachLayerKnowsOnlyThoseBelowIt() {
        List<String> layers = List.of(
                "consensus-api", "consensus-support", "consensus-host", "consensus-storage", "consensus-runtime");
        for (int i = 0; i < layers.size(); i++) {
            forbid(
                    ofModules(List.of(layers.get(i))),
                    in("io.quorate..").and(ofModules(layers.subList(0, i + 1)).negate()));
        }
    }

    @Test
    void enginesKnowTheHostAndNothingAboveIt() {
        for (String engine : List.of("consensus-mock", "consensus-paxos", "consensus-raft")) {
            Predicate<String> own = in(engine.replace("consensus-", "io.quorate.") + "..");
            forbid(
                    ofModules(List.of(engine)).and(name -> hasSource(engine, name)),
                    in("io.quorate..")
                            .and(own.or(ofModules(List.of("consensus-api", "consensus-support", "consensus-host")))
                                    .negate()));
        }
    }

    @Test
    void theRootShowsTheMission() {
        Map<String, Set<String>> byFolder = new TreeMap<>();
        for (Path module : MODULES.values()) {
            Path parent = Checkout.root().relativize(module.getParent());
            byFolder.computeIfAbsent(parent.toString(), _ -> new TreeSet<>())
                    .add(module.getFileName().toString());
        }
        assertThat(byFolder.get(""))
                .containsExactlyInAnyOrder(
                        "consensus-api",
                        "consensus-mock",
                        "consensus-paxos",
                        "consensus-raft",
                        "transport-inmemory",
                        "transport-grpc",
                        "transport-thrift",
                        "kv-storage-api",
                        "kv-rocksdb",
                        "server",
                        "it-tests",
                        "cli");
        assertThat(byFolder).containsOnlyKeys("", "addons", "kv-protocols", "packaging", "runtime", "testing", "tools");
    }

    /** The names in the packages of some modules. */
    private static Predicate<String> ofModules(List<String> artifacts) {
        Map<String, Boolean> byPackage = new HashMap<>();
        return name -> byPackage.computeIfAbsent(
                packageOf(name),
                each -> artifacts.stream().anyMatch(artifact -> hasSource(artifact, each + ".package-info")));
    }

    private static boolean hasSource(String artifact, String name) {
        String file = name.replaceAll("[$#].*", "").replace('.', '/') + ".java";
        return Files.exists(MODULES.get(artifact).resolve("src/main/java").resolve(file));
    }

    /** Its thread never ends, and keeps the class loader of the application that used it first. */
    @Test
    void theLibraryLeavesTheJdksTimerAlone() {
        forbid(
                in(
                        "io.quorate.api..",
                        "io.quorate.support..",
                        "io.quorate.runtime..",
                        "io.quorate.transport..",
                        "io.quorate.admin..",
                        "io.quorate.backup..",
                        "io.quorate.calls",
                        "io.quorate.client..",
                        "io.quorate.codec..",
                        "io.quorate.config..",
                        "io.quorate.micrometer..",
                        "io.quorate.opentelemetry..",
                        "io.quorate.prometheus..",
                        "io.quorate.spring.."),
                matching(".*CompletableFuture#(orTimeout|completeOnTimeout|delayedExecutor)"));
    }

    @Test
    void mockUsesTheApiAndTheHostAlone() {
        forbid(
                in("io.quorate.mock.."),
                outside(
                        "io.quorate.mock..",
                        "io.quorate.api..",
                        "io.quorate.support..",
                        "io.quorate.runtime..",
                        "java..",
                        "org.jspecify..",
                        "org.slf4j.."));
    }

    @Test
    void hostKnowsNoEngineTransportOrStore() {
        forbid(
                in("io.quorate.runtime.."),
                in(
                        "io.quorate.mock..",
                        "io.quorate.raft..",
                        "io.quorate.paxos..",
                        "io.quorate.transport..",
                        "io.quorate.kv..",
                        "io.quorate.server..",
                        "io.quorate.cli.."));
    }

    @Test
    void transportsKnowTheApiAndNotEachOther() {
        quorate.stream()
                .map(ClassUses::name)
                .filter(in("io.quorate.transport.."))
                .map(name -> "io.quorate.transport." + name.split("\\.", -1)[3] + "..")
                .distinct()
                .forEach(own -> forbid(
                        in(own),
                        oursOutside(own, "io.quorate.transport.net..", "io.quorate.api..", "io.quorate.support..")));
    }

    @Test
    void sharedTransportCodeKnowsNoTransport() {
        forbid(
                in("io.quorate.transport.net.."),
                outside(
                        "io.quorate.transport.net..",
                        "io.quorate.api..",
                        "io.quorate.support..",
                        "java..",
                        "javax.net.ssl..",
                        "org.jspecify..",
                        "org.slf4j.."));
    }

    @Test
    void serverAndCommandNameNoEngineTransportOrStore() {
        forbid(
                // Micronaut's definition of a bean names all interfaces of its class.
                in("io.quorate.server..", "io.quorate.cli..")
                        .and(name -> !name.endsWith("$Definition"))
                        // It watches a replica catch up with a building block of the cores.
                        .and(name -> !name.contains(".moves.ReplicaMover")),
                in(
                        "io.quorate.runtime",
                        "io.quorate.runtime.core..",
                        "io.quorate.runtime.host..",
                        "io.quorate.runtime.storage..",
                        "io.quorate.mock..",
                        "io.quorate.raft..",
                        "io.quorate.paxos..",
                        "io.quorate.transport..",
                        "io.quorate.kv.etcd..",
                        "io.quorate.kv.grpc..",
                        "io.quorate.kv.lua..",
                        "io.quorate.kv.resp..",
                        "io.quorate.kv.thrift..",
                        "io.quorate.kv.rocksdb.."));
    }

    @Test
    void clientProtocolKnowsNeitherClientNorServer() {
        forbid(
                in("io.quorate.kv.protocol.."),
                oursOutside(
                        "io.quorate.kv.protocol..",
                        "io.quorate.kv.v1..",
                        "io.quorate.admin.v1..",
                        "io.quorate.admin.wire",
                        "io.quorate.calls",
                        "io.quorate.kv.program",
                        "io.quorate.kv",
                        "io.quorate.api..",
                        "io.quorate.support.."));
        forbid(
                in("io.quorate.kv.etcd..", "io.quorate.kv.grpc..", "io.quorate.kv.resp..", "io.quorate.kv.thrift.."),
                in("io.quorate.kv.client..", "io.quorate.server.."));
    }

    @Test
    void clientKnowsItsCallsAndNoNetworkProtocol() {
        forbid(
                in("io.quorate.kv.client.."),
                oursOutside(
                        "io.quorate.kv.client..",
                        "io.quorate.calls",
                        "io.quorate.kv.protocol..",
                        "io.quorate.kv.v1..",
                        "io.quorate.kv.program",
                        "io.quorate.admin.v1..",
                        "io.quorate.kv",
                        "io.quorate.api..",
                        "io.quorate.support.."));
        Predicate<String> protocols =
                in("io.quorate.kv.etcd..", "io.quorate.kv.grpc..", "io.quorate.kv.resp..", "io.quorate.kv.thrift..");
        for (String protocol : List.of("grpc", "resp", "thrift")) {
            Predicate<String> own = in("io.quorate.kv." + protocol + "..");
            forbid(own, protocols.and(own.negate()));
        }
        // etcd's API runs on the same gRPC server.
        Predicate<String> etcd = in("io.quorate.kv.etcd..");
        forbid(etcd, protocols.and(outside("io.quorate.kv.etcd..", "io.quorate.kv.grpc")));
        forbid(etcd.and(outside("io.quorate.kv.etcd", "io.quorate.kv.etcd.json")), in("io.quorate.kv.grpc"));
    }

    @Test
    void remoteClientKnowsNoEngineAndNoStorage() {
        forbid(
                in("io.quorate.calls"),
                outside("io.quorate.calls", "io.quorate.api..", "io.quorate.support..", "java..", "org.jspecify.."));
        forbid(
                in("io.quorate.client.."),
                oursOutside(
                        "io.quorate.client..",
                        "io.quorate.calls",
                        "io.quorate.api..",
                        "io.quorate.support..",
                        "io.quorate.admin.wire",
                        "io.quorate.group.v1"));
    }

    @Test
    void adminPortKnowsNoKeys() {
        forbid(
                in("io.quorate.admin.."),
                oursOutside(
                        "io.quorate.admin..",
                        "io.quorate.api..",
                        "io.quorate.support..",
                        "io.quorate.runtime..",
                        "io.quorate.group.v1",
                        "io.quorate.kv.health",
                        "io.quorate.kv.v1"));
    }

    @Test
    void luaKnowsNothingOfQuorate() {
        forbid(in("io.quorate.kv.lua.."), oursOutside("io.quorate.kv.lua.."));
    }

    @Test
    void simulationCommandNamesNoEngine() {
        forbid(
                in("io.quorate.simulation.."),
                oursOutside(
                        "io.quorate.simulation..",
                        "io.quorate.api..",
                        "io.quorate.support..",
                        "io.quorate.bench..",
                        "io.quorate.cli..",
                        "io.quorate.runtime.host",
                        "io.quorate.server..",
                        "io.quorate.kv",
                        "io.quorate.kv.client..",
                        "io.quorate.testkit.history..",
                        "io.quorate.testkit.people..",
                        "io.quorate.testkit.race..",
                        "io.quorate.testkit.search..",
                        "io.quorate.testkit.sim.."));
    }

    @Test
    void serverAndCommandNeedNoTestKit() {
        forbid(in("io.quorate.server..", "io.quorate.cli.."), in("io.quorate.testkit..", "io.quorate.simulation.."));
    }

    @Test
    void productKnowsNoBenchmark() {
        onlyIn("io.quorate.bench..", "io.quorate.bench..", "io.quorate.simulation.compare");
    }

    @Test
    void benchmarkNamesNoEngineTransportOrStore() {
        forbid(
                in("io.quorate.bench.."),
                oursOutside(
                        "io.quorate.bench..",
                        "io.quorate.api..",
                        "io.quorate.support..",
                        "io.quorate.process..",
                        "io.quorate.cli..",
                        "io.quorate.config.reader",
                        "io.quorate.server.config..",
                        "io.quorate.server.node..",
                        "io.quorate.admin.status..",
                        "io.quorate.server.log..",
                        "io.quorate.kv",
                        "io.quorate.kv.state..",
                        "io.quorate.kv.client..",
                        "io.quorate.kv.protocol..",
                        "io.quorate.kv.v1..",
                        "io.quorate.admin.v1.."));
    }

    @Test
    void librariesStayWhereTheyBelong() {
        onlyIn("io.micronaut..", "io.quorate.server..");
        onlyIn("jakarta.inject..", "io.quorate.server..");
        onlyIn("org.springframework..", "io.quorate.spring..");
        onlyIn("org.rocksdb..", "io.quorate.kv.rocksdb..", "io.quorate.store.rocksdb");
        onlyIn("io.opentelemetry..", "io.quorate.opentelemetry", "io.quorate.spring");
        forbid(name -> true, in("io.opentelemetry.sdk.."));
        onlyIn("org.sqlite..", "io.quorate.store.sqlite");
        onlyIn("org.apache.thrift..", "io.quorate.transport.thrift..", "io.quorate.kv.thrift..");
        onlyIn(
                "io.netty..",
                "io.quorate.admin.port",
                "io.quorate.client.channel",
                "io.quorate.client.grpc",
                "io.quorate.transport.grpc..",
                "io.quorate.kv.etcd",
                "io.quorate.kv.etcd.json",
                "io.quorate.kv.grpc..",
                "io.quorate.kv.resp..",
                "io.quorate.kv.thrift..",
                "io.quorate.bench.transport..");
        onlyIn(
                "io.grpc..",
                "io.quorate.admin.port",
                "io.quorate.client.channel",
                "io.quorate.client.grpc",
                "io.quorate.transport.grpc..",
                "io.quorate.kv.etcd",
                "io.quorate.kv.etcd.migrate",
                "io.quorate.kv.etcd.service",
                "io.quorate.kv.etcd.traffic",
                "io.quorate.kv.grpc..");
    }

    /** Spring Boot 3.5 brings Netty 4.1; {@link SpringIT} runs the transport on it. */
    @Test
    void transportsAndClientsUseNothingThatIsNewInNetty42() {
        forbid(
                in("io.quorate.transport..", "io.quorate.client..", "io.quorate.kv.grpc..", "io.quorate.kv.thrift.."),
                in("io.netty..")
                        .and(matching("[^#]*(IoHandler|IoEventLoop|Ticker).*|.*ChannelOption#RECVBUF_ALLOCATOR")));
    }

    /** An application may have SLF4J 1.7. Only the server and the command bring their own. */
    @Test
    void libraryUsesNothingThatIsNewInSlf4j2() {
        Predicate<String> fluent = in("org.slf4j").and(matching(".*#(at[A-Z].*|.*ForLevel|.*Builder|.*Key)"));
        // EventLog checks the version before it calls this class.
        Predicate<String> guarded = name -> name.startsWith("io.quorate.runtime.group.EventLog$Pairs");
        forbid(
                outside("io.quorate.server..", "io.quorate.cli..").and(guarded.negate()),
                in("org.slf4j.event..", "org.slf4j.spi..").or(fluent));
    }

    @Test
    void coresAreDeterministic() {
        Predicate<String> cores = in("io.quorate.runtime").or(name -> name.contains(".core."));
        forbid(
                cores,
                in("java.util.concurrent..", "java.io..", "java.net..", "java.nio.file..", "java.nio.channels.."));
        forbid(cores, matching("java.lang.(System#(currentTimeMillis|nanoTime)|Math#random)"));
        forbid(cores, matching("java.(lang.Thread|util.Random|util.UUID)(\\$.*)?"));
    }

    @Test
    void nothingIsDeserializedByJava() {
        forbid(name -> true, "java.io.ObjectInputStream"::equals);
    }

    @Test
    void packagesHaveNoCycles() {
        Map<String, Set<String>> graph = new TreeMap<>();
        for (ClassUses type : quorate) {
            String own = packageOf(type.name());
            Set<String> used = graph.computeIfAbsent(own, any -> new TreeSet<>());
            type.uses().stream()
                    .filter(in("io.quorate.."))
                    .map(ArchitectureTest::packageOf)
                    .forEach(used::add);
            used.remove(own);
        }

        Set<String> cleared = new HashSet<>();
        graph.keySet().forEach(start -> assertNoCycle(graph, List.of(start), cleared));
    }

    private static void assertNoCycle(Map<String, Set<String>> graph, List<String> path, Set<String> cleared) {
        String last = path.get(path.size() - 1);
        for (String next : graph.getOrDefault(last, Set.of())) {
            if (!cleared.contains(next)) {
                assertThat(path).as("a chain of packages").doesNotContain(next);
                assertNoCycle(
                        graph, Stream.concat(path.stream(), Stream.of(next)).toList(), cleared);
            }
        }
        cleared.add(last);
    }

    @Test
    void namesSayWhatThingsAre() {
        assertThat(quorate.stream()
                        .map(ClassUses::name)
                        .filter(outside("io.quorate.kv.v1..", "io.quorate.admin.v1.."))
                        .filter(matching(".*(Impl|Utils|Manager|Helper)")))
                .isEmpty();
    }

    private static void onlyIn(String library, String... homes) {
        forbid(outside(homes), in(library));
    }

    /** Fails if a class of the first kind uses something of the second, or if there is none. */
    private static void forbid(Predicate<String> user, Predicate<String> used) {
        List<ClassUses> users =
                quorate.stream().filter(type -> user.test(type.name())).toList();
        assertThat(users).as("the classes of the rule").isNotEmpty();
        List<String> found = new ArrayList<>();
        for (ClassUses type : users) {
            type.uses().stream().filter(used).forEach(use -> found.add(type.name() + " uses " + use));
        }
        assertThat(found).isEmpty();
    }

    /** The names in some packages. Two dots at the end include the packages below. */
    private static Predicate<String> in(String... packages) {
        Predicate<String> any = name -> false;
        for (String each : packages) {
            String prefix = each.replace("..", "") + ".";
            boolean isDeep = each.endsWith("..");
            any = any.or(name -> name.startsWith(prefix) && (isDeep || name.indexOf('.', prefix.length()) < 0));
        }
        return any;
    }

    private static Predicate<String> outside(String... packages) {
        return in(packages).negate();
    }

    private static Predicate<String> oursOutside(String... homes) {
        return in("io.quorate..").and(outside(homes));
    }

    private static Predicate<String> matching(String pattern) {
        return Pattern.compile(pattern).asMatchPredicate();
    }

    private static String packageOf(String name) {
        return name.substring(0, name.lastIndexOf('.'));
    }
}
