package io.quorate.kv.etcd.lock;

import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.concurrently;
import static io.quorate.races.Schedules.explore;

import io.quorate.kv.fake.IdleWatchStream;
import io.quorate.races.Planted;
import io.quorate.races.RaceTest;
import java.util.List;

class StepsRaceTest {

    @RaceTest(
            @Planted(
                    in = Steps.class,
                    right = "change = first; if (result.isDone()) {",
                    wrong = "boolean wasDone = result.isDone(); change = first; if (wasDone) {"))
    void aCancelledWaitClosesItsWatch() {
        explore(200, () -> {
            IdleWatchStream stream = new IdleWatchStream();
            Steps<Long> steps = new Steps<>(stream.store());
            concurrently(
                    () -> steps.afterChange(List.of(), revision -> {}),
                    () -> steps.result().cancel(false));
            check(stream.closes.get() == 1, "the watch is closed once");
        });
    }
}
