package io.quorate.bench.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.bench.Arguments;
import io.quorate.bench.transport.TransportReport.Summary;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class TransportBenchmarkTest {

    @Test
    void measuresEveryTransportBesideBothBareEchoes() throws Exception {
        List<String> progress = new ArrayList<>();
        TransportOptions options = Arguments.parse(
                new TransportOptions(), "--batch=4 --size=64 --outstanding=16 --seconds=0.05 --warm-up=0 --rounds=2");

        TransportReport report = new TransportBenchmark(options, progress::add).run();

        assertThat(report.samples()).hasSize(5 * 2 * 2);
        assertThat(report.samples()).allSatisfy(sample -> {
            assertThat(sample.envelopesPerSecond()).isPositive();
            assertThat(sample.p50Micros()).isPositive();
            assertThat(sample.p99Micros()).isGreaterThanOrEqualTo(sample.p50Micros());
        });
        assertThat(report.warmUps()).hasSize(10);
        assertThat(report.summaries())
                .extracting(summary -> summary.measured().toString())
                .containsExactly(
                        "netty, 4 batches of 4",
                        "netty-frames, 4 batches of 4",
                        "grpc, 4 batches of 4",
                        "thrift, 4 batches of 4",
                        "inmemory, 4 batches of 4",
                        "netty, round trip",
                        "netty-frames, round trip",
                        "grpc, round trip",
                        "thrift, round trip",
                        "inmemory, round trip");
        for (Summary summary : report.summaries()) {
            boolean bare = NettyEcho.NAMES.contains(summary.measured().transport());
            assertThat(summary.comparisons()).hasSize(bare ? 0 : 2);
        }
        assertThat(progress).contains("round 1 of 2", "round 2 of 2");
    }

    @Test
    void acceptsValuesAtTheBounds() {
        TransportOptions options =
                Arguments.parse(new TransportOptions(), "--batch=1,4096 --size=4 --outstanding=4096 --rounds=1000");
        options.check();
        assertThat(options.rounds).isEqualTo(1_000);
    }
}
