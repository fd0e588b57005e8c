package io.quorate.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumingThat;

import io.quorate.process.UnusedPorts;
import io.quorate.testing.Checkout;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * The projects that the guides show, outside the tree: each has only its own build file and the modules as they are
 * published.
 */
@Timeout(1_800)
@Tag("slow")
class OutsideIT {

    private static final List<String> PROJECTS = List.of(
            "client",
            "counter",
            "election",
            "engine",
            "inventory",
            "orders",
            "program",
            "shards",
            "shop",
            "signups",
            "store",
            "transfers",
            "transport");

    @TempDir
    Path directory;

    @Test
    void everyBuildFileBuildsAndTestsItsProject() throws IOException, InterruptedException {
        for (String project : PROJECTS) {
            OutsideProjects.copy(project, directory.resolve(project));
        }
        OutsideProjects.aggregate(directory, PROJECTS);

        String built = OutsideProjects.run(directory, "", maven());

        assertThat(built).contains("BUILD SUCCESS");
        assertThat(testsRun(built)).as(built).hasSizeGreaterThan(3).doesNotContain(0);
        assertThat(counted("5\n7\n")).contains("node 1 leads").contains("\n12\n");
        assertCounterBringsOnlyItsOwnParts();
        assertShopSellsOnTheOtherEngineAndTransport();
        assertEngineRunsInSimAndCompare();
        assumingThat(NetworkNamespace.isAvailable(), this::assertCounterStartsBeyondLoopback);
    }

    private void assertCounterBringsOnlyItsOwnParts() {
        assertThat(List.of(
                        directory.resolve("counter/target/dependency").toFile().list()))
                .map(jar -> jar.replaceFirst("-[0-9].*", ""))
                .filteredOn(Checkout.modules()::containsKey)
                .containsExactlyInAnyOrder(
                        "consensus-api",
                        "consensus-support",
                        "consensus-host",
                        "consensus-storage",
                        "consensus-runtime",
                        "consensus-paxos",
                        "transport-net",
                        "transport-thrift");
    }

    private void assertShopSellsOnTheOtherEngineAndTransport() throws IOException, InterruptedException {
        Path shop = directory.resolve("shop");
        List<Integer> ports = UnusedPorts.find(2);
        String java = ("-cp target/classes:target/dependency/* -Dquorate.cluster.members=localhost:%d"
                        + " -Dquorate.client_port.listen=localhost:%d -Dquorate.admin.listen= -Dquorate.client.timeout=2m"
                        + " -Dquorate.consensus.engine=paxos -Dquorate.consensus.transport=thrift com.example.shop.")
                .formatted(ports.get(0), ports.get(1));
        Process replica = new ProcessBuilder(OutsideProjects.java((java + "ShopReplica").split(" ", -1)))
                .directory(shop.toFile())
                .redirectOutput(Redirect.DISCARD)
                .redirectError(Redirect.INHERIT)
                .start();
        try {
            List<String> client = OutsideProjects.java((java + "ShopClient order-1 A1 ann").split(" ", -1));
            assertThat(OutsideProjects.run(shop, "", client)).contains("Ticket[seat=A1, customer=ann, guest=null]");
        } finally {
            replica.destroyForcibly().waitFor();
        }
    }

    private void assertEngineRunsInSimAndCompare() throws IOException, InterruptedException {
        Path built = directory.resolve("engine/target");
        Map<String, String> plugins =
                Map.of("QUORATE_PLUGINS", built.resolve("classes") + ":" + built.resolve("test-classes"));
        for (String words :
                List.of("sim --engine primary --seeds 2", "compare --engines primary,raft --course plain --times 1")) {
            Quorate.Result result = Quorate.run(directory, plugins, words.split(" ", -1));
            assertThat(result.exit()).as(result.out() + result.err()).isZero();
            assertThat(result.out()).contains("primary");
        }
    }

    private void assertCounterStartsBeyondLoopback() throws IOException {
        String arguments = "-cp target/classes:target/dependency/* com.example.counter.CounterMain 1 n1 host1:7001";
        try (NetworkNamespace network = new NetworkNamespace(directory)) {
            Process counter = network.java(directory.resolve("counter"), Map.of(), arguments.split(" ", -1));
            network.awaitOutput(counter, "node 1 leads");
        }
    }

    /** Each goal by its version here: a Maven of another version has others by itself. */
    private List<String> maven() throws IOException {
        String here = Files.readString(Quorate.root().resolve("pom.xml"));
        String surefire = pinned("surefire", Files.readString(example("store/pom.xml")));
        assertThat(surefire).isEqualTo(pinned("surefire", here));
        List<String> command = OutsideProjects.maven(directory);
        command.add("-o");
        command.add("-Denforcer.rules=requireUpperBoundDeps");
        command.add("-DincludeScope=runtime");
        command.add("-Dquorate.kv.operations=2000");
        if (!Boolean.getBoolean("quorate.soak")) {
            // The shop runs the same check, in fewer worlds.
            command.add("-Dtest=*Test,!CounterTest#isDeterministicAndItsSnapshotsAreComplete");
            command.add("-Dsurefire.failIfNoSpecifiedTests=false");
        }
        for (String goal : List.of(
                "enforcer:enforce",
                "resources:resources",
                "compiler:compile",
                "resources:testResources",
                "compiler:testCompile",
                "surefire:test",
                "dependency:copy-dependencies")) {
            String[] words = goal.split(":", -1);
            command.add("org.apache.maven.plugins:maven-"
                    + words[0]
                    + "-plugin:"
                    + pinned(words[0], here)
                    + ":"
                    + words[1]);
        }
        return command;
    }

    private static String pinned(String plugin, String pom) {
        Matcher version = Pattern.compile("maven-" + plugin + "-plugin</artifactId>\\s*<version>([^<]+)<")
                .matcher(pom);
        assertThat(version.find()).as("a version of " + plugin).isTrue();
        return version.group(1);
    }

    private static Path example(String name) {
        return Quorate.root().resolve("examples").resolve(name);
    }

    private static List<Integer> testsRun(String output) {
        return Pattern.compile("(?m)Tests run: (\\d+).*Time elapsed")
                .matcher(output)
                .results()
                .map(result -> Integer.valueOf(result.group(1)))
                .toList();
    }

    /** What one replica of the counter prints when it is given these lines. */
    private String counted(String lines) throws IOException, InterruptedException {
        Path counter = directory.resolve("counter");
        return OutsideProjects.run(
                counter,
                lines,
                OutsideProjects.java(
                        "-cp",
                        "target/classes:target/dependency/*",
                        "com.example.counter.CounterMain",
                        "1",
                        "data",
                        "localhost:" + UnusedPorts.find(1).get(0)));
    }
}
