package io.quorate.runtime.replica;

import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.concurrently;
import static io.quorate.races.Schedules.explore;

import io.quorate.api.Bytes;
import io.quorate.api.Echo;
import io.quorate.api.QueuedEngine;
import io.quorate.races.Planted;
import io.quorate.races.RaceTest;
import io.quorate.support.OpenParts;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

class ElectionRaceTest {

    @RaceTest(
            @Planted(
                    in = ElectionLoop.class,
                    right = "if (goesOn && wakeUps.decrementAndGet() > 0) { threads.execute(this::run); }",
                    wrong = "if (goesOn) { wakeUps.set(0); }"))
    void callbacksAlternateAndEveryResignationIsAnswered() {
        explore(40, () -> {
            QueuedEngine engine = new QueuedEngine(new Echo());
            AtomicBoolean isElected = new AtomicBoolean();
            AtomicInteger repeats = new AtomicInteger();
            ElectionLoop loop = new ElectionLoop(
                    new RunningReplica(
                            new IdleGroup(engine),
                            new Echo(),
                            new RunningReplica.Configured(null, "inmemory"),
                            new OpenParts()),
                    () -> engine.propose(Bytes.EMPTY),
                    token -> repeats.addAndGet(isElected.getAndSet(true) ? 1 : 0),
                    () -> repeats.addAndGet(isElected.getAndSet(false) ? 0 : 1));
            loop.start();
            concurrently(
                    () -> {
                        engine.requests.runAll();
                        loop.token();
                        engine.requests.runAll();
                        engine.close();
                    },
                    () -> loop.resign().toCompletableFuture().join());
            loop.ended().toCompletableFuture().join();
            check(repeats.get() == 0 && !isElected.get(), "each election ends once");
        });
    }
}
