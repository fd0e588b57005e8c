package io.quorate.runtime.host;

import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.concurrently;
import static io.quorate.races.Schedules.explore;

import io.quorate.races.Planted;
import io.quorate.races.RaceTest;
import io.quorate.runtime.platform.Lanes;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;

class LanesRaceTest {

    @RaceTest(
            @Planted(in = ThreadLanes.class, right = "threads.forEach(thread -> await(thread, deadline));", wrong = ""))
    void noTaskRunsOnOwnThreadsAfterClose() {
        explore(30, () -> closeWhileTasksArrive(new ThreadLanes("races")));
    }

    @RaceTest(
            @Planted(in = PooledLanes.class, right = ".forEach(lane -> lane.awaitEnd(deadline));", wrong = ".count();"))
    void noTaskRunsOnSharedThreadsAfterClose() {
        explore(30, () -> {
            try (LaneSource pools = LaneSource.withThreads("races", 1)) {
                closeWhileTasksArrive(pools.lanes());
            }
        });
    }

    private static void closeWhileTasksArrive(Lanes lanes) throws InterruptedException {
        AtomicBoolean isClosed = new AtomicBoolean();
        AtomicBoolean isLate = new AtomicBoolean();
        CompletableFuture<Void> begun = new CompletableFuture<>();
        CompletableFuture<Void> ended = new CompletableFuture<>();
        lanes.apply(() -> {
            begun.complete(null);
            isLate.set(isClosed.get());
            ended.complete(null);
        });
        concurrently(
                () -> {
                    lanes.loopAfter(1, () -> {});
                    lanes.apply(() -> isLate.compareAndSet(false, isClosed.get()));
                },
                () -> {
                    lanes.loopAfter(1, () -> {});
                    begun.join();
                    lanes.close();
                    isClosed.set(true);
                });
        ended.join();
        check(!isLate.get(), "no task runs after the close");
    }
}
