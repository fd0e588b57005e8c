package io.quorate.spring;

import io.quorate.api.ConsensusError;
import io.quorate.api.EngineStatus;
import io.quorate.api.FailedCommands;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaNode;
import io.quorate.api.internal.FutureFailure;
import io.quorate.support.TimedJoin;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/**
 * The health of a replica, without the types that differ between versions of Spring Boot.
 *
 * @param status {@code UP} if it can serve, {@code DOWN} if it has stopped, else {@code OUT_OF_SERVICE}
 */
record ReplicaHealth(String status, Map<String, Object> details) {

    /** The timeout for the health check's read: below the default timeout of a Kubernetes probe, 1 s. */
    private static final long READ_MILLIS_MAX = 800;

    /** Checks the replica, and blocks for a moment if it lags. */
    static ReplicaHealth of(Replica replica) {
        Optional<String> problem = problem(replica);
        Optional<String> failure = replica.failure().map(error -> "has stopped: " + error.message());
        Map<String, Object> details = ReplicaJson.details(replica);
        failure.or(() -> problem).ifPresent(phrase -> details.put("problem", "the replica " + phrase));
        if (failure.isPresent()) {
            return new ReplicaHealth("DOWN", details);
        }
        return new ReplicaHealth(problem.isEmpty() ? "UP" : "OUT_OF_SERVICE", details);
    }

    /** A node is up until it fails as a whole: each of its groups has a leader of its own, or none. */
    static ReplicaHealth of(ReplicaNode node) {
        Map<String, Object> details = ReplicaJson.of(node);
        Optional<ConsensusError> failure = node.status().failure();
        failure.ifPresent(error -> details.put("problem", "the node has stopped: " + error.message()));
        return new ReplicaHealth(failure.isEmpty() ? "UP" : "DOWN", details);
    }

    /**
     * Why the replica cannot serve; empty if it can. It tries a linearizable read, whose success proves that the leader
     * has a majority, and that this replica has caught up.
     */
    private static Optional<String> problem(Replica replica) {
        EngineStatus status = replica.engine().status();
        if (!status.membership().contains(status.node())) {
            return Optional.of("is not a member");
        }
        Optional<FailedCommands.Failure> pending =
                replica.admin().failedCommands().pending();
        if (pending.isPresent()) {
            return Optional.of(
                    "waits at the failed command at position " + pending.get().position());
        }
        // The read waits for an election, as a command does.
        return readProblem(replica)
                .map(problem -> replica.engine().status().leader().isEmpty() ? "knows no leader" : problem)
                .or(() -> replica.writeProblem().map(why -> "takes no commands: " + why));
    }

    private static Optional<String> readProblem(Replica replica) {
        return TimedJoin.orElse(
                replica.read(Optional::<String>empty)
                        .exceptionally(e -> Optional.of(
                                "could not read: " + FutureFailure.of(e).getMessage())),
                Duration.ofMillis(READ_MILLIS_MAX),
                Optional.of("could not read within " + READ_MILLIS_MAX + " ms"));
    }
}
