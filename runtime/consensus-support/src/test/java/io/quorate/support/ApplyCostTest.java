package io.quorate.support;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ApplyCostTest {

    private static final long MILLI = 1_000_000;

    private final ApplyCost cost = new ApplyCost();

    @Test
    void oneSlowBatchOutweighsManyQuickOnes() {
        cost.onBatch(4_000, 0, MILLI);
        cost.onBatch(20, 0, 200 * MILLI);

        assertThat(cost.window()).isBetween(20, 22);
    }

    @Test
    void groupsThatWaitForAThreadTakeShortTurns() {
        cost.onBatch(100, 500 * MILLI, 100 * MILLI);

        assertThat(cost.batchMax()).isEqualTo(10);
    }

    @Test
    void batchesGrowIfTheirCostDoesNotDependOnTheirSize() {
        cost.onBatch(10, 0, 300 * MILLI);
        for (int i = 0; i < 30; i++) {
            cost.onBatch(cost.batchMax(), 0, 300 * MILLI);
        }

        assertThat(cost.batchMax()).isGreaterThan(1_000);
    }

    @Test
    void onlyALastingSlownessMakesAQueueTooLong() {
        ApplyCost measured = new ApplyCost();
        measured.onBatch(1, 0, 1_000_000_000);
        assertThat(measured.exceeds(100, 1_000_000_000))
                .as("after a cold batch")
                .isFalse();

        for (int i = 0; i < 20; i++) {
            measured.onBatch(100, 0, 100_000_000);
        }
        measured.onBatch(1, 0, 2_000_000_000);

        assertThat(measured.exceeds(900, 1_000_000_000)).as("after a pause").isFalse();
        assertThat(measured.exceeds(1_100, 1_000_000_000)).isTrue();
    }
}
