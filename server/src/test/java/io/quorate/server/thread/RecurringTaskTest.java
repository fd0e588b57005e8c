package io.quorate.server.thread;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class RecurringTaskTest {
    private final ManualScheduler scheduler = new ManualScheduler(0);
    private final List<CompletableFuture<Long>> runs = new ArrayList<>();
    private final RecurringTask task = new RecurringTask(scheduler, 50, () -> {
        runs.add(new CompletableFuture<>());
        return runs.get(runs.size() - 1);
    });

    @Test
    void theEarliestRequestRunsItOnce() {
        task.runWithin(100);
        task.runWithin(10);
        task.runWithin(20);
        scheduler.advance(9);
        assertThat(runs).isEmpty();
        scheduler.advance(1);
        runs.get(0).complete(RecurringTask.IDLE);
        scheduler.advance(1_000);
        assertThat(runs).hasSize(1);
    }

    @Test
    void wakeUpDuringARunStartsTheNextOneAfterIt() {
        task.runWithin(0);
        scheduler.advance(0);
        task.runWithin(0);
        scheduler.advance(10);
        assertThat(runs).hasSize(1);
        runs.get(0).complete(RecurringTask.IDLE);
        scheduler.advance(0);
        assertThat(runs).hasSize(2);
    }

    @Test
    void failedRunIsRetriedAfterItsDelay() {
        task.runWithin(0);
        scheduler.advance(0);
        runs.get(0).completeExceptionally(new IllegalStateException());
        scheduler.advance(49);
        assertThat(runs).hasSize(1);
        scheduler.advance(1);
        assertThat(runs).hasSize(2);
    }
}
