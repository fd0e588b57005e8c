package io.quorate.runtime.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Retries and timeouts back off. */
class TransferTimerTest {

    private final TransferTimer timer = new TransferTimer(9, 1_000, 0);

    @Test
    void retriesBackOffUntilThereIsProgress() {
        List<Long> sent = new ArrayList<>();
        timer.onRequestSent(0);
        for (long now = 0; now <= 110; now++) {
            if (timer.isRetryDue(now)) {
                timer.onRequestSent(now);
                sent.add(now);
            }
        }
        assertThat(sent).containsExactly(10L, 29L, 66L, 103L);

        timer.onProgress(110);
        timer.onRequestSent(110);
        assertThat(timer.isRetryDue(120)).isTrue();
    }

    @Test
    void theTimeoutDoublesWithEachAttemptUntilOneCompletes() {
        timer.onTimedOut();
        timer.onProgress(0);
        assertThat(timer.isTimedOut(2_000)).isFalse();
        assertThat(timer.isTimedOut(2_001)).isTrue();

        timer.onCompleted();
        assertThat(timer.isTimedOut(1_001)).isTrue();
    }
}
