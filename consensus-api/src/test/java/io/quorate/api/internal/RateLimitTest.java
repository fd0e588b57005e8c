package io.quorate.api.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class RateLimitTest {
    private static final long SECOND = 1_000_000_000;

    @Test
    void turnsFollowEachOtherAndOnlyABurstOfUnusedTimeIsMadeUp() {
        RateLimit limit = new RateLimit(100, Duration.ofSeconds(1));
        assertThat(limit.reserve(200, -SECOND)).isZero();
        assertThat(limit.tryReserve(100, 0)).isFalse();
        assertThat(limit.reserve(100, 0)).isEqualTo(SECOND);

        assertThat(limit.tryReserve(300, 60 * SECOND)).isTrue();
        assertThat(limit.reserve(1, 60 * SECOND)).isEqualTo(2 * SECOND);
    }

    @Test
    void zeroIsNoLimit() {
        RateLimit limit = new RateLimit(0, Duration.ZERO);
        assertThat(limit.reserve(Integer.MAX_VALUE, 0)).isZero();
        assertThat(limit.tryReserve(Integer.MAX_VALUE, 0)).isTrue();
    }
}
