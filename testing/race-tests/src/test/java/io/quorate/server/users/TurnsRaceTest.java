package io.quorate.server.users;

import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.concurrently;
import static io.quorate.races.Schedules.explore;

import io.quorate.kv.fake.Answers;
import io.quorate.races.Planted;
import io.quorate.races.RaceTest;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

class TurnsRaceTest {

    @RaceTest(
            @Planted(
                    in = Turns.class,
                    right = "isFirst = running == null;",
                    wrong = "isFirst = running == null; } synchronized (this) {"))
    void eachTaskGetsItsTurnAndNoneOverlap() {
        explore(100, () -> {
            Turns turns = new Turns();
            Answers answers = new Answers();
            AtomicInteger running = new AtomicInteger();
            AtomicInteger alone = new AtomicInteger();
            Supplier<CompletionStage<Integer>> task = () -> {
                check(running.incrementAndGet() == 1, "no other task runs");
                return answers.later(running::decrementAndGet);
            };
            concurrently(
                    () -> turns.take("a", task).thenRun(alone::incrementAndGet),
                    () -> turns.take("b", task).thenRun(alone::incrementAndGet),
                    answers::give);
            answers.give();
            check(alone.get() == 2, "both tasks have run, each alone");
            check(turns.isIdle(), "nobody has the turn");
        });
    }
}
