package io.quorate.runtime.core;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PriorityTest {

    @Test
    void aLowerPriorityWaitsLongerUpToTwice() {
        assertThat(Priority.electionTicks(60, Priority.MAX)).isEqualTo(60);
        assertThat(Priority.electionTicks(60, 50)).isEqualTo(90);
        assertThat(Priority.electionTicks(60, 0)).isEqualTo(120);
    }

    @Test
    void onlyZeroNeverLeads() {
        assertThat(Priority.mayLead(0)).isFalse();
        assertThat(Priority.mayLead(1)).isTrue();
    }
}
