package io.quorate.server.digest;

import io.quorate.server.lifecycle.NodeService;
import io.quorate.server.thread.DaemonThreads;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;

/** The thread that hashes states for {@link Digests}. */
public final class DigestThread implements Executor, NodeService {
    private final ExecutorService thread = DaemonThreads.whileNeeded("digests");

    @Override
    public void execute(Runnable task) {
        thread.execute(task);
    }

    /** Waits for the digest in progress, which must end before the store closes. */
    @Override
    public void stop() {
        thread.shutdownNow();
        DaemonThreads.awaitTermination(thread);
    }
}
