package io.quorate.server.admin;

import io.quorate.api.ConsensusEngine;
import io.quorate.api.EngineStatus;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * Transfers leadership to any voter that can take over. A newly elected leader has no responses
 * from its followers yet, and so knows no such voter. The transfer is therefore retried until it
 * succeeds or times out.
 */
final class SuccessorSearch {

    private static final long PAUSE_MILLIS = 50;

    private final ConsensusEngine engine;
    private final long startNanos = System.nanoTime();
    private final Duration timeout;

    SuccessorSearch(ConsensusEngine engine, Duration timeout) {
        this.engine = engine;
        this.timeout = timeout;
    }

    /**
     * Completes with true once leadership has moved to another node; with false on timeout, or if
     * there is no other voter.
     */
    CompletionStage<Boolean> run() {
        return engine.handOver()
                .thenCompose(
                        done -> {
                            EngineStatus status = engine.status();
                            if (done || isLedByAnother(status)) {
                                return CompletableFuture.completedStage(true);
                            }
                            return isAlone(status) || hasTimedOut()
                                    ? CompletableFuture.completedStage(false)
                                    : afterPause();
                        });
    }

    private CompletionStage<Boolean> afterPause() {
        Executor later = CompletableFuture.delayedExecutor(PAUSE_MILLIS, TimeUnit.MILLISECONDS);
        return CompletableFuture.supplyAsync(this::run, later).thenCompose(outcome -> outcome);
    }

    private boolean hasTimedOut() {
        return System.nanoTime() - startNanos >= timeout.toNanos();
    }

    private static boolean isLedByAnother(EngineStatus status) {
        return status.leader().filter(leader -> !leader.equals(status.node())).isPresent();
    }

    private static boolean isAlone(EngineStatus status) {
        return status.membership().voters().size() <= 1;
    }
}
