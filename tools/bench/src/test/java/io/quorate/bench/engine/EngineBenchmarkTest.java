package io.quorate.bench.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.bench.Arguments;
import io.quorate.bench.throughput.ClusterReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class EngineBenchmarkTest {

    @TempDir
    private Path folder;

    @Test
    void measuresEveryCaseOnceInEachRoundAndLeavesNothingBehind() throws Exception {
        List<String> progress = new ArrayList<>();
        EngineOptions options =
                options("--engines=raft,mock --storage=memory,wal --rates=200 --reads=0,50 --seconds=0.05");

        ClusterReport report = EngineBenchmark.run(options, progress::add);

        assertThat(report.samples()).hasSize(4 * 4);
        assertThat(report.samples()).allSatisfy(sample -> {
            assertThat(sample.opsPerSecond()).isPositive();
            assertThat(sample.p50Micros()).isPositive();
            assertThat(sample.maxMicros()).isGreaterThanOrEqualTo(sample.p999Micros());
        });
        assertThat(report.summaries()).hasSize(16);
        assertThat(report.comparisons()).hasSize(4 * 6);
        assertThat(report.comparisons().get(0).verdict())
                .isEqualTo("16 B, 4 outstanding, throughput: one round is too few to"
                        + " compare raft/inmemory/memory and"
                        + " mock/inmemory/memory");
        assertThat(report.warmUps()).hasSize(16);
        assertThat(progress).contains("round 1 of 1: raft/inmemory/wal");
        assertThat(files()).isEmpty();
    }

    @Test
    void transportThatStaysInOneProcessCannotReachOthers() {
        assertThatThrownBy(() -> options("--processes --transports=inmemory"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("--transports inmemory does not cross processes");
    }

    private EngineOptions options(String words) {
        EngineOptions options = Arguments.parse(
                new EngineOptions(),
                words + " --sizes=16 --outstanding=4 --warm-up=0 --fail-over=none --rounds=1 --dir=" + folder);
        options.check();
        return options;
    }

    private List<Path> files() throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.toList();
        }
    }
}
