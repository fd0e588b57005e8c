package io.quorate.server.thread;

import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.concurrently;
import static io.quorate.races.Schedules.explore;

import io.quorate.kv.fake.ManualLoop;
import io.quorate.kv.fake.Transcript;
import io.quorate.races.Planted;
import io.quorate.races.RaceTest;
import io.quorate.races.Schedules.Action;
import io.quorate.races.TaskQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;

class LimitedExecutorRaceTest {

    @RaceTest({
        @Planted(
                in = LimitedExecutor.class,
                right = "return; } running++;",
                wrong = "return; } } synchronized (this) { running++;"),
        @Planted(
                in = LimitedExecutor.class,
                right =
                        "private synchronized @Nullable Runnable takeNext() { Runnable next = waiting.poll(); running -= next == null ? 1 : 0;",
                wrong =
                        "private Runnable takeNext() { Runnable next; synchronized (this) { next = waiting.poll(); } synchronized (this) { running -= next == null ? 1 : 0; }")
    })
    void eachTaskRunsOnceAndWithinTheLimit() {
        explore(150, () -> {
            TaskQueue pool = new TaskQueue();
            Executor limited = new LimitedExecutor(pool, 1);
            Transcript<String> done = new Transcript<>();
            Action user = () -> {
                limited.execute(() -> done.add("task"));
                pool.runAll();
            };
            concurrently(user, user);
            pool.runAll();
            check(done.items().size() == 2, "each task runs once");
        });
    }

    @RaceTest(
            @Planted(
                    in = LimitedExecutor.class,
                    right = "passOn(); throw e;",
                    wrong = "synchronized (this) { running--; } throw e;"))
    void taskThatMeetsTheShutdownOfThePoolRunsOrIsRejected() {
        explore(60, () -> {
            ManualLoop pool = new ManualLoop();
            Executor limited = new LimitedExecutor(pool, 1);
            AtomicInteger ended = new AtomicInteger();
            Action user = () -> {
                try {
                    limited.execute(ended::incrementAndGet);
                } catch (RejectedExecutionException e) {
                    ended.incrementAndGet();
                }
            };
            concurrently(user, user, pool::shutdown);
            pool.runDue();
            check(ended.get() == 2, "each task runs or is rejected");
        });
    }
}
