package io.quorate.server.thread;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ScopedSchedulerTest {
    private final ManualScheduler node = new ManualScheduler(0);
    private final ScopedScheduler scope = new ScopedScheduler(node, node::blocking);
    private boolean isAsleep = true;
    private int rounds;

    private int roundsWithin(long millis) {
        rounds = 0;
        node.advance(millis);
        return rounds;
    }

    @Test
    void periodicTaskSlowsDownWhileIdleAndRunsOnceAtAWakeUp() {
        scope.follow(() -> isAsleep);
        scope.everyBlocking(1_000, () -> rounds++);
        assertThat(roundsWithin(ScopedScheduler.IDLE_MILLIS)).isEqualTo(16);
        assertThat(roundsWithin(ScopedScheduler.SLOWDOWN * 2_500)).isEqualTo(2);

        isAsleep = false;
        scope.wake();
        scope.wake();
        assertThat(roundsWithin(0)).isOne();
        assertThat(roundsWithin(100_000)).isEqualTo(100);
    }

    @Test
    void delayKeepsItsLengthWhileIdle() {
        scope.follow(() -> isAsleep);
        node.advance(ScopedScheduler.IDLE_MILLIS);
        assertThat(scope.isIdle()).isTrue();
        scope.after(1_000, () -> rounds++);
        assertThat(roundsWithin(1_000)).isOne();
    }
}
