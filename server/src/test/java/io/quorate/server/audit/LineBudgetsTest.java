package io.quorate.server.audit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LineBudgetsTest {
    @Test
    void floodOfOneUserIsCountedAndCostsNoOtherItsLines() {
        LineBudgets budgets = new LineBudgets();
        assertThat(IntStream.rangeClosed(1, 100).filter(position -> budgets.admits("blog", 1 << 10, position)))
                .hasSize(32);
        assertThat(budgets.admits("shop", 1 << 10, 101)).isTrue();
        assertThat(budgets.endPeriod()).containsExactly(new LineBudgets.LeftOut("blog", 68, 33, 100));
        assertThat(budgets.admits("blog", 1 << 10, 102)).isTrue();
    }
}
