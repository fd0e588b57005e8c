package io.quorate.runtime.verdict;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class UndoBudgetTest {

    /** The number of the first failure that is taken for a flood; 0 if none of a thousand is. */
    private static int firstOfFlood(long undoMillis, long everyMillis) {
        UndoBudget budget = new UndoBudget();
        for (int number = 1; number <= 1_000; number++) {
            if (budget.spend(MILLISECONDS.toNanos(undoMillis), MILLISECONDS.toNanos(number * everyMillis))) {
                return number;
            }
        }
        return 0;
    }

    @Test
    void threeFailuresOfAHugeStateAreNoFlood() {
        assertThat(firstOfFlood(60_000, 60_000)).isEqualTo(4);
    }

    @Test
    void failuresThatTakeLessThanHalfOfTheTimeAreNoFlood() {
        assertThat(firstOfFlood(975, 2_000)).isZero();
        assertThat(firstOfFlood(975, 1_000)).isEqualTo(12);
    }

    @Test
    void verdictsCountEvenIfUndoingIsFree() {
        assertThat(firstOfFlood(0, 10)).isEqualTo(252);
    }
}
