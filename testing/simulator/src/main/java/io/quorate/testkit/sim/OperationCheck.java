package io.quorate.testkit.sim;

import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.GroupAdmin;
import io.quorate.api.Member;
import io.quorate.api.support.FutureFailure;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * Runs an operation under a lasting condition, in a cluster that has converged. The operation must
 * succeed in bounded time, and writes may pause only for a bounded time.
 */
final class OperationCheck {

    private static final long MILLI = 1_000_000;
    private static final long SECOND = 1_000 * MILLI;
    private static final long LASTING_NANOS = 3_600 * SECOND;

    private static final long LIGHT_INTERVAL_NANOS = 25 * MILLI;
    private static final long HEAVY_INTERVAL_NANOS = SECOND / 3_000;

    /** About what a small command needs on a link, with its share of the other messages. */
    private static final int COMMAND_BYTES = 150;

    /** Half of what the light load needs, with commands of {@link #BEHIND_COMMAND_BYTES}. */
    private static final long BEHIND_BYTES_PER_SECOND = 20_000;

    private static final int BEHIND_COMMAND_BYTES = 1_000;

    private final SimCluster cluster;
    private final World world;
    private final SimLinks links;
    private final CheckLoad load;
    private final SimNode leader;

    /**
     * Healthy followers: the one that the operator asks, and the one that the operation is about.
     */
    private final SimNode asked;

    private final SimNode subject;

    /** The follower that a condition is about. */
    private final SimNode third;

    private OperationCheck(SimCluster cluster, CheckLoad load, SimNode leader) {
        this.cluster = cluster;
        this.world = cluster.world();
        this.links = Objects.requireNonNull(world.links);
        this.load = load;
        this.leader = leader;
        List<SimNode> followers = new ArrayList<>(cluster.nodes());
        followers.remove(leader);
        SimRandom random = world.random.split("operation");
        this.asked = followers.remove(random.below(followers.size()));
        this.subject = followers.remove(random.below(followers.size()));
        this.third = followers.remove(random.below(followers.size()));
    }

    /** Empty if the world has failed before a leader was found. */
    static Optional<OperationCheck> of(SimCluster cluster) {
        CheckLoad load = new CheckLoad(cluster);
        return load.settle().map(leader -> new OperationCheck(cluster, load, leader.node()));
    }

    void check(GroupOperation operation, LastingCondition condition) {
        world.trace.log(-1, "checks " + operation + " with " + condition);
        switch (operation) {
            case ADD, REPLACE -> run("the preparation", admin -> admin.remove(subject.id()));
            case PROMOTE -> run("the preparation", admin -> admin.demote(subject.id()));
            case REMOVE, HAND_OVER, SNAPSHOT, CHANGE_ENGINE -> {}
        }
        SimNode afflicted = begin(condition);
        load.pass(
                world.random
                        .split("delay")
                        .between(
                                0,
                                condition == LastingCondition.FOLLOWER_BEHIND
                                        ? 20 * SECOND
                                        : 3 * SECOND));
        String what = operation + " with " + condition;
        switch (operation) {
            case ADD -> run(what, admin -> admin.add(member(subject)));
            case PROMOTE -> run(what, admin -> admin.promote(subject.id()));
            case REMOVE -> run(what, admin -> admin.remove(subject.id()));
            case REPLACE -> {
                run(what, admin -> admin.add(member(subject)));
                run(what, admin -> admin.remove(afflicted.id()));
            }
            case HAND_OVER -> run(what, GroupAdmin::transferLeadership);
            case SNAPSHOT -> run(what, GroupAdmin::snapshot);
            case CHANGE_ENGINE -> run(what, admin -> changeEngine(admin, afflicted));
        }
        requireShortPause(what, afflicted == leader);
        if (condition == LastingCondition.LEADER_DISK_HUNG) {
            load.await(
                    "a hung disk raises no concern",
                    Duration.ofSeconds(6),
                    () -> hasConcern(afflicted, "disk-stalled"));
            load.await(
                    "a leader with a hung disk stays",
                    Duration.ofNanos(SECOND + 12 * load.stepNanos()),
                    () -> load.leader() != afflicted.process());
        }
    }

    /** A learner that falls further and further behind must not become a voter. */
    void checkLearnerBehind() {
        run("the preparation", admin -> admin.demote(third.id()));
        begin(LastingCondition.FOLLOWER_BEHIND);
        load.pass(10 * SECOND);
        CompletableFuture<?> promoted = ask(admin -> admin.promote(third.id()));
        load.pass(30 * SECOND);
        if (promoted.isDone() && !promoted.isCompletedExceptionally()) {
            world.fail("a learner that falls behind is promoted" + cluster.describe());
        }
        requireShortPause("a learner that falls behind", false);
    }

    private CompletionStage<?> changeEngine(GroupAdmin admin, SimNode afflicted) {
        return admin.changeEngine(cluster.engines().otherEngine(), Map.of())
                .exceptionallyCompose(
                        failure ->
                                FutureFailure.of(failure) instanceof ConsensusException known
                                                && known.error()
                                                        instanceof ConsensusError.Invalid refusal
                                                && refusal.message()
                                                        .contains("node " + afflicted.id())
                                        ? CompletableFuture.completedStage(null)
                                        : CompletableFuture.failedStage(failure));
    }

    private static boolean hasConcern(SimNode node, String kind) {
        SimProcess process = node.process();
        return process != null
                && process.group().concerns().stream().anyMatch(each -> each.kind().equals(kind));
    }

    private Member member(SimNode node) {
        return cluster.members().member(node.id()).orElseThrow();
    }

    /** Begins a condition and its load, and returns the node that it is about. */
    private SimNode begin(LastingCondition condition) {
        SimNode afflicted =
                switch (condition) {
                    case LEADER_DISK_HUNG, LEADER_DISK_FULL -> leader;
                    default -> third;
                };
        long intervalNanos = LIGHT_INTERVAL_NANOS;
        int bytes = Integer.BYTES;
        switch (condition) {
            case HEAVY_LOAD ->
                    intervalNanos =
                            Math.max(HEAVY_INTERVAL_NANOS, 2 * links.nanosFor(COMMAND_BYTES));
            case LEADER_DISK_HUNG, FOLLOWER_DISK_HUNG -> afflicted.slowDownSyncs(LASTING_NANOS);
            case LEADER_DISK_FULL, FOLLOWER_DISK_FULL ->
                    afflicted.disk().failAtRandom(new DiskFaults(0, 0, 0, 1));
            case FOLLOWER_FAR -> links.lengthen(afflicted.index(), 800 * MILLI);
            case FOLLOWER_DOWN -> cluster.nodes().forEach(other -> cluster.cut(afflicted, other));
            case FOLLOWER_BEHIND -> {
                links.throttle(afflicted.index(), BEHIND_BYTES_PER_SECOND);
                bytes = BEHIND_COMMAND_BYTES;
            }
        }
        load.start(intervalNanos, bytes);
        return afflicted;
    }

    private CompletableFuture<?> ask(Function<GroupAdmin, CompletionStage<?>> operation) {
        CompletableFuture<Boolean> done = new CompletableFuture<>();
        SimProcess at = asked.process();
        if (at != null) {
            at.run(
                    () ->
                            operation
                                    .apply(at.group().admin())
                                    .whenComplete(
                                            (result, failure) -> {
                                                if (failure == null) {
                                                    done.complete(true);
                                                } else {
                                                    done.completeExceptionally(failure);
                                                }
                                            }));
        }
        return done;
    }

    private void run(String what, Function<GroupAdmin, CompletionStage<?>> operation) {
        CompletableFuture<?> outcome = ask(operation);
        load.await(
                what + " does not end",
                Duration.ofNanos(12 * SECOND + 30 * load.stepNanos()),
                outcome::isDone);
        outcome.exceptionally(
                failure -> {
                    world.fail(
                            what
                                    + " fails: "
                                    + FutureFailure.of(failure).getMessage()
                                    + cluster.describe());
                    return null;
                });
    }

    /** A leader's disk may take 5 s to count as stalled. */
    private void requireShortPause(String what, boolean isLeaderAfflicted) {
        long limitNanos = (isLeaderAfflicted ? 7 : 2) * SECOND + 12 * load.stepNanos();
        load.pass(2 * SECOND);
        load.await(
                "writes do not go on after " + what,
                Duration.ofNanos(limitNanos),
                load.nextSuccess());
        if (load.longestPauseNanos() > limitNanos) {
            world.fail(
                    "writes pause for "
                            + load.longestPauseNanos() / MILLI
                            + " ms during "
                            + what
                            + cluster.describe());
        }
        load.stop();
    }
}
