package io.quorate.bench.switching;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import org.junit.jupiter.api.Test;

class EngineComparisonTest {

    private static EngineComparison rates(double... rates) {
        return EngineComparison.of(Arrays.stream(rates)
                        .mapToObj(rate -> new StretchSample("", rate, 1, 1, 1))
                        .toList())
                .get(0);
    }

    @Test
    void ratioIsOfTheSecondEngineToTheFirst() {
        EngineComparison rates = rates(100, 200, 100, 200, 100, 200);
        assertThat(rates.first()).isEqualTo(100);
        assertThat(rates.second()).isEqualTo(200);
        assertThat(rates.ratio()).hasToString("2.00 (2.00–2.00)");
    }

    @Test
    void steadyDriftIsNoDifference() {
        assertThat(rates(1, 2, 4, 8, 16, 32).ratio()).hasToString("1.00 (1.00–1.00)");
    }

    @Test
    void oneChangeGivesNoRatio() {
        assertThat(rates(1, 2).ratio()).isNull();
    }
}
