package io.quorate.bench.load;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class OutcomesTest {

    private final Outcomes outcomes = new Outcomes();

    @Test
    void countsWhatWasDoneAndNamesEachReasonOfFailures() {
        assertThat(outcomes.failureReasons()).isEqualTo("nothing failed");
        outcomes.add(Outcome.DONE, 0);
        outcomes.add(Outcome.refused("full"), 0);
        assertThat(outcomes.failureReasons()).isEqualTo("full");
        outcomes.add(Outcome.refused("late"), 0);
        outcomes.add(Outcome.refused("full"), 0);

        assertThat(outcomes.done()).isEqualTo(1);
        assertThat(outcomes.failures()).isEqualTo(3);
        assertThat(outcomes.failureReasons()).isEqualTo("2 × full; 1 × late");
    }

    @Test
    void reasonsStayFew() {
        for (int i = 0; i < 100; i++) {
            outcomes.add(Outcome.refused("call " + i), 0);
        }
        assertThat(outcomes.failureReasons())
                .isEqualTo("1 × call 0; 1 × call 1; 1 × call 2; 1 × call 3; 96 × other reasons");
    }

    @Test
    void recordsLatenciesOnlyAfterRecordingHasStarted() {
        outcomes.add(Outcome.DONE, 1);
        outcomes.startRecording();
        outcomes.add(Outcome.DONE, TimeUnit.SECONDS.toNanos(3));

        assertThat(outcomes.latencies().getTotalCount()).isEqualTo(1);
        assertThat(outcomes.latencies().getMaxValue()).isGreaterThanOrEqualTo(TimeUnit.SECONDS.toNanos(3) * 99 / 100);
    }
}
