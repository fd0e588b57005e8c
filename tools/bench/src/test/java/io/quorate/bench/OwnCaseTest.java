package io.quorate.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.quorate.api.BenchmarkWorkload;
import io.quorate.api.Codec;
import io.quorate.api.StateMachine;
import io.quorate.api.TypedStateMachine;
import io.quorate.cli.Cli;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A user's state machine, settings and network. Of times, only lower bounds are asserted. */
@Tag("slow")
class OwnCaseTest {

    @TempDir
    private Path folder;

    private static final class Sum extends TypedStateMachine<Long, Long> {
        private final String salt;
        private long sum;

        Sum(String salt) {
            super(Codec.LONG, Codec.LONG);
            this.salt = salt;
        }

        @Override
        protected Long execute(Long amount) {
            if (amount == 0) {
                throw new IllegalArgumentException("nothing to add");
            }
            sum += amount;
            return sum;
        }

        @Override
        protected void save(DataOutputStream out) throws IOException {
            out.writeLong(sum);
            out.writeUTF(sum == 0 ? "" : salt);
        }

        @Override
        protected void load(DataInputStream in) throws IOException {
            sum = in.readLong();
            in.readUTF();
        }
    }

    /** Every second command is rejected. */
    static class Sums implements BenchmarkWorkload<Long> {
        private long count;

        @Override
        public StateMachine newStateMachine(Path own) {
            return new Sum("");
        }

        @Override
        public Long nextCommand(Random random) {
            return count++ % 2;
        }
    }

    /** Its state depends on the node. */
    static final class LocalSums extends Sums {
        @Override
        public StateMachine newStateMachine(Path own) {
            return new Sum(own.toString());
        }
    }

    private String run(Class<? extends BenchmarkWorkload<?>> workload, String options) {
        return Bench.run(
                workload,
                new PrintStream(OutputStream.nullOutputStream(), true, StandardCharsets.UTF_8),
                Stream.concat(
                                Stream.of(options.split(" ", -1)),
                                Stream.of(
                                        "--seconds=0.3",
                                        "--warm-up=0",
                                        "--dir=" + folder,
                                        "--json=" + folder.resolve("out.json")))
                        .toArray(String[]::new));
    }

    private List<JsonObject> reported(String list) throws IOException {
        return JsonParser.parseString(Files.readString(folder.resolve("out.json")))
                .getAsJsonObject()
                .getAsJsonArray(list)
                .asList()
                .stream()
                .map(JsonElement::getAsJsonObject)
                .toList();
    }

    private List<Double> figures(String list, String name) throws IOException {
        return reported(list).stream().map(each -> each.get(name).getAsDouble()).toList();
    }

    @Test
    void bothEnginesRunOnTheLinksAndDisksAndAgree() throws IOException {
        String text = run(Sums.class, "--rtt=1-2=20ms,40ms --sync=15ms --outstanding=4 --rounds=1");

        assertThat(figures("samples", "p50Micros")).hasSize(2).allMatch(micros -> micros >= 35_000);
        assertThat(figures("samples", "bytesPerOp")).allMatch(bytes -> bytes > 2);
        assertThat(figures("failOvers", "pauseMillis")).hasSize(2).allMatch(pause -> pause >= 80);
        assertThat(text)
                .startsWith("One round is too few to compare raft and paxos.")
                .contains("The replicas agreed after 4 of 4 cases.")
                .containsPattern("The state machine rejected [45]\\d % of the operations")
                .contains("Modelled: round trips of 20 ms (1-2), 40 ms (1-3)");
        assertThat(folder.toFile().list()).containsExactly("out.json");
    }

    @Test
    void replicasInProcessesGetTheSameCaseAndASilentLeaderCostsTheTimeout() throws IOException {
        run(
                Sums.class,
                "--processes --engines=raft --transports=thrift --rtt=20ms --sync=15ms"
                        + " --outstanding=1 --rounds=1 --fail-over=machine"
                        + " --set=election_timeout_min=2s --set=election_timeout_max=2500ms");

        assertThat(figures("samples", "p50Micros")).singleElement().matches(micros -> micros >= 35_000);
        assertThat(figures("failOvers", "pauseMillis")).singleElement().matches(pause -> pause >= 1_700);
        assertThat(reported("checks"))
                .extracting(check ->
                        check.getAsJsonObject("agreement").get("verdict").getAsString())
                .containsExactly("EQUAL", "EQUAL");
    }

    @Test
    void readsUseALeaseOnlyIfLeasesAreOn() throws IOException {
        run(
                Sums.class,
                "--engines=raft --rtt=50ms --reads=100 --outstanding=1 --rounds=1 --fail-over=none"
                        + " --vary=lease_reads=false,true");

        List<Double> bytes = figures("summaries", "bytesPerOp");
        assertThat(bytes.get(1)).as("a read under a lease sends nothing").isLessThan(bytes.get(0) / 2);
    }

    @Test
    void compressionGainsNothingOnCommandsThatAreNotTheUsers() throws IOException {
        String words = "bench --engines=raft --sizes=10000 --outstanding=4 --vary=compression=none,zstd"
                + " --seconds=0.3 --warm-up=0 --rounds=1 --fail-over=none --json=";

        assertThat(Cli.run((words + folder.resolve("out.json")).split(" ", -1)).exit())
                .isZero();
        assertThat(figures("summaries", "bytesPerOp")).hasSize(2).allMatch(bytes -> bytes > 5_000);
    }

    @Test
    void replicasThatDifferFailTheRun() {
        assertThatThrownBy(() -> run(LocalSums.class, "--engines=raft --outstanding=4 --rounds=1"))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("With raft, the replicas DIFFER after 1 B, 4 outstanding")
                .hasMessageNotContaining("[consensus]");
    }
}
