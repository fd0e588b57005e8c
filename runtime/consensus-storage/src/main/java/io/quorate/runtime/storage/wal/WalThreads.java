package io.quorate.runtime.storage.wal;

import io.quorate.runtime.support.DaemonThreads;
import io.quorate.support.ThreadSet;
import io.quorate.support.TimedJoin;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * The threads of a storage outside the simulator: one for commits, one for file maintenance while there is any, and a
 * timer. It also holds the lock on the storage's directory.
 */
public final class WalThreads {

    /** The time between two checks for free space on a full disk. */
    private static final Duration PAUSE = Duration.ofMillis(100);

    private static final Duration IDLE = Duration.ofSeconds(5);

    private final ThreadSet own = new ThreadSet();
    private final ThreadPoolExecutor commit;
    private final ThreadPoolExecutor files;
    private final ScheduledExecutorService timer;
    private final Closeable held;

    /** @param held the lock on the directory, which is closed after the threads have exited */
    public WalThreads(String name, Closeable held) {
        this.commit = DaemonThreads.serialExecutor(name, own::add);
        this.files = DaemonThreads.occasionalExecutor(name + "-files", own::add);
        this.timer = own.newTimer(name + "-timer");
        this.held = held;
    }

    public WalLanes lanes() {
        return new WalLanes(commit, delayed(PAUSE, commit), this::commitAndWait, files, delayed(IDLE, files));
    }

    private Executor delayed(Duration delay, Executor lane) {
        return task -> timer.schedule(() -> lane.execute(task), delay.toNanos(), TimeUnit.NANOSECONDS);
    }

    /**
     * Runs a task on the commit thread, and waits for it. Only the storage's own threads run the task directly: any
     * other thread might be interrupted, which would close the log's files.
     */
    private void commitAndWait(Runnable task) {
        if (own.containsCurrent()) {
            task.run();
            return;
        }
        CompletableFuture<Boolean> done =
                CompletableFuture.runAsync(task, commit).thenApply(ran -> true);
        while (!done.isDone() && !commit.isTerminated()) {
            TimedJoin.orElse(done, PAUSE, false);
        }
    }

    /**
     * Stops the threads after their queued tasks, and unlocks the directory. The threads are never interrupted, because
     * that would close the files they use. If one of them calls this method, it does not wait for them to exit.
     */
    public void close() {
        timer.shutdown();
        commit.shutdown();
        files.shutdown();
        boolean hasEnded = own.containsCurrent();
        while (!hasEnded) {
            hasEnded = own.awaitExit(Duration.ofMinutes(1)) && commit.isTerminated() && files.isTerminated();
        }
        try {
            held.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
