package io.quorate.bench.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.quorate.bench.report.Machine;
import io.quorate.cli.Cli;
import io.quorate.process.UnusedPorts;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class KubernetesBenchmarkTest {

    @TempDir
    private Path folder;

    @Test
    void eachRoundOnANewClusterIsReported() throws IOException {
        Path json = folder.resolve("out.json");
        Cli bench = Cli.run(
                "bench",
                "server",
                "--kubernetes",
                "--nodes=1",
                "--stores=memory",
                "--rounds=2",
                "--seconds=0.2",
                "--timeout=60",
                "--data=" + folder,
                "--json=" + json);

        assertThat(bench.exit()).as(bench.out() + bench.err()).isZero();
        assertThat(bench.out()).contains("raft/grpc/memory: 1024 B, 8 outstanding");
        JsonObject report = JsonParser.parseString(Files.readString(json)).getAsJsonObject();
        assertThat(report.getAsJsonArray("rounds").asList()).hasSize(2);
        JsonObject first = report.getAsJsonArray("rounds").get(0).getAsJsonObject();
        assertThat(first.get("opsPerSecond").getAsDouble()).isPositive();
        assertThat(first.get("cpuMicrosPerOp").getAsDouble()).isPositive();
        JsonObject costs = first.getAsJsonObject("costsPerOp");
        assertThat(costs.get("loggedBytes").getAsDouble()).isPositive();
        assertThat(costs.get("storedRows").getAsDouble()).isPositive();
        assertThat(costs.get("storedBytes").getAsDouble()).isGreaterThan(1024);
        assertThat(costs.get("allocatedBytes").getAsDouble()).isPositive();
    }

    @Test
    void anEndpointThatDoesNotAnswerIsNamed() throws IOException {
        String address = "127.0.0.1:" + UnusedPorts.find(1).get(0);
        Cli bench = Cli.run("bench", "server", "--kubernetes", "--etcd-endpoints=http://" + address);

        assertThat(bench.exit()).isEqualTo(6);
        assertThat(bench.err()).contains("etcd's API is not served at " + address);
    }

    @Test
    void writesThatTheWatchHasMissedFailTheRun() {
        KubernetesReport.Round round = new KubernetesReport.Round(1, 100, 1, 2, 3, 0, Map.of(), 0, "", 7);
        StringWriter text = new StringWriter();

        assertThat(new KubernetesReport(Machine.now(), "a:1", 1, 1024, 8, List.of(round)).print(new PrintWriter(text)))
                .isFalse();
        assertThat(text.toString()).contains("the watch MISSED 7 writes");
    }
}
