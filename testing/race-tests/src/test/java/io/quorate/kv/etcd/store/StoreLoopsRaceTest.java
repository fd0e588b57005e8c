package io.quorate.kv.etcd.store;

import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.concurrently;
import static io.quorate.races.Schedules.explore;

import io.quorate.kv.fake.ManualLoop;
import io.quorate.races.Planted;
import io.quorate.races.RaceTest;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

class StoreLoopsRaceTest {

    @RaceTest(
            @Planted(
                    in = StoreLoops.class,
                    right = "return loop.schedule(() -> { if (!isStopped.get()) {",
                    wrong = "boolean runs = !isStopped.get(); return loop.schedule(() -> { if (runs) {"))
    void aStopEndsTheTimersOfItsOwnStoreOnly() {
        explore(40, () -> {
            ManualLoop loop = new ManualLoop();
            StoreLoops owner = new StoreLoops(loop, loop, loop, loop::shutdown);
            StoreLoops stopped = owner.lend();
            StoreLoops other = owner.lend();
            AtomicInteger due = new AtomicInteger();
            AtomicInteger late = new AtomicInteger();
            concurrently(
                    () -> {
                        stopped.watches().schedule(late::incrementAndGet, 1, TimeUnit.MILLISECONDS);
                        other.watches().schedule(due::incrementAndGet, 1, TimeUnit.MILLISECONDS);
                    },
                    () -> {
                        stopped.calls().execute(due::incrementAndGet);
                        stopped.stop().run();
                        stopped.calls().execute(late::incrementAndGet);
                    },
                    loop::runDue);
            loop.advance(1);
            check(due.get() == 2, "earlier tasks run, and so do those of other stores");
            check(late.get() == 0, "nothing runs that was not due at the stop");
        });
    }
}
