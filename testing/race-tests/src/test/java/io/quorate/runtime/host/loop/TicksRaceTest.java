package io.quorate.runtime.host.loop;

import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.concurrently;
import static io.quorate.races.Schedules.explore;

import io.quorate.races.Planted;
import io.quorate.races.RaceTest;
import io.quorate.runtime.host.QueuedLanes;
import java.util.concurrent.atomic.AtomicInteger;

class TicksRaceTest {

    @RaceTest(@Planted(in = Ticks.class, right = "synchronized void sleep", wrong = "void sleep"))
    void aTimerRemainsUntilTheLoopIsWoken() {
        explore(60, () -> {
            QueuedLanes lanes = new QueuedLanes();
            AtomicInteger wakeUps = new AtomicInteger();
            Ticks ticks = new Ticks(lanes, 10, wakeUps::incrementAndGet);
            ticks.begin();
            concurrently(lanes.timers::runAll, () -> {
                ticks.due();
                ticks.sleep(2);
                ticks.suspend();
                wakeUps.set(0);
                ticks.begin();
            });
            lanes.timers.runAll();
            check(wakeUps.get() > 0, "the loop is woken");
        });
    }
}
