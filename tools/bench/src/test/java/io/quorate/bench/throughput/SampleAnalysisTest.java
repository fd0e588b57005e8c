package io.quorate.bench.throughput;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.bench.load.Cost;
import io.quorate.bench.throughput.ClusterReport.Breakdown;
import io.quorate.bench.throughput.ClusterReport.Comparison;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SampleAnalysisTest {

    private static final Combination RAFT = new Combination("raft", "grpc", "memory", 1);
    private static final Combination MOCK = new Combination("mock", "grpc", "memory", 1);
    private static final Workload LOAD = Workload.closed(128, 64);

    private final List<Sample> samples = new ArrayList<>();
    private final List<Breakdown> breakdowns = new ArrayList<>();

    private void sample(Combination combination, int round, double perSecond, long failures) {
        sample(combination, round, perSecond, failures, Map.of());
    }

    private void sample(Combination combination, int round, double perSecond, long failures, Map<Cost, Double> costs) {
        samples.add(new Sample(
                new Sample.Case(combination, LOAD),
                round,
                1,
                perSecond,
                1,
                2,
                3,
                4,
                5,
                6,
                7,
                costs,
                0,
                failures,
                failures == 0 ? "nothing failed" : "Unknown",
                List.of()));
    }

    private Comparison comparison() {
        return new SampleAnalysis(samples, breakdowns, 0.99).comparison(LOAD, RAFT, MOCK);
    }

    @Test
    void medianOfACostLeavesOutTheSamplesThatLackIt() {
        sample(RAFT, 1, 100, 0, Map.of(Cost.MESSAGES, 4.0));
        sample(RAFT, 2, 100, 0, Map.of(Cost.MESSAGES, Double.NaN));
        sample(RAFT, 3, 100, 0, Map.of(Cost.MESSAGES, 6.0));

        assertThat(new SampleAnalysis(samples, breakdowns, 0.99)
                        .summary(new Sample.Case(RAFT, LOAD))
                        .orElseThrow()
                        .costsPerOp())
                .containsEntry(Cost.MESSAGES, 5.0)
                .containsEntry(Cost.SYNCS, Double.NaN);
    }

    @Test
    void ratioIsReportedWhereEverythingWasDone() {
        for (int round = 1; round <= 5; round++) {
            sample(RAFT, round, 2_000 + round, 0);
            sample(MOCK, round, 1_000 - round, 0);
        }
        assertThat(comparison().verdict())
                .isEqualTo("128 B, 64 outstanding, throughput: raft/grpc/memory is 2.00–2.02 ×" + " mock/grpc/memory");
    }

    @Test
    void noRatioIsReportedWhereOperationsFailed() {
        for (int round = 1; round <= 3; round++) {
            sample(RAFT, round, 2_000, 0);
            sample(MOCK, round, 1_000, round == 2 ? 396 : 0);
        }
        assertThat(comparison().throughput()).isNull();
        assertThat(comparison().p99()).isNull();
        assertThat(comparison().verdict())
                .isEqualTo("128 B, 64 outstanding: NO RATIO between raft/grpc/memory and"
                        + " mock/grpc/memory, since 396 operations of mock/grpc/memory"
                        + " failed, in 1 of 3 starts: Unknown");
    }

    @Test
    void noRatioIsReportedWhereAClusterBrokeDown() {
        sample(MOCK, 1, 1_000, 0);
        breakdowns.add(new Breakdown(RAFT, 1, "nobody leads"));
        assertThat(comparison().throughput()).isNull();
        assertThat(comparison().verdict()).contains("raft/grpc/memory broke down in round 1: nobody leads");
        SampleAnalysis analysis = new SampleAnalysis(samples, breakdowns, 0.99);
        assertThat(analysis.summary(new Sample.Case(RAFT, LOAD))).isEmpty();
        assertThat(analysis.summary(new Sample.Case(MOCK, LOAD))).isPresent();
    }
}
