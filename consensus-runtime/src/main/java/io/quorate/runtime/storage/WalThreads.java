package io.quorate.runtime.storage;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** The two threads of a storage in production, and its lock on the directory. */
final class WalThreads {

    /** The time between two checks for room on a full disk. */
    private static final long PAUSE_MILLIS = 100;

    private static final long IDLE_SECONDS = 5;

    private final ThreadPoolExecutor commit;
    private final ThreadPoolExecutor files;
    private final Closeable held;
    private final Set<Thread> own = ConcurrentHashMap.newKeySet();

    /**
     * @param held closed when both threads have ended
     */
    WalThreads(String name, Closeable held) {
        this.commit = thread(name);
        this.files = thread(name + "-files");
        this.held = held;
    }

    private ThreadPoolExecutor thread(String name) {
        return new ThreadPoolExecutor(
                1,
                1,
                0,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(),
                task -> {
                    Thread thread = new Thread(task, name);
                    thread.setDaemon(true);
                    own.add(thread);
                    return thread;
                },
                // Tasks that come after the end have nothing left to do.
                new ThreadPoolExecutor.DiscardPolicy());
    }

    WalLanes lanes() {
        return new WalLanes(
                commit,
                CompletableFuture.delayedExecutor(PAUSE_MILLIS, TimeUnit.MILLISECONDS, commit),
                files,
                CompletableFuture.delayedExecutor(IDLE_SECONDS, TimeUnit.SECONDS, files));
    }

    /**
     * Ends both threads, each after the tasks that it has, and lets go of the directory. A thread
     * is never interrupted: that would close the files it uses. If one of the two calls this, it
     * does not wait for their end.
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
