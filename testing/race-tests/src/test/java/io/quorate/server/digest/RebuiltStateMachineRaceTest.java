package io.quorate.server.digest;

import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.concurrently;
import static io.quorate.races.Schedules.explore;

import io.quorate.kv.fake.StubMachine;
import io.quorate.races.Planted;
import io.quorate.races.RaceTest;
import java.util.concurrent.atomic.AtomicInteger;

class RebuiltStateMachineRaceTest {

    @RaceTest(
            @Planted(
                    in = RebuiltStateMachine.class,
                    right = "synchronized void onCaughtUp(",
                    wrong = "void onCaughtUp("))
    void theCallbackRunsOnce() {
        explore(20, () -> {
            RebuiltStateMachine machine = new RebuiltStateMachine(new StubMachine() {
                @Override
                public long lastApplied() {
                    return 1;
                }
            });
            AtomicInteger runs = new AtomicInteger();
            concurrently(() -> machine.onCaughtUp(runs::incrementAndGet), () -> machine.skipTo(1));
            check(runs.get() == 1, "the callback runs once");
        });
    }
}
