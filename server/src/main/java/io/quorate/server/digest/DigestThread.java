package io.quorate.server.digest;

import io.quorate.api.OperationProgress;
import io.quorate.api.Progress;
import io.quorate.server.lifecycle.NodeService;
import io.quorate.server.thread.DaemonThreads;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;

/** The thread that hashes states for {@link LatestDigests}. */
public final class DigestThread implements DigestWorker, NodeService {

    /**
     * What the threads of several replicas share, since each digest copies a history into the heap.
     *
     * @param work as for {@link Progress}
     */
    public record Turns(Semaphore free, AtomicLong work) {

        public Turns(int atOnce) {
            this(new Semaphore(atOnce, true), new AtomicLong());
        }
    }

    private final ExecutorService thread = DaemonThreads.whileNeeded("digests");

    private final List<Runnable> onStop = new CopyOnWriteArrayList<>();
    private final Semaphore turns;
    private final Progress progress;

    public DigestThread() {
        this(new Turns(1));
    }

    public DigestThread(Turns turns) {
        this.turns = turns.free;
        this.progress = new Progress(OperationProgress.Kind.DIGEST, turns.work);
    }

    @Override
    public Optional<OperationProgress> progress() {
        return progress.read();
    }

    @Override
    public void execute(Runnable task) {
        thread.execute(() -> runInTurn(task));
    }

    @Override
    public void onStop(Runnable action) {
        onStop.add(action);
    }

    private void runInTurn(Runnable task) {
        progress.awaitTurn();
        try {
            turns.acquire();
        } catch (InterruptedException stopped) {
            // The task still has to close its view of the state.
            Thread.currentThread().interrupt();
            task.run();
            return;
        }
        try {
            progress.during("hashes its state", () -> {
                task.run();
                return task;
            });
        } finally {
            progress.end();
            turns.release();
        }
    }

    /** Waits for the digest in progress, which must end before the store closes. */
    @Override
    public void stop() {
        thread.shutdownNow();
        onStop.forEach(Runnable::run);
        DaemonThreads.awaitTermination(thread);
    }
}
