package io.quorate.runtime.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class HeartbeatPaceTest {

    private static final Duration TICK = Duration.ofMillis(10);

    @Test
    void theIntervalDoublesAfterTwentyTimeoutsWithoutWork() {
        HeartbeatPace pace = new HeartbeatPace(TICK, 10, 50);
        pace.busy(7);
        assertThat(pace.intervalTicks(1_006)).isEqualTo(10);
        assertThat(pace.intervalTicks(1_007)).isEqualTo(20);
        pace.busy(5_000);
        assertThat(pace.intervalTicks(5_000)).isEqualTo(10);
    }

    @Test
    void aTimeoutOfFewerThanFiveHeartbeatsKeepsTheInterval() {
        assertThat(new HeartbeatPace(TICK, 10, 49).intervalTicks(1_000_000)).isEqualTo(10);
    }

    @Test
    void rareHeartbeatsKeepTheirInterval() {
        assertThat(new HeartbeatPace(TICK, 25, 500).intervalTicks(1_000_000)).isEqualTo(50);
        assertThat(new HeartbeatPace(TICK, 26, 500).intervalTicks(1_000_000)).isEqualTo(26);
    }
}
