package io.quorate.kv.protocol;

import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.concurrently;
import static io.quorate.races.Schedules.explore;

import io.quorate.calls.CallbackQueue;
import io.quorate.kv.fake.ManualLoop;
import io.quorate.kv.fake.Transcript;
import io.quorate.races.Planted;
import io.quorate.races.RaceTest;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

class CallbacksRaceTest {

    @RaceTest(
            @Planted(
                    in = CallbackQueue.class,
                    right = "(isEmpty() || !current.compareAndSet(null, this))",
                    wrong = "true"))
    void tasksRunOnceAndOneAtATime() {
        explore(300, () -> {
            CallbackThreads threads = new CallbackThreads();
            Callbacks callbacks = new Callbacks(() -> 0, threads, check -> {});
            Transcript<String> run = new Transcript<>();
            Runnable followUp = () -> run.add("first");
            concurrently(
                    () -> {
                        callbacks.add(() -> {
                            if (!Callbacks.afterwards(followUp)) {
                                followUp.run();
                            }
                        });
                        callbacks.wake();
                    },
                    () -> {
                        callbacks.add(() -> run.add("second"));
                        callbacks.wake();
                    });
            threads.join();
            check(run.items().size() == 2, "each task runs once");
        });
    }

    @RaceTest(@Planted(in = CallbackQueue.class, right = "if (current.get() == null) {", wrong = "if (false) {"))
    void workOfAnotherThreadNeedsNoTimer() {
        explore(150, () -> {
            CallbackThreads threads = new CallbackThreads();
            Callbacks callbacks = new Callbacks(() -> 0, threads, check -> {});
            Transcript<String> run = new Transcript<>();
            callbacks.add(() -> {});
            concurrently(callbacks::wake, () -> {
                if (!callbacks.afterQueuedTasks(() -> run.add("deferred"))) {
                    run.add("at once");
                }
            });
            threads.join();
            check(run.items().size() == 1, "the work runs once");
        });
    }

    @RaceTest(
            @Planted(
                    in = CallbackQueue.class,
                    right = "if (!started || several) {",
                    wrong = "if (!started || hasSeveral()) {"))
    void aBlockedTaskHoldsUpNoOther() {
        explore(40, () -> {
            CallbackThreads threads = new CallbackThreads();
            ManualLoop timer = new ManualLoop();
            AtomicLong nanos = new AtomicLong();
            Callbacks callbacks = new Callbacks(nanos::get, threads, check -> timer.after(1, check));
            CompletableFuture<Void> blocked = new CompletableFuture<>();
            CompletableFuture<Void> released = new CompletableFuture<>();
            callbacks.add(() -> {
                blocked.complete(null);
                released.join();
            });
            callbacks.add(() -> released.complete(null));
            concurrently(() -> callbacks.wake(), () -> timer.advance(1));
            blocked.join();
            nanos.set(TimeUnit.SECONDS.toNanos(1));
            timer.advance(1);
            threads.join();
        });
    }
}
