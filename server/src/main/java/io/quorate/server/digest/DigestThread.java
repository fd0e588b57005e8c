package io.quorate.server.digest;

import io.quorate.server.lifecycle.NodeService;
import io.quorate.server.thread.DaemonThreads;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Semaphore;

/** The thread that hashes states for {@link LatestDigests}. */
public final class DigestThread implements Executor, NodeService {
    private final ExecutorService thread = DaemonThreads.whileNeeded("digests");

    private final Semaphore turns;

    public DigestThread() {
        this(new Semaphore(1));
    }

    /**
     * @param turns shared by several replicas, since each digest copies a history into the heap
     */
    public DigestThread(Semaphore turns) {
        this.turns = turns;
    }

    @Override
    public void execute(Runnable task) {
        thread.execute(() -> runInTurn(task));
    }

    private void runInTurn(Runnable task) {
        try {
            turns.acquire();
        } catch (InterruptedException stopped) {
            // The task still has to close its view of the state.
            Thread.currentThread().interrupt();
            task.run();
            return;
        }
        try {
            task.run();
        } finally {
            turns.release();
        }
    }

    /** Waits for the digest in progress, which must end before the store closes. */
    @Override
    public void stop() {
        thread.shutdownNow();
        DaemonThreads.awaitTermination(thread);
    }
}
