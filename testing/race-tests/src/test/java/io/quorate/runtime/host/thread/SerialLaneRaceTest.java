package io.quorate.runtime.host.thread;

import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.concurrently;
import static io.quorate.races.Schedules.explore;

import io.quorate.races.Planted;
import io.quorate.races.RaceTest;
import io.quorate.races.TaskQueue;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;

class SerialLaneRaceTest {

    @RaceTest(
            @Planted(
                    in = SerialLane.class,
                    right = "private synchronized boolean enqueue",
                    wrong = "private boolean enqueue"))
    void tasksRunOneAtATimeAndInOrder() {
        explore(150, () -> {
            TaskQueue pool = new TaskQueue();
            SerialLane lane = new SerialLane(pool);
            AtomicInteger running = new AtomicInteger();
            List<Integer> done = new ArrayList<>();
            IntFunction<Runnable> task = number -> () -> {
                done.add(running.incrementAndGet() == 1 ? number : 0);
                running.decrementAndGet();
            };
            concurrently(
                    () -> {
                        lane.executeHereIfIdle(task.apply(1));
                        lane.execute(task.apply(2));
                        pool.runAll();
                    },
                    () -> {
                        lane.execute(task.apply(3));
                        pool.runAll();
                    });
            pool.runAll();
            check(done.size() == 3 && done.containsAll(List.of(1, 2, 3)), "each has run alone");
            check(done.indexOf(1) < done.indexOf(2), "the tasks of a thread keep their order");
        });
    }

    @RaceTest(@Planted(in = SerialLane.class, right = "notifyAll();", wrong = ""))
    void noTaskRunsOnceItsEndIsAwaited() {
        explore(100, () -> {
            TaskQueue pool = new TaskQueue();
            SerialLane lane = new SerialLane(pool);
            AtomicInteger steps = new AtomicInteger();
            AtomicInteger atEnd = new AtomicInteger();
            lane.execute(steps::incrementAndGet);
            concurrently(pool::runAll, () -> lane.executeHereIfIdle(steps::incrementAndGet), () -> {
                lane.close();
                lane.awaitEnd(Long.MAX_VALUE);
                atEnd.set(steps.get());
            });
            pool.runAll();
            check(steps.get() == atEnd.get(), "nothing runs afterwards");
        });
    }
}
