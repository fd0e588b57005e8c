package io.quorate.server.users;

import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.explore;

import io.quorate.kv.fake.ManualLoop;
import io.quorate.races.Planted;
import io.quorate.races.RaceTest;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

class UserThreadsRaceTest {

    @RaceTest(
            @Planted(
                    in = UserThreads.class,
                    right =
                            "synchronized void end(AtomicReference<@Nullable Thread> worker, Consumer<Thread> action) { Optional.ofNullable(worker.getAndSet(null)).ifPresent(action);",
                    wrong =
                            "void end(AtomicReference<Thread> worker, Consumer<Thread> action) { Thread thread = worker.get(); worker.set(null); Optional.ofNullable(thread).ifPresent(action);"))
    void theInterruptOfAStepDoesNotReachTheNextOne() {
        explore(80, () -> {
            ManualLoop timers = new ManualLoop();
            UserThreads threads = new UserThreads(timers);
            CompletableFuture<Boolean> begun = new CompletableFuture<>();
            CompletableFuture<Boolean> mayEnd = new CompletableFuture<>();
            CompletableFuture<Boolean> timedOut = new CompletableFuture<>();
            threads.updateBriefly(() -> begun.complete(true) && mayEnd.join());
            CompletionStage<Boolean> next = threads.update(() -> timedOut.join() && Thread.interrupted());
            begun.join();
            mayEnd.complete(true);
            timers.advance(TimeUnit.MINUTES.toMillis(1));
            timedOut.complete(true);
            boolean isInterrupted = next.toCompletableFuture().join();
            threads.stop();
            check(!isInterrupted, "the next step is not interrupted");
        });
    }
}
