package io.quorate.kv.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class CallbacksTest {

    /** Time passes only when a task blocks, so a slow machine does not look like a blocked task. */
    private final AtomicLong nanos = new AtomicLong();

    private final Callbacks callbacks = new Callbacks(nanos::get);

    private void run(Runnable... tasks) {
        for (Runnable task : tasks) {
            callbacks.add(task);
        }
        callbacks.wake();
    }

    @Test
    void taskThatBlocksHoldsUpNeitherThoseBehindItNorLaterOnes() throws InterruptedException {
        CountDownLatch behind = new CountDownLatch(2);
        CountDownLatch later = new CountDownLatch(2);
        CountDownLatch done = new CountDownLatch(3);
        Runnable waits = () -> {
            awaitAll(behind);
            awaitAll(later);
            done.countDown();
        };
        run(waits, waits, behind::countDown, waits, behind::countDown);
        awaitAll(behind);
        run(later::countDown);
        run(later::countDown);
        assertThat(done.await(60, TimeUnit.SECONDS)).isTrue();
    }

    @Test
    void tasksRunOnceThreadsCanBeStartedAgain() throws InterruptedException {
        AtomicInteger failures = new AtomicInteger(3);
        Executor threads = work -> {
            if (failures.getAndDecrement() > 0) {
                throw new OutOfMemoryError("unable to create native thread");
            }
            Callbacks.newThread(work).start();
        };
        Callbacks limited = new Callbacks(nanos::get, threads, threads);
        CountDownLatch done = new CountDownLatch(1);
        limited.add(done::countDown);

        limited.wake(); // Neither the worker nor the check starts.
        limited.wake(); // Only the check does.

        assertThat(done.await(60, TimeUnit.SECONDS)).isTrue();
    }

    @Test
    void whatTasksLeadToComesAfterThoseThatWait() throws InterruptedException {
        Queue<String> run = new ConcurrentLinkedQueue<>();
        CountDownLatch done = new CountDownLatch(1);
        run(
                () -> {
                    assertThat(Callbacks.afterwards(done::countDown)).isTrue();
                    run.add("first");
                },
                () -> run.add("second"));
        assertThat(done.await(60, TimeUnit.SECONDS)).isTrue();
        assertThat(run).containsExactly("first", "second");
        assertThat(Callbacks.afterwards(done::countDown)).isFalse();
    }

    @Test
    void slowTasksDelayDeferredWorkByOnlyAFewMilliseconds() {
        Callbacks unchecked =
                new Callbacks(nanos::get, worker -> Callbacks.newThread(worker).start(), check -> {});
        CompletableFuture<Long> ranAt = new CompletableFuture<>();
        unchecked.add(() -> Callbacks.afterwards(() -> {}));
        unchecked.add(() -> Callbacks.afterwards(() -> ranAt.complete(nanos.get())));
        for (int i = 0; i < 100; i++) {
            unchecked.add(() -> nanos.addAndGet(400_000));
        }
        unchecked.wake();

        assertThat(ranAt.join()).isBetween(5_000_000L, 6_000_000L);
    }

    @Test
    void taskMayWaitForWhatItLeadsTo() throws InterruptedException {
        CountDownLatch after = new CountDownLatch(1);
        CountDownLatch done = new CountDownLatch(1);
        run(
                () -> {
                    assertThat(Callbacks.afterwards(after::countDown)).isTrue();
                    awaitAll(after);
                    done.countDown();
                },
                () -> {});
        assertThat(done.await(60, TimeUnit.SECONDS)).isTrue();
    }

    @Test
    void theSharedTimerOfTheJdkMayWaitForWorkBehindABlockedTask() throws InterruptedException {
        CountDownLatch timerIsBusy = new CountDownLatch(1);
        CountDownLatch behind = new CountDownLatch(1);
        CompletableFuture.delayedExecutor(0, TimeUnit.SECONDS, Runnable::run).execute(() -> {
            timerIsBusy.countDown();
            awaitAll(behind);
        });
        try {
            timerIsBusy.await();
            run(() -> awaitAll(behind), behind::countDown);
            assertThat(behind.await(30, TimeUnit.SECONDS)).isTrue();
        } finally {
            behind.countDown();
        }
    }

    @Test
    void deferredWorkOfABlockedTaskRunsBeforeOtherTasks() throws InterruptedException {
        int tasks = 40;
        AtomicInteger begun = new AtomicInteger();
        Queue<Integer> begunBefore = new ConcurrentLinkedQueue<>();
        CountDownLatch done = new CountDownLatch(tasks);
        Runnable blocks = () -> {
            begun.incrementAndGet();
            CountDownLatch after = new CountDownLatch(1);
            Runnable rest = () -> {
                begunBefore.add(begun.get());
                after.countDown();
            };
            if (!Callbacks.afterwards(rest)) {
                rest.run();
            }
            awaitAll(after);
            done.countDown();
        };
        run(Collections.nCopies(tasks, blocks).toArray(Runnable[]::new));
        assertThat(done.await(60, TimeUnit.SECONDS)).isTrue();
        assertThat(begunBefore.peek()).isEqualTo(1);
    }

    private void awaitAll(CountDownLatch latch) {
        nanos.addAndGet(TimeUnit.SECONDS.toNanos(1));
        try {
            latch.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Test
    void eachTaskIsRunOnce() throws InterruptedException {
        int count = 100_000;
        Queue<Integer> run = new ConcurrentLinkedQueue<>();
        CountDownLatch done = new CountDownLatch(count);
        IntStream.range(0, count)
                .parallel()
                .forEach(number -> run(() -> {
                    run.add(number);
                    done.countDown();
                }));
        assertThat(done.await(60, TimeUnit.SECONDS)).isTrue();
        assertThat(run).hasSize(count).doesNotHaveDuplicates();
    }
}
