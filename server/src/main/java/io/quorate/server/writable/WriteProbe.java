package io.quorate.server.writable;

import io.quorate.api.NodeId;
import io.quorate.kv.protocol.WriteObstacle;
import io.quorate.server.thread.Scheduler;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Repeats the dry run of one kind of write, and keeps a verdict that does not flap. An obstacle that is not certain
 * counts once it has lasted under one leader, and ends with the first dry run that passes.
 *
 * <p>Any thread may read the verdict; all else runs on the scheduler.
 */
final class WriteProbe {

    private static final long PERIOD_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** How long an obstacle must last. A leader that stops or fails is replaced sooner. */
    private static final long LASTING_NANOS = TimeUnit.SECONDS.toNanos(2);

    /** The period while it is open whether an obstacle lasts. */
    private static final long RETRY_MILLIS = 200;

    private static final long FIRST_VERDICT_SECONDS_MAX = 5;
    private static final WriteObstacle UNCHECKED = new WriteObstacle(
            WriteObstacle.Kind.REFUSED,
            "no check of writes has finished since the node's start",
            "ask again in a few seconds");

    private final Supplier<CompletionStage<Optional<Finding>>> dryRun;
    private final Supplier<Optional<NodeId>> leader;
    private final Scheduler scheduler;
    private final Runnable onChange;

    /** Incomplete until the first verdict. */
    private volatile CompletableFuture<Optional<WriteObstacle>> verdict = new CompletableFuture<>();

    /** The leader under which the last dry run began. */
    private Optional<NodeId> probed = Optional.empty();

    /** Counts dry runs and changes of the leader, so that an outdated result is ignored. */
    private long round;

    private boolean isRunning;
    private long startedNanos;

    /** When the first of the dry runs ended that have failed in a row; empty if the last passed. */
    private OptionalLong failingSinceNanos = OptionalLong.empty();

    /** @param leader the leader; empty unless this node leads or is in contact with it */
    WriteProbe(
            Supplier<CompletionStage<Optional<Finding>>> dryRun,
            Supplier<Optional<NodeId>> leader,
            Scheduler scheduler,
            Runnable onChange) {
        this.onChange = onChange;
        this.dryRun = dryRun;
        this.leader = leader;
        this.scheduler = scheduler;
    }

    /** The obstacle, if there is one. It waits a bounded time for the first verdict. */
    CompletableFuture<Optional<WriteObstacle>> verdict() {
        CompletableFuture<Optional<WriteObstacle>> now = verdict;
        return now.isDone()
                ? now
                : now.copy().completeOnTimeout(Optional.of(UNCHECKED), FIRST_VERDICT_SECONDS_MAX, TimeUnit.SECONDS);
    }

    boolean hasVerdict() {
        return verdict.isDone();
    }

    /** The obstacle that has been found, if any. */
    Optional<WriteObstacle> known() {
        return verdict.getNow(Optional.empty());
    }

    /** Starts a dry run if the leader has changed, or the period is over. */
    void poll() {
        Optional<NodeId> present = leader.get();
        if (!present.equals(probed)) {
            probed = present;
            failingSinceNanos = OptionalLong.empty();
            run();
        } else if (!isRunning && scheduler.nanoTime() - startedNanos >= PERIOD_NANOS) {
            run();
        }
    }

    private void run() {
        long own = ++round;
        isRunning = probed.isPresent();
        startedNanos = scheduler.nanoTime();
        if (isRunning) {
            dryRun.get()
                    .exceptionally(WriteProbe::broken)
                    .thenAccept(finding -> scheduler.after(0, () -> onResult(own, finding)));
        }
    }

    private static Optional<Finding> broken(Throwable failure) {
        WriteObstacle obstacle = new WriteObstacle(
                WriteObstacle.Kind.REFUSED, "the check of writes has failed: " + failure, "report this as a bug");
        return Optional.of(new Finding(obstacle, false));
    }

    private void onResult(long own, Optional<Finding> obstacle) {
        if (own != round) {
            return;
        }
        isRunning = false;
        if (obstacle.isEmpty()) {
            failingSinceNanos = OptionalLong.empty();
            decide(Optional.empty());
        } else if (leader.get().equals(probed)) {
            onObstacle(own, obstacle.get());
        }
    }

    private void onObstacle(long own, Finding obstacle) {
        long now = scheduler.nanoTime();
        long since = failingSinceNanos.orElse(now);
        failingSinceNanos = OptionalLong.of(since);
        if (obstacle.isCertain() || now - since >= LASTING_NANOS) {
            decide(Optional.of(obstacle.obstacle()));
        } else {
            scheduler.after(RETRY_MILLIS, () -> {
                if (own == round) {
                    run();
                }
            });
        }
    }

    private void decide(Optional<WriteObstacle> obstacle) {
        if (!hasVerdict() || !known().equals(obstacle)) {
            CompletableFuture<Optional<WriteObstacle>> awaited = verdict;
            verdict = CompletableFuture.completedFuture(obstacle);
            onChange.run();
            awaited.complete(obstacle);
        }
    }
}
