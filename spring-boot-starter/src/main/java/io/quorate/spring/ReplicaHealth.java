package io.quorate.spring;

import io.quorate.api.ConsensusEngine;
import io.quorate.api.EngineStatus;
import io.quorate.api.Replica;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * The health of a replica, without the types that differ between versions of Spring Boot.
 *
 * @param status {@code UP} if it can serve, {@code DOWN} if it has stopped, else {@code
 *     OUT_OF_SERVICE}
 */
record ReplicaHealth(String status, Map<String, Object> details) {

    /**
     * The timeout for the health check's read: below the default timeout of a Kubernetes probe, 1
     * s.
     */
    private static final long READ_MILLIS_MAX = 800;

    /** Checks the replica, and blocks for a moment if it lags. */
    static ReplicaHealth of(Replica replica) {
        Optional<String> problem = problem(replica);
        Optional<String> failure =
                replica.failure().map(error -> "has stopped: " + error.message());
        Map<String, Object> details = details(replica.engine(), replica.engine().status());
        failure.or(() -> problem)
                .ifPresent(phrase -> details.put("problem", "the replica " + phrase));
        if (failure.isPresent()) {
            return new ReplicaHealth("DOWN", details);
        }
        return new ReplicaHealth(problem.isEmpty() ? "UP" : "OUT_OF_SERVICE", details);
    }

    /**
     * Why the replica cannot serve; empty if it can. It tries a linearizable read, whose success
     * proves that the leader has a majority, and that this replica has caught up.
     */
    private static Optional<String> problem(Replica replica) {
        EngineStatus status = replica.engine().status();
        if (!status.membership().contains(status.node())) {
            return Optional.of("is not a member");
        }
        // The read waits for an election, as a command does.
        return readProblem(replica)
                .map(
                        problem ->
                                replica.engine().status().leader().isEmpty()
                                        ? "knows no leader"
                                        : problem)
                .or(() -> replica.writeProblem().map(why -> "takes no commands: " + why));
    }

    private static Optional<String> readProblem(Replica replica) {
        return replica.read(Optional::<String>empty)
                .toCompletableFuture()
                .exceptionally(
                        e ->
                                Optional.of(
                                        "could not read: "
                                                + Objects.requireNonNullElse(e.getCause(), e)
                                                        .getMessage()))
                .completeOnTimeout(
                        Optional.of("could not read within " + READ_MILLIS_MAX + " ms"),
                        READ_MILLIS_MAX,
                        TimeUnit.MILLISECONDS)
                .join();
    }

    /** The engine's status as a map, for JSON output; {@code leader} is absent if none is known. */
    static Map<String, Object> details(ConsensusEngine engine, EngineStatus status) {
        Map<String, Object> details = new LinkedHashMap<>();
        details.put("node", status.node().value());
        details.put("engine", status.engine());
        details.put("leading", status.leading());
        status.leader().ifPresent(leader -> details.put("leader", leader.value()));
        details.put("epoch", status.epoch());
        details.put("decided", status.decided());
        details.put("applied", status.applied());
        details.put("explanation", engine.explain());
        return details;
    }
}
