package io.quorate.server.namespace;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class RecentCountTest {
    private long count;
    private long seconds;

    @Test
    void forgetsWhatIsOlderThanAMinute() {
        RecentCount recent = new RecentCount(() -> count, () -> TimeUnit.SECONDS.toNanos(seconds));
        count = 7;
        for (seconds = 2; seconds <= 60; seconds++) {
            assertThat(recent.get()).isEqualTo(7);
        }
        count = 10;
        seconds = 62;
        assertThat(recent.get()).isEqualTo(3);
    }
}
