package io.quorate.admin.status;

import io.quorate.api.ConsensusEngine;
import io.quorate.api.ConsensusError;
import io.quorate.api.EngineStatus;
import io.quorate.api.ReadMode;
import io.quorate.api.ReadResult;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Whether a node is ready for clients: its engine runs, knows a leader, and has applied all decisions made before the
 * check. A linearizable read proves that.
 */
public final class Readiness {
    private Readiness() {}

    /**
     * The reason why a node is not ready, as a phrase that follows "the node"; empty if it is ready. Completes when the
     * node has caught up.
     */
    public static CompletionStage<Optional<String>> problem(ConsensusEngine engine) {
        EngineStatus status = engine.status();
        if (status.health() != EngineStatus.Health.RUNNING) {
            return CompletableFuture.completedFuture(
                    Optional.of("is " + status.health().name().toLowerCase(Locale.ROOT)));
        }
        if (status.leader().isEmpty()) {
            return CompletableFuture.completedFuture(Optional.of("knows no leader"));
        }
        return engine.read(ReadMode.LINEARIZABLE).thenApply(Readiness::refusal);
    }

    private static Optional<String> refusal(ReadResult result) {
        if (!(result instanceof ReadResult.Refused refused)) {
            return Optional.empty();
        }
        ConsensusError error = refused.error();
        // If only the leader can read, a node is ready when it knows the leader.
        boolean leaderReads = error instanceof ConsensusError.NotLeader other
                && other.leader().isPresent();
        return leaderReads || error instanceof ConsensusError.Unsupported
                ? Optional.empty()
                : Optional.of("could not read: " + error.message());
    }
}
