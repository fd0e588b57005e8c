package io.quorate.server.thread;

import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.concurrently;
import static io.quorate.races.Schedules.explore;

import io.quorate.kv.fake.Answers;
import io.quorate.kv.fake.ManualLoop;
import io.quorate.races.Planted;
import io.quorate.races.RaceTest;
import java.util.concurrent.atomic.AtomicInteger;

class RecurringTaskRaceTest {

    @RaceTest({
        @Planted(
                in = RecurringTask.class,
                right = "runWithin(wokenWhileRunning ? 0 : delayMillis);",
                wrong = "runWithin(delayMillis);"),
        @Planted(in = RecurringTask.class, right = "synchronized void runWithin(", wrong = "void runWithin(")
    })
    void aWakeUpIsNeverLostAndRunsNeverOverlap() {
        explore(150, () -> {
            ManualLoop timers = new ManualLoop();
            Answers steps = new Answers();
            AtomicInteger work = new AtomicInteger(1);
            RecurringTask task = new RecurringTask(timers, 1, () -> {
                work.set(0);
                return steps.later(() -> RecurringTask.IDLE);
            });
            task.runWithin(0);
            concurrently(
                    () -> {
                        work.incrementAndGet();
                        task.runWithin(0);
                    },
                    () -> timers.runDue(),
                    () -> steps.give());
            steps.settle(timers);
            check(work.get() == 0, "a run follows each wake-up");
            check(steps.mostOpen() == 1, "runs do not overlap");
        });
    }
}
