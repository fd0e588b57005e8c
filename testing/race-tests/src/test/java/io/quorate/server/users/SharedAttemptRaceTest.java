package io.quorate.server.users;

import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.concurrently;
import static io.quorate.races.Schedules.explore;

import io.quorate.races.Planted;
import io.quorate.races.RaceTest;
import io.quorate.races.Schedules.Action;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

class SharedAttemptRaceTest {
    @RaceTest(
            @Planted(
                    in = SharedAttempt.class,
                    right = "isFirst = waiting.isEmpty(); waiting.add(own);",
                    wrong = "isFirst = waiting.isEmpty(); } synchronized (this) { waiting.add(own);"))
    void everyCallerGetsAnOutcome() {
        explore(1_000, () -> {
            SharedAttempt attempt = new SharedAttempt(() -> CompletableFuture.completedFuture(true));
            AtomicInteger ended = new AtomicInteger();
            Action caller = () -> attempt.join().thenRun(ended::incrementAndGet);
            concurrently(caller, caller);
            check(ended.get() == 2, "both callers get the outcome");
        });
    }
}
