package io.quorate.server.namespace;

import com.google.common.util.concurrent.MoreExecutors;
import io.quorate.api.ConsensusError;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.jspecify.annotations.Nullable;

/**
 * Runs the blocking work on a node's replicas: that of one group in order, and that of several groups side by side, so
 * that a slow one holds up no other. Thread-safe.
 */
final class ReplicaTasks {
    private static final int THREADS_MAX = 6;

    /** Work on the files of a replica. */
    interface Work {
        void run() throws IOException;
    }

    private final Executor blocking;
    private final Map<Integer, Executor> sequences = new ConcurrentHashMap<>();

    /** Each running task holds its read lock. */
    private final ReadWriteLock work = new ReentrantReadWriteLock();

    private volatile boolean isClosed;

    /** Guarded by this, as is {@link #threads}. */
    private final Queue<Runnable> waiting = new ArrayDeque<>();

    private int threads;

    ReplicaTasks(Executor blocking) {
        this.blocking = blocking;
    }

    CompletionStage<?> run(int group, Work task) {
        return CompletableFuture.runAsync(
                () -> runUnlessClosed(task),
                sequences.computeIfAbsent(group, any -> MoreExecutors.newSequentialExecutor(this::enqueue)));
    }

    private synchronized void enqueue(Runnable sequence) {
        waiting.add(sequence);
        if (threads < THREADS_MAX) {
            threads++;
            blocking.execute(this::drain);
        }
    }

    private void drain() {
        for (Runnable next = next(); next != null; next = next()) {
            next.run();
        }
    }

    private synchronized @Nullable Runnable next() {
        if (waiting.isEmpty()) {
            threads--;
        }
        return waiting.poll();
    }

    private void runUnlessClosed(Work task) {
        work.readLock().lock();
        try {
            requireOpen();
            task.run();
        } catch (IOException e) {
            throw new UncheckedIOException(e.toString(), e);
        } finally {
            work.readLock().unlock();
        }
    }

    /** Long tasks call it now and then. */
    void requireOpen() {
        if (isClosed) {
            throw new ConsensusError.Closed().asException();
        }
    }

    /** Refuses further tasks, and waits for those that run. */
    void close() {
        isClosed = true;
        work.writeLock().lock();
        try {
            sequences.clear();
        } finally {
            work.writeLock().unlock();
        }
    }
}
