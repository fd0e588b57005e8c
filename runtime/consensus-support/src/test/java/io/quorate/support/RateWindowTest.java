package io.quorate.support;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayDeque;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RateWindowTest {

    private static final int BATCH_BYTES = 512 << 10;
    private static final int BATCHES = 400;

    @ParameterizedTest
    @CsvSource({"40, 10", "100, 100", "600, 10", "1200, 50"})
    void fillsALinkWithoutALongQueue(int roundTripMillis, int megabits) {
        long batchNanos = BATCH_BYTES * 8_000L / megabits;
        RateWindow window = new RateWindow(Duration.ofSeconds(2));
        ArrayDeque<Long> replies = new ArrayDeque<>();
        long now = 0;
        long lastReply = 0;

        for (int done = 0; done < BATCHES; done++) {
            while (replies.isEmpty() || window.hasRoom(128 << 10, now)) {
                window.onSent(BATCH_BYTES);
                lastReply = Math.max(lastReply, now + roundTripMillis * 1_000_000L) + batchNanos;
                replies.add(lastReply);
                assertThat(Duration.ofNanos(lastReply - now)).isLessThan(Duration.ofSeconds(3));
            }
            now = replies.remove();
            window.onSucceeded(BATCH_BYTES, now);
        }

        assertThat(now).isLessThan(BATCHES * batchNanos * 4 / 3);
    }
}
