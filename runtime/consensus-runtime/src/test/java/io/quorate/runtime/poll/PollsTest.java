package io.quorate.runtime.poll;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.ConsensusError;
import io.quorate.runtime.host.ManualLanes;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class PollsTest {
    @Test
    void aTimeoutCountsFromTheLastProgress() {
        ManualLanes lanes = new ManualLanes();
        Duration timeout = Duration.ofSeconds(10);
        AtomicLong progressNanos = new AtomicLong(lanes.nanoTime());
        CompletableFuture<Object> result = new Polls(lanes, Duration.ofSeconds(1), 1)
                .until(
                        timeout,
                        progressNanos::get,
                        () -> CompletableFuture.completedStage(Optional.empty()),
                        new ConsensusError.Timeout(timeout)::asException);

        for (int second = 0; second < 30; second++) {
            lanes.pass(Duration.ofSeconds(1).toNanos());
            progressNanos.set(lanes.nanoTime());
        }
        assertThat(result).isNotDone();

        lanes.pass(timeout.toNanos());
        assertThat(result).isCompletedExceptionally();
    }
}
