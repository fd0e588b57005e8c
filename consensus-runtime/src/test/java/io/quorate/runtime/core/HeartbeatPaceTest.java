package io.quorate.runtime.core;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class HeartbeatPaceTest {

    @Test
    void theIntervalDoublesAfterTwentyTimeoutsWithoutWork() {
        HeartbeatPace pace = new HeartbeatPace(10, 50);
        pace.busy(7);
        assertThat(pace.intervalTicks(1_006)).isEqualTo(10);
        assertThat(pace.intervalTicks(1_007)).isEqualTo(20);
        pace.busy(5_000);
        assertThat(pace.intervalTicks(5_000)).isEqualTo(10);
    }

    @Test
    void aTimeoutOfFewerThanFiveHeartbeatsKeepsTheInterval() {
        assertThat(new HeartbeatPace(10, 49).intervalTicks(1_000_000)).isEqualTo(10);
    }
}
