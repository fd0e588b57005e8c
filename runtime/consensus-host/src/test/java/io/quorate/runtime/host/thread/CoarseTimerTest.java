package io.quorate.runtime.host.thread;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class CoarseTimerTest {

    /** The tasks are so many that some share a slot. */
    @Test
    void aTaskThatThrowsLosesNoOther() throws InterruptedException {
        ScheduledThreadPoolExecutor thread = new ScheduledThreadPoolExecutor(1);
        CountDownLatch left = new CountDownLatch(5);
        try {
            CoarseTimer timer = new CoarseTimer(thread);
            Runnable failing = () -> {
                left.countDown();
                throw new IllegalStateException("on purpose");
            };
            for (int i = 0; i < 5; i++) {
                timer.schedule(TimeUnit.MILLISECONDS.toNanos(20), failing);
            }
            assertThat(left.await(60, TimeUnit.SECONDS)).isTrue();
        } finally {
            thread.shutdownNow();
        }
    }
}
