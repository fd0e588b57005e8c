package io.quorate.transport.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class AlignedTimerTest {

    private static final long INTERVAL = 1_000;

    private record Timer(long at, Runnable task, ScheduledFuture<?> future) {}

    private final List<Timer> timers = new ArrayList<>();
    private final List<String> runs = new ArrayList<>();
    private long now = 100_300;

    /** Keeps its timers until the test lets time pass. */
    private final ScheduledThreadPoolExecutor loop = new ScheduledThreadPoolExecutor(1) {
        @Override
        public ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
            ScheduledFuture<?> future = super.schedule(() -> {}, 1, TimeUnit.DAYS);
            timers.add(new Timer(now + unit.toNanos(delay), task, future));
            return future;
        }
    };

    @AfterEach
    void end() {
        loop.shutdownNow();
    }

    private AlignedTimer begin(String name) {
        return AlignedTimer.start(loop, () -> now, INTERVAL, () -> runs.add(name + now));
    }

    /** Each timer runs a little late. */
    private void pass(long nanos) {
        long end = now + nanos;
        while (timers.stream().anyMatch(timer -> timer.at() < end)) {
            Timer next =
                    timers.stream().min(Comparator.comparingLong(Timer::at)).orElseThrow();
            timers.remove(next);
            now = Math.max(now, next.at() + 5);
            if (!next.future().isCancelled()) {
                next.task().run();
            }
        }
        now = end;
    }

    @Test
    void tasksThatBeganAtDifferentTimesRunTogether() {
        begin("a");
        pass(400);
        begin("b");
        pass(2_000);
        assertThat(runs).containsExactly("a101005", "b101005", "a102005", "b102005");
    }

    @Test
    void stopsPermanently() {
        AlignedTimer timer = begin("a");
        pass(1_000);
        timer.stop();
        pass(5_000);
        assertThat(runs).containsExactly("a101005");
    }
}
