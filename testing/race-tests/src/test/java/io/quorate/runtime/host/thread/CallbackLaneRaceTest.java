package io.quorate.runtime.host.thread;

import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.concurrently;
import static io.quorate.races.Schedules.explore;

import io.quorate.races.Planted;
import io.quorate.races.RaceTest;
import io.quorate.races.TaskQueue;
import java.util.concurrent.atomic.AtomicInteger;

class CallbackLaneRaceTest {

    @RaceTest(
            @Planted(
                    in = CallbackLane.class,
                    right =
                            "synchronized (this) { if (tasks.isEmpty()) { recentNanos = nanoTime.getAsLong(); } tasks.addLast(new Task(action, recentNanos)); if (threads > 0) {",
                    wrong =
                            "boolean hasThread; synchronized (this) { hasThread = threads > 0; } synchronized (this) { tasks.addLast(new Task(action, 0)); if (hasThread) {"))
    void everyCallbackRunsOnce() {
        explore(40, () -> {
            TaskQueue pool = new TaskQueue();
            TaskQueue timer = new TaskQueue();
            CallbackLane lane = new CallbackLane(pool, timer, () -> 0, 2);
            AtomicInteger runs = new AtomicInteger();
            lane.execute(runs::incrementAndGet);
            concurrently(pool::runAll, () -> lane.execute(runs::incrementAndGet), timer::runNext);
            pool.runAll();
            check(runs.get() == 2, "each has run once");
        });
    }
}
