package io.quorate.runtime.host.thread;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class WorkerPoolTest {
    private final Set<Thread> created = ConcurrentHashMap.newKeySet();
    private final WorkerPool pool = new WorkerPool(4, task -> {
        Thread thread = new Thread(task);
        created.add(thread);
        return thread;
    });

    @AfterEach
    void close() throws InterruptedException {
        pool.close(System.nanoTime() + TimeUnit.SECONDS.toNanos(30));
        for (Thread thread : created) {
            thread.join();
        }
    }

    @Test
    void tasksThatBlockDelayNoOtherUntilAllThreadsAreTaken() {
        for (int round = 0; round < 500; round++) {
            CompletableFuture<Void> gate = new CompletableFuture<>();
            for (int i = 0; i < 3; i++) {
                pool.execute(gate::join);
            }
            pool.execute(() -> gate.complete(null));

            gate.join();
        }

        assertThat(created).hasSizeLessThanOrEqualTo(4);
    }

    @Test
    void everyTaskRunsOnceWhoeverQueuesIt() throws InterruptedException {
        CountDownLatch left = new CountDownLatch(40_000);
        AtomicInteger runs = new AtomicInteger();
        Runnable count = () -> {
            runs.incrementAndGet();
            Thread.currentThread().interrupt();
            left.countDown();
        };

        for (int i = 0; i < 20_000; i++) {
            pool.execute(count);
            pool.execute(() -> pool.execute(count));
        }

        left.await();
        close();
        pool.execute(count);
        assertThat(runs).hasValue(40_000);
    }
}
