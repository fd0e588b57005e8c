package io.quorate.api;

import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;

/**
 * Prevents queries and changes of a state from running at the same time. A query never waits for
 * the lock, which would hold up the callbacks behind it. If the lock is held, the query is queued,
 * and the thread that holds the lock runs it afterwards.
 */
final class StateLock {

    private static final int QUERIES_MAX = 1 << 16;

    private final Semaphore permit = new Semaphore(1);

    /** Each entry runs a query, and returns the task that completes the query's future. */
    private final Queue<Supplier<Runnable>> queries = new LinkedBlockingQueue<>(QUERIES_MAX);

    /** Waits for exclusive use of the state. */
    void lock() {
        permit.acquireUninterruptibly();
    }

    void unlock() {
        permit.release();
        runQueries();
    }

    <T> CompletionStage<T> query(Supplier<T> query) {
        CompletableFuture<T> future = new CompletableFuture<>();
        boolean isQueued =
                queries.offer(
                        () -> {
                            try {
                                T result = query.get();
                                return () -> future.complete(result);
                            } catch (RuntimeException | Error e) {
                                return () -> future.completeExceptionally(e);
                            }
                        });
        runQueries();
        return isQueued
                ? future
                : CompletableFuture.failedStage(
                        new ConsensusError.Overloaded("the number of waiting queries", QUERIES_MAX)
                                .asException());
    }

    /**
     * Runs the queued queries if the state is not in use. Their futures complete after the lock is
     * released, so callbacks may queue further queries.
     */
    private void runQueries() {
        // A thread that is waiting in lock() has priority. It runs the remaining queries when it
        // unlocks.
        while (!queries.isEmpty() && !permit.hasQueuedThreads() && permit.tryAcquire()) {
            List<Runnable> completions = new ArrayList<>();
            for (int left = queries.size(); left > 0; left--) {
                completions.add(queries.remove().get());
            }
            permit.release();
            completions.forEach(Runnable::run);
        }
    }
}
