package io.quorate.bench.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.bench.Arguments;
import io.quorate.bench.answer.Answer;
import io.quorate.bench.report.Machine;
import io.quorate.bench.throughput.ClusterReport;
import io.quorate.bench.throughput.Combination;
import io.quorate.bench.throughput.LeaderFailure;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class EndlessFailOverTest {

    private static ClusterReport withPause(double millis) {
        EngineOptions options = Arguments.parse(new EngineOptions(), "--engines=raft");
        options.check();
        ClusterReport.Observations seen = new ClusterReport.Observations();
        Combination raft = options.combinations().get(0);
        seen.warmUps().add(new ClusterReport.ClusterWarmUp(raft, 1, 0, true));
        seen.failOvers().add(new ClusterReport.FailOver(raft, 1, LeaderFailure.PROCESS, millis));
        return ClusterReport.of(Machine.now(line -> {}), null, options, seen, List.of());
    }

    @Test
    void itFailsTheRun() {
        assertThat(withPause(300).isGood()).isTrue();

        ClusterReport report = withPause(Double.POSITIVE_INFINITY);
        assertThat(report.isGood()).isFalse();
        Answer answer = Objects.requireNonNull(report.answer());
        assertThat(answer.problems()).hasSize(1).allMatch(problem -> problem.contains("NO END"));
    }
}
