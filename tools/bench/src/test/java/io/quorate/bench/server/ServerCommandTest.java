package io.quorate.bench.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.Cli;
import io.quorate.server.node.TestNodes;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class ServerCommandTest {

    @TempDir
    private Path folder;

    private static Cli bench(String... options) {
        List<String> all = new ArrayList<>(List.of("bench", "server", "--keys=501"));
        all.addAll(List.of(options));
        return Cli.run(all.toArray(String[]::new));
    }

    @Test
    void serversOfItsOwnAreMeasuredInProcesses() throws IOException {
        Path data = Files.createDirectory(folder.resolve("data"));
        Cli bench = bench(
                "--nodes=1",
                "--stores=memory",
                "--set=heartbeat_interval=50ms",
                "--outstanding=4",
                "--rates=50",
                "--distribution=zipfian",
                "--seconds=0.2",
                "--warm-up=0",
                "--data=" + data,
                "--report=" + folder.resolve("out.html"),
                "--json=" + folder.resolve("out.json"));

        assertThat(bench.exit()).as(bench.out() + bench.err()).isZero();
        assertThat(bench.out())
                .contains("raft/grpc/memory  128 B, 4 outstanding ")
                .contains("raft/grpc/memory  128 B, 4 outstanding, 100 % reads")
                .contains("raft/grpc/memory  128 B, 4 outstanding, 50 % reads")
                .contains("raft/grpc/memory  128 B, 4 outstanding, transactions")
                .contains("raft/grpc/memory  128 B, 50/s");
        assertThat(bench.err())
                .contains("round 1 of 1: raft/grpc/memory in processes ")
                .contains("new values of 128 B for 501 keys, zipfian");
        assertThat(Files.readString(folder.resolve("out.json")))
                .contains("\"transactions\": true")
                .contains("\"count\": 501")
                .contains("\"p99Micros\":");
        assertThat(folder.resolve("out.html")).isNotEmptyFile();
        assertThat(data).isEmptyDirectory();
    }

    @Test
    void runningClusterGetsAVerdictAndKeepsNothing() throws IOException {
        try (TestNodes nodes = TestNodes.replicated(folder, 1)) {
            Cli bench = bench(
                    "--endpoints=" + nodes.address(1),
                    "--outstanding=1,4",
                    "--seconds=0.2",
                    "--within=60000",
                    "--json=" + folder.resolve("out.json"));

            assertThat(bench.exit()).as(bench.out() + bench.err()).isZero();
            assertThat(bench.out())
                    .contains("mock/inmemory/memory  128 B, 1 outstanding")
                    .containsPattern("Fine for [\\d,]+ writes of 128 bytes a second: half of them")
                    .containsPattern("Fine for [\\d,]+ transactions of 128 bytes a second")
                    .contains("Plan with half of these figures")
                    .contains("A single write takes ")
                    .containsPattern("128 B, 1 outstanding +- +- +\\S+ +- +-( +\\S+){3}\\R");
            assertThat(Files.readString(folder.resolve("out.json")))
                    .contains("\"handOvers\": null", "\"allocatedBytes\": null");
            assertThat(families(nodes)).doesNotContain("bench");

            Cli interrupted = interrupted(nodes, () -> {});
            assertThat(interrupted.exit()).isEqualTo(1);
            assertThat(interrupted.err()).contains("bench: interrupted");
            assertThat(families(nodes)).doesNotContain("bench");

            String address = nodes.address(1);
            assertThat(interrupted(nodes, () -> nodes.stop(1)).err())
                    .containsPattern("bench-\\w+ may still be there, '\\S+ kv drop-cf bench-\\w+ --endpoints "
                            + address
                            + "' removes it");
        }
    }

    /** A long run that is interrupted once it has created its column family, and after a failure. */
    private static Cli interrupted(TestNodes nodes, Runnable failure) {
        String endpoints = "--endpoints=" + nodes.address(1);
        FutureTask<Cli> run = new FutureTask<>(() -> bench(endpoints, "--seconds=600", "--timeout=8"));
        Thread thread = new Thread(run, "interrupted");
        thread.start();
        TestNodes.await(() -> families(nodes).contains("bench"));
        failure.run();
        thread.interrupt();
        try {
            return run.get(2, TimeUnit.MINUTES);
        } catch (InterruptedException | ExecutionException | TimeoutException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void clusterThatIsDownIsReportedAsByOtherCommands() throws IOException {
        // Bound, so that nobody else has the port, but not listening.
        try (Socket port = new Socket()) {
            port.bind(new InetSocketAddress("localhost", 0));
            String endpoint = "localhost:" + port.getLocalPort();
            Cli bench = bench("--endpoints=" + endpoint, "--timeout=1");
            assertThat(bench.exit()).isEqualTo(6);
            assertThat(bench.err()).contains("no server at " + endpoint + " (connection refused); is it started");
        }
    }

    @Test
    void clusterThatDoesNotKeepUpIsReportedAndKeepsNothingEither() throws IOException {
        try (TestNodes nodes = TestNodes.standalone(folder, "memory")) {
            Cli bench = bench(
                    "--endpoints=" + nodes.address(1),
                    "--operations=put",
                    "--rates=1000000",
                    "--seconds=0.2",
                    "--within=60000");

            assertThat(bench.exit()).as(bench.err()).isEqualTo(1);
            assertThat(bench.out())
                    .contains("standalone/none/memory  128 B, 1000000/s")
                    .contains("NOT fine for writes of 128 bytes, 1000000 a second: only ");
            assertThat(families(nodes)).doesNotContain("bench");
        }
    }

    private static String families(TestNodes nodes) {
        Cli families = Cli.run("kv", "--endpoints=" + nodes.address(1), "list-cf");
        assertThat(families.exit()).isZero();
        return families.out();
    }

    @Test
    void wrongOptionsAreNamed() {
        assertRefused(
                "--stores is for a cluster that this command starts", "--stores=memory", "--endpoints=localhost:1");
        assertRefused("name two --engines", "--engines=raft", "--endpoints=localhost:1");
        assertRefused("unknown engine 'rift'", "--engines=rift");
        assertRefused("transport 'inmemory' does not cross processes", "--transports=inmemory");
        assertRefused("--connections 0 is not between 1 and 1024", "--connections=0");
        assertRefused("--operations", "--operations=scan");
        assertRefused("there is no cluster in " + folder, "--dir=" + folder);
    }

    private static void assertRefused(String why, String... options) {
        Cli bench = bench(options);
        assertThat(bench.exit()).as(bench.out()).isEqualTo(2);
        assertThat(bench.err()).contains(why);
    }
}
