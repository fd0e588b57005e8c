package io.quorate.admin.page;

import io.quorate.admin.access.Guard;
import io.quorate.admin.wire.Role;
import io.quorate.kv.health.NodeHealth;
import io.quorate.kv.v1.StatusReply;
import io.quorate.support.TimedJoin;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** The health probes of a node. */
final class Probes {

    private static final int READY_SECONDS_MAX = 2;

    private final ShownNode view;
    private final Guard guard;

    Probes(ShownNode view, Guard guard) {
        this.guard = guard;
        this.view = view;
    }

    /** The liveness probe. It fails once the replica has failed, since only a restart helps then. */
    Reply live(Request request) {
        StatusReply status = view.status();
        return NodeHealth.of(status) == NodeHealth.FAILED
                ? failure(request, "failed", status.getExplanation())
                : Reply.text(200, "alive");
    }

    /** The readiness probe. With {@code writes=false}, it asks only whether reads work. */
    Reply ready(Request request) {
        view.awaitElection();
        Optional<String> problem = readProblem();
        if (problem.isEmpty() && !request.parameter("writes").equals(Optional.of("false"))) {
            problem = TimedJoin.orElse(
                    view.writeProblem().thenApply(found -> found.map(obstacle -> "takes no writes: " + obstacle)),
                    Duration.ofSeconds(READY_SECONDS_MAX),
                    Optional.of("has not finished its first check of writes"));
        }
        return problem.map(reason -> failure(request, "not ready", "the node " + reason))
                .orElseGet(() -> Reply.text(200, "ready"));
    }

    private Reply failure(Request request, String verdict, String reason) {
        boolean isHidden = view.hasPrivateReasons()
                && guard.refusal(request.caller(), Role.MONITOR, request.path()).isPresent();
        return Reply.text(503, isHidden ? verdict : verdict + ": " + reason);
    }

    private Optional<String> readProblem() {
        Optional<String> problem;
        try {
            problem = view.readProblem().toCompletableFuture().get(READY_SECONDS_MAX, TimeUnit.SECONDS);
        } catch (TimeoutException e) {
            StatusReply status = view.status();
            problem = Optional.of("is behind: it has applied position "
                    + status.getApplied()
                    + ", and could not catch up with the leader within "
                    + READY_SECONDS_MAX
                    + " s");
        } catch (ExecutionException e) {
            throw new IllegalStateException(e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            problem = Optional.of("is stopping");
        }
        return problem;
    }
}
