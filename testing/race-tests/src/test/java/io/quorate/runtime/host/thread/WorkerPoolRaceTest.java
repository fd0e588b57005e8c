package io.quorate.runtime.host.thread;

import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.concurrently;
import static io.quorate.races.Schedules.explore;

import io.quorate.races.Planted;
import io.quorate.races.RaceTest;
import java.util.concurrent.atomic.AtomicInteger;

class WorkerPoolRaceTest {

    @RaceTest(
            @Planted(
                    in = WorkerPool.class,
                    right = "task = tasks.poll(); called = callWorker();",
                    wrong = "task = tasks.poll(); called = null;"))
    void aBlockedTaskDelaysNoOtherAndCloseAwaitsAll() {
        explore(150, () -> {
            WorkerPool pool = new WorkerPool(2, Thread::new);
            Signal first = new Signal();
            Signal second = new Signal();
            AtomicInteger done = new AtomicInteger();
            pool.execute(first::raise);
            first.await();
            pool.execute(() -> {
                second.await();
                done.incrementAndGet();
            });
            pool.execute(second::raise);
            second.await();
            concurrently(() -> pool.execute(() -> {}), () -> {
                pool.close(Long.MAX_VALUE);
                check(done.get() == 1, "all have ended");
            });
        });
    }

    private static final class Signal {
        private boolean isRaised;

        synchronized void raise() {
            isRaised = true;
            notifyAll();
        }

        synchronized void await() {
            try {
                while (!isRaised) {
                    wait();
                }
            } catch (InterruptedException e) {
                throw new AssertionError(e);
            }
        }
    }
}
