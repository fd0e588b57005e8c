package io.quorate.runtime.storage.file;

import io.quorate.runtime.support.DaemonThreads;
import java.io.Closeable;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/**
 * Runs the syncs of an {@link IncrementalSync} on another thread, so that the writer produces the next step meanwhile.
 * At most two steps are unsynced. Only the writer's thread calls it.
 */
public final class BackgroundSync implements Closeable {

    /** Only the thread of the running sync uses it, or the writer's while none runs. */
    private final IncrementalSync steps;

    private final String threadName;
    private CompletableFuture<Boolean> running = CompletableFuture.completedFuture(true);
    private long stepBytes;
    private long unsynced;

    public BackgroundSync(IncrementalSync steps, String threadName) {
        this.steps = steps;
        this.threadName = threadName;
        this.stepBytes = steps.stepBytes();
    }

    /** Counts bytes that were written to the file, and throws if an earlier sync has failed. */
    public void written(long bytes) throws IOException {
        unsynced += bytes;
        if (unsynced >= stepBytes) {
            await();
            stepBytes = steps.stepBytes();
        }
        if (unsynced >= stepBytes) {
            unsynced = 0;
            running = CompletableFuture.supplyAsync(this::sync, this::startThread);
        }
    }

    private void startThread(Runnable task) {
        DaemonThreads.create(threadName, task).start();
    }

    private boolean sync() {
        try {
            steps.sync();
            return true;
        } catch (IOException e) {
            throw new CompletionException(e);
        }
    }

    private void await() throws IOException {
        CompletableFuture<Boolean> last = running;
        // A failure is thrown once, since try-with-resources cannot suppress it by itself.
        running = CompletableFuture.completedFuture(true);
        try {
            last.join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof IOException failure) {
                throw failure;
            }
            throw e;
        }
    }

    /** Waits for the running sync. The bytes that were written since it began stay unsynced. */
    @Override
    public void close() throws IOException {
        await();
    }
}
