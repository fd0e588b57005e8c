package io.quorate.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.testing.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The dependencies that the server, the command and the benchmark bring to their users, and the scopes. */
class ServerScopesTest {

    private static final Map<String, Path> MODULES = Checkout.modules();

    private static final Set<String> SWAPPED = Set.of(
            "consensus-mock",
            "consensus-paxos",
            "consensus-raft",
            "transport-inmemory",
            "transport-grpc",
            "transport-thrift",
            "kv-etcd",
            "kv-grpc",
            "kv-resp",
            "kv-thrift",
            "kv-rocksdb");

    /** Modules and libraries for the command alone. An application that embeds a node must not get them. */
    private static final Set<String> OF_THE_COMMAND =
            Set.of("cli", "backup-s3", "bench", "process", "picocli", "jline", "bcpkix-jdk18on", "bcprov-jdk18on");

    private record Dependency(String artifact, String scope) {}

    @Test
    void swappedModulesAreThereAtRunTimeOnly() throws IOException {
        for (String user : List.of("server", "cli")) {
            assertThat(dependencies(user))
                    .filteredOn(dependency -> SWAPPED.contains(dependency.artifact()))
                    .as(user)
                    .isNotEmpty()
                    .allMatch(dependency -> !dependency.scope().equals("compile"));
        }
    }

    @Test
    void commandHasEverythingThatAConfigMayName() throws IOException {
        assertThat(broughtBy("cli")).containsAll(SWAPPED);
    }

    @Test
    void benchmarkStandsAboveTheCommand() throws IOException {
        assertThat(broughtBy("bench")).contains("cli").containsAll(SWAPPED);
        assertThat(broughtBy("cli")).doesNotContain("bench");
    }

    @Test
    void shippedCommandsNeedNoTestLibrary() throws IOException {
        assertThat(broughtBy("distribution"))
                .contains("simulation", "bench")
                .doesNotContain("testkit", "junit-jupiter-api", "assertj-core");
    }

    @Test
    void clientProtocolsBringTheClientAtCompileTime() throws IOException {
        for (String protocol : List.of("kv-grpc", "kv-thrift")) {
            assertThat(dependencies(protocol)).contains(new Dependency("kv-client", "compile"));
        }
    }

    @Test
    void embeddedNodeBringsNothingOfTheCommand() throws IOException {
        assertThat(broughtBy("server"))
                .contains("consensus-raft", "transport-grpc", "kv-grpc", "kv-rocksdb")
                .doesNotContainAnyElementsOf(OF_THE_COMMAND);
        assertThat(broughtBy("bench")).as("names in this test").containsAll(OF_THE_COMMAND);
    }

    @Test
    void remoteClientBringsNoEngineAndNoStorage() throws IOException {
        assertThat(broughtBy("consensus-client"))
                .filteredOn(MODULES::containsKey)
                .containsOnly(
                        "consensus-client", "client-calls", "admin-protocol", "consensus-support", "consensus-api");
        assertThat(broughtBy("kv-thrift")).noneMatch(artifact -> artifact.startsWith("grpc"));
    }

    /** The run-time dependencies of a module, direct and indirect. */
    private static Set<String> broughtBy(String module) throws IOException {
        Set<String> found = new TreeSet<>();
        addBroughtBy(module, found);
        return found;
    }

    private static void addBroughtBy(String artifact, Set<String> found) throws IOException {
        if (!found.add(artifact) || !MODULES.containsKey(artifact)) {
            return;
        }
        for (Dependency dependency : dependencies(artifact)) {
            if (!dependency.scope().equals("test")) {
                addBroughtBy(dependency.artifact(), found);
            }
        }
    }

    private static Path pom(String module) {
        return MODULES.get(module).resolve("pom.xml");
    }

    private static List<Dependency> dependencies(String module) throws IOException {
        return Pattern.compile("<dependency>(.*?)</dependency>", Pattern.DOTALL)
                .matcher(Files.readString(pom(module)))
                .results()
                .map(found -> found.group(1))
                .map(text -> new Dependency(element(text, "artifactId", ""), element(text, "scope", "compile")))
                .toList();
    }

    private static String element(String text, String name, String otherwise) {
        Matcher matcher =
                Pattern.compile("<" + name + ">([^<]*)</" + name + ">").matcher(text);
        return matcher.find() ? matcher.group(1) : otherwise;
    }
}
