package io.quorate.runtime.support;

import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.concurrently;
import static io.quorate.races.Schedules.explore;

import io.quorate.races.Planted;
import io.quorate.races.RaceTest;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

class OrderedTasksRaceTest {

    @RaceTest(@Planted(in = OrderedTasks.class, right = "isRunning = true;", wrong = ""))
    void tasksRunOneAtATimeAndInOrder() {
        explore(40, () -> {
            OrderedTasks tasks = new OrderedTasks();
            List<Integer> done = new CopyOnWriteArrayList<>();
            tasks.add(() -> done.add(1));
            concurrently(tasks::run, () -> {
                tasks.add(() -> done.add(2));
                tasks.run();
            });
            check(done.equals(List.of(1, 2)), "both have run in order");
        });
    }
}
