package io.quorate.bench.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The short form of {@code quorate bench snapshot}; it does not check times. */
class SnapshotBenchmarkTest {

    @TempDir
    Path directory = Path.of("");

    @ParameterizedTest
    @ValueSource(strings = {"memory", "rocksdb"})
    void snapshotThatIsTakenDuringWritesMakesAnEmptyStoreEqual(String store) throws Exception {
        SnapshotBenchmark.Result result =
                new SnapshotBenchmark(store, 2 << 20, Duration.ofMillis(100), line -> {}).run(directory);

        assertThat(result.equal()).isTrue();
        assertThat(result.snapshotBytes()).isGreaterThan(2 << 20);
        assertThat(result.during().batches()).isPositive();
        assertThat(result.during().maxMillis())
                .isGreaterThanOrEqualTo(result.during().p99Millis())
                .isGreaterThanOrEqualTo(result.beginMillis());
        try (Stream<Path> left = Files.list(directory)) {
            assertThat(left).isEmpty();
        }
    }
}
