package io.quorate.kv.resp.program;

import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.concurrently;
import static io.quorate.races.Schedules.explore;

import io.quorate.kv.program.CallLimits;
import io.quorate.races.Planted;
import io.quorate.races.RaceTest;
import java.util.concurrent.Semaphore;

/** The turns are static, so each run gives back those that it has taken. */
class HeapTurnRaceTest {

    private static final CallLimits SMALL_HEAP = CallLimits.DEFAULT.within(16 << 20);

    @RaceTest(
            @Planted(
                    in = HeapTurn.class,
                    right = "turns.acquireUninterruptibly(permits);",
                    wrong = "for (int i = 0; i < permits; i++) { turns.acquireUninterruptibly(); }"))
    void onASmallHeapEachLargeCommandRunsAlone() {
        explore(100, () -> {
            Semaphore heap = new Semaphore(1);
            Runnable alone = () -> {
                check(heap.tryAcquire(), "no other command holds much heap");
                heap.release();
            };
            concurrently(
                    () -> runLarge(HeapTurn.ofCommand(SMALL_HEAP), alone),
                    () -> runLarge(HeapTurn.ofCommand(SMALL_HEAP), alone),
                    () -> runLarge(HeapTurn.ofCommand(CallLimits.DEFAULT), alone));
        });
    }

    @RaceTest(
            @Planted(
                    in = HeapTurn.class,
                    right = "new HeapTurn(READS, 1, limits)",
                    wrong = "new HeapTurn(COMMANDS, 1, limits)"))
    void aReadThatHoldsItsStoreWaitsForNoCommand() {
        explore(40, () -> {
            Store store = new Store();
            concurrently(
                    () -> runLarge(HeapTurn.ofCommand(SMALL_HEAP), () -> store.use(() -> {})),
                    () -> store.use(() -> runLarge(HeapTurn.ofRead(SMALL_HEAP), () -> {})));
        });
    }

    private static void runLarge(HeapTurn turn, Runnable work) {
        try (turn) {
            turn.await(Long.MAX_VALUE);
            work.run();
        }
    }

    private static final class Store {
        private final Semaphore lock = new Semaphore(1);

        void use(Runnable work) {
            lock.acquireUninterruptibly();
            work.run();
            lock.release();
        }
    }
}
