package io.quorate.server.thread;

import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.concurrently;
import static io.quorate.races.Schedules.explore;

import io.quorate.kv.fake.ManualLoop;
import io.quorate.races.Planted;
import io.quorate.races.RaceTest;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

class ScopedSchedulerRaceTest {

    private static final long PERIOD_MILLIS = 1_000;

    @RaceTest(
            @Planted(
                    in = ScopedScheduler.class,
                    right = "isIdle() ? SLOWDOWN * periodMillis : periodMillis",
                    wrong = "SLOWDOWN * periodMillis"))
    void roundThatMeetsAWakeUpRunsOnceAndWithinItsPeriod() {
        explore(80, () -> {
            ManualLoop node = new ManualLoop();
            ScopedScheduler scheduler = new ScopedScheduler(node, node);
            AtomicBoolean isAsleep = new AtomicBoolean(true);
            scheduler.follow(isAsleep::get);
            node.advance(ScopedScheduler.IDLE_MILLIS);
            AtomicInteger rounds = new AtomicInteger();
            concurrently(() -> scheduler.afterPeriod(PERIOD_MILLIS, rounds::incrementAndGet), () -> {
                isAsleep.set(false);
                scheduler.wake();
                node.runDue();
            });
            node.advance(PERIOD_MILLIS);
            check(rounds.get() == 1, "the round is not slowed down");
            node.advance(ScopedScheduler.SLOWDOWN * PERIOD_MILLIS);
            check(rounds.get() == 1, "it runs once");
        });
    }
}
