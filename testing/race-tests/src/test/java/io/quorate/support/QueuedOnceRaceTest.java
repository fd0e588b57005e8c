package io.quorate.support;

import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.concurrently;
import static io.quorate.races.Schedules.explore;

import io.quorate.races.Planted;
import io.quorate.races.RaceTest;
import io.quorate.races.TaskQueue;
import java.util.concurrent.atomic.AtomicInteger;

class QueuedOnceRaceTest {

    @RaceTest(
            @Planted(
                    in = QueuedOnce.class,
                    right = "isQueued.set(false); task.run();",
                    wrong = "task.run(); isQueued.set(false);"))
    void aRunFollowsEachRequest() {
        explore(200, () -> {
            TaskQueue lane = new TaskQueue();
            AtomicInteger changes = new AtomicInteger();
            AtomicInteger seen = new AtomicInteger();
            QueuedOnce task = new QueuedOnce(lane, () -> seen.set(changes.get()));
            concurrently(
                    () -> {
                        changes.incrementAndGet();
                        task.request();
                        lane.runNext();
                    },
                    () -> {
                        changes.incrementAndGet();
                        task.request();
                    });
            lane.runNext();
            check(seen.get() == 2, "the task has seen each change");
        });
        explore(100, () -> {
            TaskQueue lane = new TaskQueue();
            QueuedOnce task = new QueuedOnce(lane, () -> {});
            concurrently(task::request, task::request);
            check(lane.runNext() && lane.isEmpty(), "it is queued once");
        });
    }
}
