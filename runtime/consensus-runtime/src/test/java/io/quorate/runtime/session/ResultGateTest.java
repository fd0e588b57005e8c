package io.quorate.runtime.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.runtime.host.ManualLanes;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ResultGateTest {

    private final ManualLanes lanes = new ManualLanes();
    private boolean isRoomShort;
    private final ResultGate gate = new ResultGate(() -> isRoomShort, lanes);
    private int wakes;

    private boolean passesAt(long millis) {
        return gate.tryPass(TimeUnit.MILLISECONDS.toNanos(millis), () -> wakes++);
    }

    @Test
    void onlyTenCommandsASecondPassWhileRoomIsShort() {
        assertThat(passesAt(0)).isTrue();

        isRoomShort = true;
        assertThat(passesAt(99)).isFalse();
        assertThat(passesAt(100)).isTrue();
        assertThat(passesAt(101)).isFalse();

        isRoomShort = false;
        assertThat(passesAt(101)).isTrue();
    }

    @Test
    void aClosedGateWakesItsQueueOnceForEachWait() {
        isRoomShort = true;
        for (int wait = 1; wait <= 2; wait++) {
            assertThat(passesAt(0)).isFalse();
            assertThat(passesAt(0)).isFalse();

            lanes.pass(TimeUnit.MILLISECONDS.toNanos(10));

            assertThat(wakes).isEqualTo(wait);
        }
    }
}
