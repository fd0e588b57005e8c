package io.quorate.testkit.sim;

import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.ReadMode;
import io.quorate.api.ReadResult;
import io.quorate.api.StateComparison;
import io.quorate.api.StateComparison.Verdict;
import io.quorate.api.internal.FutureFailure;
import io.quorate.runtime.group.Administration;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * Runs an operation under a lasting condition, in a cluster that has converged. The operation must succeed in bounded
 * time, and writes may pause only for a bounded time.
 */
final class OperationCheck {

    private static final long MILLI = 1_000_000;
    private static final long SECOND = 1_000 * MILLI;
    private static final long LASTING_NANOS = 3_600 * SECOND;

    private static final long FAR_NANOS = 800 * MILLI;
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

    /** Healthy followers: the first is asked, and the last is the one that the operation is about. */
    private final List<SimNode> healthy;

    /** The follower that a condition is about. */
    private final SimNode third;

    private OperationCheck(SimCluster cluster, CheckLoad load, SimNode leader, List<SimNode> voters) {
        this.cluster = cluster;
        this.world = cluster.world();
        this.links = Objects.requireNonNull(world.links);
        this.load = load;
        this.leader = leader;
        List<SimNode> followers = new ArrayList<>(voters);
        followers.remove(leader);
        SimRandom random = world.random.split("operation");
        this.third = followers.remove(random.below(followers.size()));
        Collections.rotate(followers, random.below(followers.size()));
        this.healthy = followers;
    }

    /** Empty if the world has failed before a leader was found. */
    private static Optional<OperationCheck> of(SimCluster cluster) {
        CheckLoad load = new CheckLoad(cluster);
        return load.settle().map(leader -> new OperationCheck(cluster, load, leader.node(), cluster.nodes()));
    }

    static void check(SimCluster cluster, GroupOperation operation, LastingCondition condition) {
        if (operation == GroupOperation.DIGEST) {
            cluster.world().comparesStates = true;
            cluster.nodes()
                    .forEach(node -> Objects.requireNonNull(node.process()).stop());
        }
        of(cluster).ifPresent(check -> check.check(operation, condition));
    }

    static void check(SimCluster cluster, OperatedGroup group, LastingCondition condition) {
        CheckLoad load = new CheckLoad(cluster);
        load.settle();
        load.redirect(group);
        load.start(LIGHT_INTERVAL_NANOS);
        load.pass(3 * SECOND);
        load.await("the server's group does not serve", CheckLoad.PATIENCE, load.nextSuccess());
        Function<NodeId, SimNode> node = id -> cluster.node(id.value() - 1);
        group.leader()
                .map(node)
                .filter(any -> !cluster.world().isBroken())
                .map(leader -> new OperationCheck(
                        cluster, load, leader, group.voters().stream().map(node).toList()))
                .ifPresent(check -> check.check(group, condition));
    }

    /** A learner that falls further and further behind must not become a voter. */
    static void checkLearnerBehind(SimCluster cluster) {
        of(cluster).ifPresent(OperationCheck::promoteLearnerBehind);
    }

    /** A server's operation has several steps, with pauses between them. */
    private void check(OperatedGroup group, LastingCondition condition) {
        String what = "the server's operation with " + condition;
        SimNode afflicted = begin(condition);
        group.begin(afflicted.id());
        // The far node may lead the simulator's own group, in which a server records each step.
        long stepNanos = load.stepNanos() + (condition == LastingCondition.FOLLOWER_FAR ? FAR_NANOS : 0);
        load.await(
                what + " does not end",
                Duration.ofNanos(25 * SECOND + 60 * stepNanos),
                () -> cluster.pendingGoal().isEmpty());
        requireShortPause(what, afflicted == leader);
    }

    private void check(GroupOperation operation, LastingCondition condition) {
        SimNode subject = healthy.get(healthy.size() - 1);
        world.trace.log(-1, "checks " + operation + " with " + condition);
        switch (operation) {
            case ADD, REPLACE -> run("the preparation", admin -> admin.remove(subject.id()));
            case PROMOTE -> run("the preparation", admin -> admin.demote(subject.id()));
            case REMOVE, HAND_OVER, SNAPSHOT, DIGEST, BACKUP, CHANGE_ENGINE -> {}
        }
        SimNode afflicted = begin(condition);
        String what = operation + " with " + condition;
        switch (operation) {
            case ADD -> run(what, admin -> admin.add(member(subject)));
            case PROMOTE -> run(what, admin -> admin.promote(subject.id()));
            case REMOVE -> run(what, admin -> admin.remove(subject.id()));
            case REPLACE -> {
                run(what, admin -> admin.add(member(subject)));
                run(what, admin -> admin.remove(afflicted.id()));
            }
            case HAND_OVER -> run(what, Administration::transferLeadership);
            case SNAPSHOT -> run(what, Administration::snapshot);
            case DIGEST ->
                run(what, admin -> asked().digests().compare().thenAccept(found -> requireEqual(found, afflicted)));
            case BACKUP -> run(what, admin -> read(asked()).thenCompose(position -> snapshot(admin, position)));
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

    private void promoteLearnerBehind() {
        run("the preparation", admin -> admin.demote(third.id()));
        begin(LastingCondition.FOLLOWER_BEHIND);
        // Long enough for a lag, and in some worlds short enough for the learner's answer to the
        // leader to arrive before the change times out.
        load.pass(5 * SECOND);
        CompletableFuture<?> promoted = ask(admin -> admin.promote(third.id()));
        load.pass(30 * SECOND);
        if (promoted.isDone() && !promoted.isCompletedExceptionally()) {
            world.fail("a learner that falls behind is promoted" + cluster.describe());
        }
        requireShortPause("a learner that falls behind", false);
    }

    private CompletionStage<?> changeEngine(Administration admin, SimNode afflicted) {
        return admin.changeEngine(cluster.engines().otherEngine(), Map.of())
                .exceptionallyCompose(failure -> FutureFailure.of(failure) instanceof ConsensusException known
                                && known.error() instanceof ConsensusError.Invalid refusal
                                && refusal.message().contains("node " + afflicted.id())
                        ? CompletableFuture.completedStage(null)
                        : CompletableFuture.failedStage(failure));
    }

    private void requireEqual(StateComparison comparison, SimNode afflicted) {
        for (StateComparison.Result member : comparison.members()) {
            boolean isExcused = member.node().equals(afflicted.id())
                    && member.verdict() == Verdict.NOT_COMPARED
                    && !member.detail().isEmpty();
            if (member.verdict() != Verdict.EQUAL && !isExcused) {
                world.fail("a digest says " + member + cluster.describe());
            }
        }
    }

    /** Repeats a read that is refused, as a replica does during an election. */
    private CompletionStage<Long> read(SimProcess at) {
        return at.group()
                .engine()
                .read(ReadMode.LINEARIZABLE)
                .thenCompose(result -> result instanceof ReadResult.Ready ready
                        ? CompletableFuture.completedStage(ready.position())
                        : after(100 * MILLI, at).thenCompose(now -> read(at)));
    }

    private CompletionStage<?> after(long nanos, SimProcess at) {
        CompletableFuture<Boolean> due = new CompletableFuture<>();
        world.timeline.after(nanos, () -> at.run(() -> due.complete(true)));
        return due;
    }

    /** A request may share a snapshot that began earlier. */
    private static CompletionStage<Long> snapshot(Administration admin, long positionMin) {
        return admin.snapshot()
                .thenCompose(position -> position >= positionMin
                        ? CompletableFuture.completedStage(position)
                        : snapshot(admin, positionMin));
    }

    private SimProcess asked() {
        return Objects.requireNonNull(healthy.get(0).process());
    }

    private static boolean hasConcern(SimNode node, String kind) {
        SimProcess process = node.process();
        return process != null
                && process.group().concerns().stream()
                        .anyMatch(each -> each.kind().equals(kind));
    }

    private Member member(SimNode node) {
        return cluster.members().member(node.id()).orElseThrow();
    }

    /** Begins a condition and its load, lets some time pass, and returns the node that it is about. */
    private SimNode begin(LastingCondition condition) {
        SimNode afflicted = switch (condition) {
            case LEADER_DISK_HUNG, LEADER_DISK_FULL -> leader;
            default -> third;
        };
        long intervalNanos = LIGHT_INTERVAL_NANOS;
        int bytes = Integer.BYTES;
        switch (condition) {
            case HEAVY_LOAD -> intervalNanos = Math.max(HEAVY_INTERVAL_NANOS, 2 * links.nanosFor(COMMAND_BYTES));
            case LEADER_DISK_HUNG, FOLLOWER_DISK_HUNG -> afflicted.slowDownDisk(LASTING_NANOS);
            case LEADER_DISK_FULL, FOLLOWER_DISK_FULL -> afflicted.disk().failAtRandom(new DiskFaults(0, 0, 0, 1));
            case FOLLOWER_FAR -> links.lengthen(afflicted.index(), FAR_NANOS);
            case FOLLOWER_DOWN -> cluster.nodes().forEach(other -> cluster.cut(afflicted, other));
            case FOLLOWER_BEHIND -> {
                links.throttle(afflicted.index(), BEHIND_BYTES_PER_SECOND);
                bytes = BEHIND_COMMAND_BYTES;
            }
        }
        load.start(intervalNanos, bytes);
        long delayNanosMax = (condition == LastingCondition.FOLLOWER_BEHIND ? 20 : 3) * SECOND;
        load.pass(world.random.split("delay").between(0, delayNanosMax));
        return afflicted;
    }

    private CompletableFuture<?> ask(Function<Administration, CompletionStage<?>> operation) {
        CompletableFuture<Boolean> done = new CompletableFuture<>();
        SimProcess at = healthy.get(0).process();
        if (at != null) {
            at.run(() -> operation.apply(at.group().admin()).whenComplete((result, failure) -> {
                if (failure == null) {
                    done.complete(true);
                } else {
                    done.completeExceptionally(failure);
                }
            }));
        }
        return done;
    }

    private void run(String what, Function<Administration, CompletionStage<?>> operation) {
        CompletableFuture<?> outcome = ask(operation);
        load.await(what + " does not end", Duration.ofNanos(12 * SECOND + 30 * load.stepNanos()), outcome::isDone);
        outcome.exceptionally(failure -> {
            world.fail(what + " fails: " + FutureFailure.of(failure).getMessage() + cluster.describe());
            return null;
        });
    }

    /** A leader's disk may take 5 s to count as stalled. */
    private void requireShortPause(String what, boolean isLeaderAfflicted) {
        long limitNanos = (isLeaderAfflicted ? 7 : 2) * SECOND + 12 * load.stepNanos();
        load.pass(2 * SECOND);
        load.await("writes do not go on after " + what, Duration.ofNanos(limitNanos), load.nextSuccess());
        if (load.longestPauseNanos() > limitNanos) {
            world.fail(
                    "writes pause for " + load.longestPauseNanos() / MILLI + " ms during " + what + cluster.describe());
        }
        load.stop();
    }
}
