package io.quorate.testgroup;

import io.quorate.api.AbstractTypedStateMachine;
import io.quorate.api.ConsensusEngine;
import io.quorate.api.ConsensusError;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import io.quorate.api.Position;
import io.quorate.api.ProposalResult;
import io.quorate.api.ReadMode;
import io.quorate.api.ReadResult;
import io.quorate.api.Replica;
import io.quorate.api.TypedReplica;
import io.quorate.runtime.session.ManualClock;
import io.quorate.runtime.session.ReplicaSessions;
import io.quorate.support.OpenParts;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A group from its start to its close, and the steps of its test, one at a time. The calls of the client go on beside
 * them, and never need this object's lock.
 *
 * <p>Invariant: while the group has a majority, the clock passes no timer that has not fired.
 */
final class Trial<C, R, S extends AbstractTypedStateMachine<C, R>> implements AutoCloseable {

    private final OpenParts parts;
    private final ManualClock clock;
    private final Nodes<C, R, S> nodes;
    private final Calls<C, R> calls;

    /** The sum of the steps, with the fractions of a millisecond that the clock lacks. */
    private Instant time;

    private volatile boolean isClosed;

    private Trial(Plan plan, TestGroup.Factory<? extends S> factory, OpenParts parts) {
        this.parts = parts;
        this.time = plan.start();
        this.clock = new ManualClock(time.toEpochMilli());
        this.nodes = new Nodes<>(plan, clock, factory, parts);
        this.calls = parts.add(new Calls<>(nodes, plan.outageTimeout()));
    }

    static <C, R, S extends AbstractTypedStateMachine<C, R>> Trial<C, R, S> start(
            Plan plan, TestGroup.Factory<? extends S> factory) {
        return OpenParts.open(parts -> {
            Trial<C, R, S> trial = new Trial<>(plan, factory, parts);
            trial.bootstrap();
            return trial;
        });
    }

    private void bootstrap() {
        List<Boot<C, R, S>> boots = new ArrayList<>();
        for (Node<C, R, S> node : nodes.all()) {
            boots.add(nodes.start(node));
        }
        boots.getFirst().replica().engine().campaign();
        for (Boot<C, R, S> boot : boots) {
            boot.replica().found();
        }
        settle();
        // The first session records the members' versions, which needs them all.
        nodes.waitFor("the client's session").join(calls.openSession());
        settle();
    }

    Calls<C, R> calls() {
        return calls;
    }

    List<NodeId> ids() {
        return nodes.all().stream().map(Node::id).toList();
    }

    Instant now() {
        return Instant.ofEpochMilli(clock.getAsLong());
    }

    TypedReplica<C, R> replica(NodeId id) {
        checkOpen();
        return nodes.running(id).typed();
    }

    synchronized NodeId leader() {
        checkOpen();
        return settle().map(Boot::id)
                .orElseThrow(() -> new IllegalStateException(
                        "the test group has no leader, since too few replicas are reachable" + nodes.describe()));
    }

    synchronized List<NodeId> followers() {
        NodeId leader = leader();
        Membership members = nodes.running(leader).status().membership();
        return nodes.reachable().stream()
                .map(Boot::id)
                .filter(id -> !id.equals(leader) && members.contains(id))
                .toList();
    }

    synchronized <T extends @Nullable Object> T read(NodeId id, Function<? super S, T> query) {
        checkOpen();
        Boot<C, R, S> boot = nodes.running(id);
        awaitCommands();
        settle();
        return nodes.waitFor("a read at node " + id)
                .join(boot.replica().readAt(Position.START, () -> query.apply(boot.state())))
                .value();
    }

    synchronized void snapshot(NodeId id) {
        checkOpen();
        Boot<C, R, S> boot = nodes.running(id);
        awaitCommands();
        settle();
        nodes.waitFor("a snapshot at node " + id).join(boot.replica().admin().snapshot());
    }

    // ---- time ----

    synchronized void advance(Duration step) {
        checkOpen();
        if (step.isNegative() || step.compareTo(Duration.between(time, Plan.TIME_MAX)) > 0) {
            throw new IllegalArgumentException(
                    "the group's time only moves forward, up to the year 9999, and cannot advance by " + step);
        }
        awaitCommands();
        time = time.plus(step);
        long end = time.toEpochMilli();
        settleAt(end);
        clock.advanceTo(end);
        // A command of another thread may have set a timer in between.
        settle();
    }

    /**
     * Fires the timers that are due by {@code endMillis}, each at its own time.
     *
     * @param leader has applied all that was committed
     * @return false if it has stopped leading
     */
    private boolean fireTimers(Boot<C, R, S> leader, long endMillis) {
        ReplicaSessions sessions = leader.group().sessions();
        for (long due = sessions.firstTimerMillis(); due <= endMillis; due = sessions.firstTimerMillis()) {
            clock.advanceTo(due);
            var wait = nodes.waitFor(
                    "the timers that are due at " + now() + ", which may keep setting timers without a delay");
            while (sessions.firstTimerMillis() <= clock.getAsLong()) {
                wait.check();
                if (!(wait.join(sessions.fireTimers(clock)) instanceof ProposalResult.Decided)) {
                    return false;
                }
            }
        }
        return true;
    }

    // ---- faults ----

    synchronized void stop(NodeId id) {
        checkOpen();
        Node<C, R, S> node = nodes.get(id);
        awaitAcknowledged(node);
        node.stop();
        onChange();
    }

    synchronized void restart(NodeId id, TestGroup.Factory<? extends S> factory) {
        nodes.get(id).setFactory(factory);
        restart(id);
    }

    synchronized void restart(NodeId id) {
        stop(id);
        boolean isLeaderKnown = nodes.reachable().stream()
                .anyMatch(boot -> boot.status().leader().isPresent());
        nodes.start(nodes.get(id));
        List<Boot<C, R, S>> voters = nodes.majority();
        if (!isLeaderKnown && !voters.isEmpty()) {
            // Nobody misses a leader, so an election would wait for its timeout.
            Collections.max(
                            voters,
                            Comparator.comparingLong(
                                    boot -> nodes.get(boot.id()).decidedAtStop()))
                    .replica()
                    .engine()
                    .campaign();
        }
        onChange();
        awaitVersions();
    }

    synchronized void isolate(NodeId id) {
        checkOpen();
        Node<C, R, S> node = nodes.get(id);
        awaitAcknowledged(node);
        nodes.isolate(node);
        onChange();
    }

    synchronized void heal() {
        checkOpen();
        nodes.heal();
        onChange();
        awaitVersions();
    }

    private void onChange() {
        calls.onNodesChanged();
        settle();
    }

    synchronized ConsensusError awaitFailure(NodeId id) {
        checkOpen();
        Replica replica = nodes.running(id).replica();
        var wait = nodes.waitFor("a failure of node " + id);
        while (replica.failure().isEmpty()) {
            wait.pause();
        }
        nodes.get(id).onFailureAwaited();
        return replica.failure().orElseThrow();
    }

    // ---- waits ----

    /** Waits for the commands that the client has got so far, unless they cannot be applied. */
    private void awaitCommands() {
        Future<?> earlier = calls.earlierCommands();
        while (!earlier.isDone() && nodes.hasMajority()) {
            Position seen = calls.acknowledged();
            var wait = nodes.waitFor("the client's next command to be applied");
            while (!earlier.isDone()
                    && nodes.hasMajority()
                    && calls.acknowledged().equals(seen)) {
                wait.check();
                Patience.pause(earlier);
            }
        }
    }

    /** Lets a replica apply what the client has seen acknowledged, so that a fault always finds it in that state. */
    private void awaitAcknowledged(Node<C, R, S> node) {
        Position position = calls.acknowledged();
        var wait = nodes.waitFor("node " + node.id() + " to apply the acknowledged commands");
        while (nodes.hasMajority()
                && !node.reachable()
                        .map(boot -> hasApplied(boot, position.index()))
                        .orElse(true)) {
            // A leader that has failed must be replaced first.
            nodes.findLeader();
            wait.pause();
        }
    }

    /** Whether a replica has applied a position, or never will since the test has removed it from the members. */
    private boolean hasApplied(Boot<C, R, S> boot, long position) {
        boot.group().sessions().positions().hurry();
        return boot.status().applied() >= position
                || nodes.findLeader()
                        .filter(leader -> !leader.status().membership().contains(boot.id()))
                        .isPresent();
    }

    private Optional<Boot<C, R, S>> settle() {
        return settleAt(clock.getAsLong());
    }

    /**
     * Waits until the group has a leader, has fired the timers up to a time, and all reachable replicas have caught up.
     *
     * @return the leader; empty if the group has no majority
     */
    private Optional<Boot<C, R, S>> settleAt(long endMillis) {
        var wait = nodes.waitFor("a leader, and for the reachable replicas to catch up with it");
        while (nodes.hasMajority()) {
            Optional<Boot<C, R, S>> leader = nodes.findLeader();
            if (leader.isPresent() && settleUnder(leader.get(), endMillis, wait)) {
                return leader;
            }
            wait.pause();
        }
        return Optional.empty();
    }

    private boolean settleUnder(Boot<C, R, S> leader, long endMillis, Nodes<C, R, S>.Wait wait) {
        ConsensusEngine engine = leader.replica().engine();
        if (!(wait.join(engine.read(ReadMode.LINEARIZABLE)) instanceof ReadResult.Ready)
                || !fireTimers(leader, endMillis)
                || !(wait.join(engine.read(ReadMode.LINEARIZABLE)) instanceof ReadResult.Ready ready)) {
            return false;
        }
        while (nodes.findLeader().map(Boot::id).equals(Optional.of(leader.id()))) {
            if (nodes.reachable().stream()
                    .allMatch(boot -> follows(boot, leader) && hasApplied(boot, ready.position()))) {
                return true;
            }
            wait.pause();
        }
        return false;
    }

    private boolean follows(Boot<C, R, S> boot, Boot<C, R, S> leader) {
        return boot.status().leader().equals(Optional.of(leader.id()))
                || !leader.status().membership().contains(boot.id());
    }

    /** Waits until the reachable replicas know each other's versions. Those without a version tell and ask nothing. */
    private void awaitVersions() {
        var wait = nodes.waitFor("the replicas to record their versions");
        while (nodes.hasMajority() && !areVersionsKnown(nodes.reachable())) {
            wait.pause();
        }
    }

    private boolean areVersionsKnown(List<Boot<C, R, S>> reachable) {
        if (reachable.stream().anyMatch(boot -> boot.state().stateMachineVersion() == 0)) {
            return true;
        }
        for (Boot<C, R, S> boot : reachable) {
            Map<NodeId, Integer> known = boot.replica().versions().members();
            for (Boot<C, R, S> peer : reachable) {
                int version = peer.state().stateMachineVersion();
                if (known.containsKey(boot.id()) && known.getOrDefault(peer.id(), version) != version) {
                    return false;
                }
            }
        }
        return true;
    }

    // ---- the end ----

    boolean isClosed() {
        return isClosed;
    }

    private void checkOpen() {
        if (isClosed) {
            throw new IllegalStateException("the test group is closed");
        }
    }

    @Override
    public synchronized void close() {
        if (!isClosed) {
            isClosed = true;
            OpenParts.closeAll(this::awaitCommands, calls, this::check, parts);
        }
    }

    private void check() {
        FinalCheck.ofFailures(nodes);
        nodes.heal();
        var wait = nodes.waitFor("the replicas to compare their states");
        Optional<Boot<C, R, S>> leader = settle();
        while (leader.isPresent() && !FinalCheck.ofStates(nodes, leader.get(), wait)) {
            wait.pause();
            leader = settle();
        }
        FinalCheck.ofFailures(nodes);
    }
}
