package io.quorate.api;

import io.quorate.api.internal.OverloadDetector;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Prevents queries and changes of a state from running at the same time. A query never waits for the lock, which would
 * hold up the callbacks behind it. If the lock is held, the query is queued, and the thread that holds the lock runs it
 * afterwards. Changes and queries take turns, so neither starves. Internal.
 *
 * <p>A change never waits for a {@link Remote} query that has not begun, unless changes have kept those from their turn
 * for as long as the last turn took.
 *
 * @hidden
 */
public final class StateLock {

    private static final int QUERIES_MAX = 1 << 16;
    private static final long TURN_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    /**
     * The executor of a remote caller's query. Internal.
     *
     * @hidden
     */
    public interface Remote extends Executor {}

    private record Query<T>(Supplier<T> body, Executor executor, long queuedNanos, CompletableFuture<T> result) {

        boolean isRemote() {
            return executor instanceof Remote;
        }

        /** Returns the task that completes the result. */
        Runnable run() {
            try {
                T value = body.get();
                return () -> result.complete(value);
            } catch (Throwable e) {
                return () -> result.completeExceptionally(e);
            }
        }

        void refuse(int limit) {
            result.completeExceptionally(
                    new ConsensusError.Overloaded("the number of waiting queries", limit).asException());
        }
    }

    private final Semaphore permit = new Semaphore(1);

    /** Guarded by the permit. */
    private boolean isPaused;

    /** Whether {@link #queries} has any. Written under this lock, which most queries so avoid. */
    private volatile boolean hasQueued;

    /** From when remote queries go before a change. */
    private volatile long remoteDueNanos = System.nanoTime();

    // The following fields are guarded by this.
    private final Deque<Query<?>> queries = new ArrayDeque<>(1);
    private final OverloadDetector detector = new OverloadDetector(SubmitLimits.DEFAULT.timeout(), System::nanoTime);

    /** Creates a lock that is free. */
    public StateLock() {}

    /** Waits for exclusive use of the state. */
    public void lock() {
        Query<?> next = hasQueued ? peek() : null;
        if (next != null && next.isRemote() && System.nanoTime() - remoteDueNanos >= 0) {
            runQueries(true);
        }
        permit.acquireUninterruptibly();
    }

    /** A thread that waits in {@link #lock} has priority. It runs the queries when it unlocks. */
    private boolean tryLock() {
        if (permit.hasQueuedThreads() || !permit.tryAcquire()) {
            return false;
        }
        if (isPaused) {
            permit.release();
            return false;
        }
        return true;
    }

    /** Sets whether queries stay queued although the lock is free. The caller holds the lock. */
    void setPaused(boolean paused) {
        isPaused = paused;
    }

    public void unlock() {
        permit.release();
        runQueries(false);
    }

    /** @param executor runs the next turn if this query is left over from one */
    public <T> CompletionStage<T> query(Supplier<T> body, Executor executor) {
        if (!hasQueued && tryLock()) {
            try {
                return CompletableFuture.completedFuture(body.get());
            } catch (Throwable e) {
                return CompletableFuture.failedFuture(e);
            } finally {
                unlock();
            }
        }
        Query<T> query = new Query<>(body, executor, System.nanoTime(), new CompletableFuture<>());
        synchronized (this) {
            if (queries.size() < QUERIES_MAX && detector.admits(queries.size())) {
                queries.addLast(query);
                hasQueued = true;
            } else {
                query.refuse(queries.size());
            }
        }
        runQueries(query.isRemote());
        return query.result;
    }

    /**
     * Runs queued queries for one turn, if the state is not in use. Their futures complete after the lock is released,
     * so callbacks may queue further queries.
     *
     * @param takesRemote whether this thread may run remote queries; if not, the turn ends before the first
     */
    private void runQueries(boolean takesRemote) {
        if (!hasQueued || !tryLock()) {
            return;
        }
        List<Runnable> completions = new ArrayList<>();
        long begun = System.nanoTime();
        try {
            for (Query<?> next = poll(takesRemote); next != null; ) {
                completions.add(next.run());
                long now = System.nanoTime();
                if (next.isRemote()) {
                    remoteDueNanos = now + Math.min(now - begun, TURN_NANOS);
                }
                next = now - begun < TURN_NANOS ? poll(takesRemote && !permit.hasQueuedThreads()) : null;
            }
            refuseExcess(completions);
        } finally {
            permit.release();
        }
        Query<?> left = peek();
        if (left != null) {
            left.executor.execute(() -> runQueries(left.isRemote()));
        }
        completions.forEach(Runnable::run);
    }

    private synchronized void refuseExcess(List<Runnable> completions) {
        long now = System.nanoTime();
        long waited = queries.isEmpty() ? 0 : now - queries.getFirst().queuedNanos;
        int excess = completions.isEmpty() ? 0 : detector.onSucceeded(completions.size(), queries.size(), waited, now);
        int limit = detector.lengthMax();
        for (int i = 0; i < excess; i++) {
            Query<?> newest = queries.removeLast();
            completions.add(() -> newest.refuse(limit));
        }
        hasQueued = !queries.isEmpty();
    }

    private synchronized @Nullable Query<?> peek() {
        return queries.peekFirst();
    }

    private synchronized @Nullable Query<?> poll(boolean takesRemote) {
        while (!queries.isEmpty() && queries.getFirst().result.isDone()) {
            // Its caller has given up.
            queries.removeFirst();
        }
        return queries.isEmpty() || (queries.getFirst().isRemote() && !takesRemote) ? null : queries.removeFirst();
    }
}
