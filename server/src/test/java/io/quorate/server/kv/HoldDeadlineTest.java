package io.quorate.server.kv;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class HoldDeadlineTest {

    private final AtomicLong clock = new AtomicLong();
    private final HoldDeadline deadline = new HoldDeadline(clock::get);

    private Duration leftAfter(int parts, Duration each) {
        for (int i = 0; i < parts; i++) {
            clock.addAndGet(each.toNanos());
            deadline.partSent();
        }
        return Duration.ofNanos(deadline.nanosLeft());
    }

    @Test
    void steadyScanLosesNoTime() {
        assertThat(leftAfter(100_000, Duration.ofSeconds(1))).hasMinutes(10);
    }

    @Test
    void fastScanSavesNoTimeForALaterStall() {
        assertThat(leftAfter(100_000, Duration.ofMillis(1))).hasMinutes(10);
    }

    @Test
    void slowScanRunsOutOfTime() {
        assertThat(leftAfter(60, Duration.ofSeconds(11))).isZero();
    }
}
