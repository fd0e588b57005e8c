package io.quorate.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class StateLockTest {

    private static final long TURN_NANOS = 50_000_000;

    private final StateLock lock = new StateLock();
    private final List<Runnable> nextTurns = new CopyOnWriteArrayList<>();
    private final StateLock.Remote remote = nextTurns::add;

    private boolean queryAgain() {
        lock.query(this::queryAgain, nextTurns::add);
        return true;
    }

    @Test
    void queryWhoseCallerHasGivenUpDoesNotRun() {
        List<String> run = new ArrayList<>();
        lock.lock();
        lock.query(() -> run.add("cancelled"), Runnable::run)
                .toCompletableFuture()
                .cancel(false);
        lock.query(() -> run.add("awaited"), Runnable::run);

        lock.unlock();

        assertThat(run).containsExactly("awaited");
    }

    @Test
    void changeDoesNotRunTheRemoteQueriesThatItHasHeldUp() {
        lock.lock();
        CompletableFuture<?> query = lock.query(() -> true, remote).toCompletableFuture();

        lock.unlock();
        assertThat(query).isNotDone();

        nextTurns.removeFirst().run();
        assertThat(query).isCompleted();
    }

    @Test
    void endlessChangesLetARemoteQueryGo() {
        lock.lock();
        CompletableFuture<?> query = lock.query(() -> true, remote).toCompletableFuture();
        lock.unlock();

        lock.lock();

        assertThat(query).isCompleted();
    }

    @Test
    void changesHaveTheStateForATurnAfterRemoteQueriesHaveHadOne() {
        lock.lock();
        CompletableFuture<Long> ended =
                lock.query(StateLockTest::useUpTheTurn, remote).toCompletableFuture();
        CompletableFuture<Long> next = lock.query(System::nanoTime, remote).toCompletableFuture();
        lock.unlock();
        nextTurns.removeFirst().run();

        while (!next.isDone()) {
            lock.lock();
            lock.unlock();
        }

        assertThat(next.join() - ended.join()).isGreaterThanOrEqualTo(TURN_NANOS);
    }

    private static long useUpTheTurn() {
        long begun = System.nanoTime();
        while (System.nanoTime() - begun < TURN_NANOS) {
            Thread.onSpinWait();
        }
        return System.nanoTime();
    }

    @Test
    void changeWaitsOnlyForTheRemoteQueryThatRuns() throws InterruptedException {
        List<String> order = new CopyOnWriteArrayList<>();
        Thread change = new Thread(() -> {
            lock.lock();
            order.add("change");
            lock.unlock();
        });
        lock.lock();
        lock.query(() -> startAndLetWait(change) && order.add("first"), remote);
        lock.query(() -> order.add("second"), remote);
        lock.unlock();

        nextTurns.removeFirst().run();
        change.join();

        assertThat(order).containsExactly("first", "change");
    }

    private static boolean startAndLetWait(Thread change) {
        change.start();
        while (change.getState() != Thread.State.WAITING) {
            Thread.onSpinWait();
        }
        return true;
    }

    @Test
    void endlessQueriesLetTheWriterGo() {
        lock.lock();
        queryAgain();

        lock.unlock();

        assertThat(nextTurns).hasSize(1);
    }
}
