package io.quorate.server.node;

import io.quorate.api.ConsensusEngine;
import io.quorate.api.ConsensusError;
import io.quorate.api.EngineEvent;
import io.quorate.api.NodeId;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries the news that a part of a node has failed for good to the node, and then to its owner.
 */
final class StopSignal {

    private static final Logger LOG = LoggerFactory.getLogger(StopSignal.class);

    private final NodeId self;
    private final CompletableFuture<ConsensusError> failure = new CompletableFuture<>();
    private final CompletableFuture<NodeStop> told = new CompletableFuture<>();

    StopSignal(NodeId self) {
        this.self = self;
    }

    /** A part has failed. The first reason counts. */
    void raise(ConsensusError why) {
        failure.complete(why);
    }

    /** Raises the signal when an engine fails, unless the node then waits for its operator. */
    void watch(ConsensusEngine engine, BooleanSupplier waits) {
        engine.addListener(
                event -> {
                    if (event.kind() == EngineEvent.Kind.FAILED && !waits.getAsBoolean()) {
                        raise(
                                engine.status()
                                        .failure()
                                        .orElseGet(
                                                () ->
                                                        new ConsensusError.InvariantBroken(
                                                                event.detail())));
                    }
                });
    }

    /**
     * Runs {@code stopServing} before it informs the owner, even if a part has already failed. Both
     * run on a separate thread: the thread of the failed part could not wait for its own end.
     */
    void handle(Runnable stopServing) {
        failure.thenAcceptAsync(
                why -> {
                    try {
                        stopServing.run();
                    } catch (RuntimeException | Error e) {
                        LOG.warn("node {} has failed, and cannot tell its clients", self, e);
                    } finally {
                        told.complete(new NodeStop(why));
                    }
                },
                task -> {
                    Thread thread = new Thread(task, "stop-" + self);
                    thread.setDaemon(true);
                    thread.start();
                });
    }

    /** Completes when the node serves no clients any more. */
    CompletionStage<NodeStop> told() {
        return told.minimalCompletionStage();
    }
}
