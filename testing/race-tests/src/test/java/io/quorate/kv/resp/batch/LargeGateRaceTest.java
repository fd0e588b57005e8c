package io.quorate.kv.resp.batch;

import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.concurrently;
import static io.quorate.races.Schedules.explore;

import io.quorate.races.Planted;
import io.quorate.races.RaceTest;
import java.util.concurrent.atomic.AtomicInteger;

class LargeGateRaceTest {

    @RaceTest(
            @Planted(
                    in = LargeGate.class,
                    right = "return hasRoom.getAsBoolean() && isTaken.compareAndSet(false, true);",
                    wrong = "boolean isFree = !isTaken.get(); isTaken.set(true); return isFree;"))
    void oneCommandEntersAtATime() {
        explore(50, () -> {
            LargeGate gate = new LargeGate(() -> true);
            AtomicInteger entered = new AtomicInteger();
            concurrently(
                    () -> entered.addAndGet(gate.tryEnter() ? 1 : 0), () -> entered.addAndGet(gate.tryEnter() ? 1 : 0));
            check(entered.get() == 1, "one enters");
        });
    }
}
