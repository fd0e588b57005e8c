package io.quorate.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class AmountTest {

    @Test
    void onlyOneThingIsSingular() {
        assertThat(Amount.of(0, "entries")).isEqualTo("0 entries");
        assertThat(Amount.of(1, "entries")).isEqualTo("1 entry");
        assertThat(Amount.of(1, "processors")).isEqualTo("1 processor");
        assertThat(Amount.of(1, "bytes checked")).isEqualTo("1 byte checked");
    }

    @Test
    void aMomentAgoIsNotZeroSeconds() {
        assertThat(Amount.ago(Duration.ofMillis(300))).isEqualTo("300 ms ago");
        assertThat(Amount.ago(Duration.ofMillis(7_300))).isEqualTo("7 s ago");
    }
}
