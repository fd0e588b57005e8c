package io.quorate.server.lifecycle;

import io.quorate.api.ConsensusError;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports the fatal failure of a component: first to the node, which stops serving clients, and then to the code that
 * started the node.
 */
public final class StopSignal {
    private static final Logger LOG = LoggerFactory.getLogger(StopSignal.class);

    private final CompletableFuture<ConsensusError> failure = new CompletableFuture<>();
    private final CompletableFuture<ConsensusError> stopped = new CompletableFuture<>();

    /** Reports a fatal failure. Only the first one counts. */
    public void raise(ConsensusError cause) {
        failure.complete(cause);
    }

    /**
     * Sets the callback that runs after a failure, before {@link #stopped} completes. It also runs if the failure was
     * raised earlier. The callback runs, and {@link #stopped} completes, on an executor that may block, because code
     * that reacts by closing the node would deadlock on the thread of the failed component.
     */
    public void handle(Runnable stopServing, Executor executor) {
        failure.thenAcceptAsync(
                cause -> {
                    try {
                        stopServing.run();
                    } catch (RuntimeException | Error e) {
                        LOG.warn("the node has failed, and cannot notify its clients", e);
                    } finally {
                        stopped.complete(cause);
                    }
                },
                executor);
    }

    /** Completes with the failure once the node no longer serves clients. */
    public CompletionStage<ConsensusError> stopped() {
        return stopped.minimalCompletionStage();
    }
}
