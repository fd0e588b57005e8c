package io.quorate.runtime.storage;

import io.quorate.runtime.support.DaemonThreads;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * The two threads of a storage outside the simulator, one for commits and one for file maintenance,
 * and the lock on the storage's directory.
 */
final class WalThreads {

    /** The time between two checks for free space on a full disk. */
    private static final long PAUSE_MILLIS = 100;

    private static final long IDLE_SECONDS = 5;

    private final ThreadPoolExecutor commit;
    private final ThreadPoolExecutor files;
    private final Closeable held;
    private final Set<Thread> own = ConcurrentHashMap.newKeySet();

    /**
     * @param held the lock on the directory, which is closed after both threads have exited
     */
    WalThreads(String name, Closeable held) {
        this.commit = DaemonThreads.serialExecutor(name, own::add);
        this.files = DaemonThreads.serialExecutor(name + "-files", own::add);
        this.held = held;
    }

    WalLanes lanes() {
        return new WalLanes(
                commit,
                CompletableFuture.delayedExecutor(PAUSE_MILLIS, TimeUnit.MILLISECONDS, commit),
                this::commitAndWait,
                files,
                CompletableFuture.delayedExecutor(IDLE_SECONDS, TimeUnit.SECONDS, files));
    }

    /**
     * Runs a task on the commit thread, and waits for it. Only the storage's own threads run the
     * task directly: any other thread might be interrupted, which would close the log's files.
     */
    private void commitAndWait(Runnable task) {
        if (own.contains(Thread.currentThread())) {
            task.run();
            return;
        }
        CompletableFuture<Void> done = CompletableFuture.runAsync(task, commit);
        while (!done.isDone() && !commit.isTerminated()) {
            done.copy().completeOnTimeout(null, PAUSE_MILLIS, TimeUnit.MILLISECONDS).join();
        }
    }

    /**
     * Stops both threads after their queued tasks, and unlocks the directory. The threads are never
     * interrupted, because that would close the files they use. If one of them calls this method,
     * it does not wait for them to exit.
     */
    void close() {
        commit.shutdown();
        files.shutdown();
        boolean interrupted = false;
        boolean ended = own.contains(Thread.currentThread());
        while (!ended) {
            try {
                ended =
                        commit.awaitTermination(1, TimeUnit.MINUTES)
                                && files.awaitTermination(1, TimeUnit.MINUTES);
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
        try {
            held.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
