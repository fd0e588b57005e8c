package io.quorate.runtime.host.thread;

import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.concurrently;
import static io.quorate.races.Schedules.explore;

import io.quorate.races.Planted;
import io.quorate.races.RaceTest;
import io.quorate.races.TaskQueue;
import io.quorate.support.Burst;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;

class PassQueueRaceTest {

    @RaceTest({
        @Planted(
                in = PassQueue.class,
                right = "if (own.equals(runner) && tasks.isEmpty()) {",
                wrong = "if (own.equals(runner) && taken > 0) {"),
        @Planted(
                in = PassQueue.class,
                right = "private synchronized @Nullable Task take(",
                wrong = "private @Nullable Task take(")
    })
    void eachTaskRunsOnceAndNoWakeUpIsLost() {
        explore(200, () -> {
            World world = new World();
            world.add();
            concurrently(() -> Burst.run(world::add), world.pool::runAll, () -> {
                world.watchdog.runNext();
                world.watchdog.runNext();
                world.pool.runAll();
            });
            world.settle();
            check(world.runs.get() == 2 && world.wakeUps.get() == 2, "each task and wake-up once");
        });
    }

    @RaceTest({
        @Planted(
                in = PassQueue.class,
                right = "Burst.isOpen() : runner.hasStarted) {",
                wrong = "Burst.isOpen() : false) {"),
        @Planted(in = PassQueue.class, right = "own.burstEnd = end; watch();", wrong = "own.burstEnd = end;")
    })
    void aTaskThatWaitsForALaterOneIsNotLeftWaiting() {
        explore(100, () -> {
            World world = new World();
            CountDownLatch blocks = new CountDownLatch(1);
            CompletableFuture<Void> later = new CompletableFuture<>();
            world.lane.execute(() -> {
                blocks.countDown();
                later.join();
            });
            concurrently(world.pool::runNext, () -> {
                world.queue.newLane().execute(() -> later.complete(null));
                blocks.await();
                world.settle();
            });
        });
    }

    @RaceTest({
        @Planted(
                in = Burst.class,
                right = "private synchronized boolean deferOnce(",
                wrong = "private boolean deferOnce("),
        @Planted(
                in = Burst.class,
                right = "synchronized (this) { if (hasEnded) { return; } hasEnded = true; }",
                wrong = "if (hasEnded) { return; } hasEnded = true;")
    })
    void theWatchdogAndTheThreadEndABurstOnce() {
        explore(200, () -> {
            World world = new World();
            world.add();
            world.add();
            concurrently(world.pool::runNext, () -> {
                world.watchdog.runNext();
                world.watchdog.runNext();
                world.pool.runAll();
            });
            world.settle();
            check(world.runs.get() == 2 && world.wakeUps.get() == 2, "each task and wake-up once");
        });
    }

    private static final class World {
        final TaskQueue pool = new TaskQueue();
        final TaskQueue watchdog = new TaskQueue();
        final PassQueue queue = new PassQueue(pool, watchdog, () -> 0);
        final Executor lane = queue.newLane();
        final AtomicInteger runs = new AtomicInteger();
        final AtomicInteger wakeUps = new AtomicInteger();

        void add() {
            lane.execute(() -> {
                runs.incrementAndGet();
                Burst.wake(() -> wakeUps.incrementAndGet());
            });
        }

        void settle() {
            while (pool.runNext() || watchdog.runNext()) {}
        }
    }
}
