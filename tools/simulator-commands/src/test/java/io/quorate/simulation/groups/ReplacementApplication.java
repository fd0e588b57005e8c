package io.quorate.simulation.groups;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusEngine;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.EngineStatus;
import io.quorate.api.Member;
import io.quorate.api.ReplacementStatus;
import io.quorate.api.ReplacementStatus.Step;
import io.quorate.api.StateMachine;
import io.quorate.runtime.group.OpenGroup;
import io.quorate.runtime.node.GroupNode;
import io.quorate.runtime.node.NodeReplacement;
import io.quorate.runtime.node.ReplacementPlan;
import io.quorate.runtime.peer.Founder;
import io.quorate.testkit.sim.SimHost;
import io.quorate.testkit.sim.SimRandom;
import io.quorate.testkit.sim.SimServer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * One process of a {@link ReplacementWorld}. It writes to its groups. On the new node, it repeats the replacement after
 * each start until that has the expected result, and harms it between steps.
 */
final class ReplacementApplication implements SimServer.Instance {
    private static final long POLL_NANOS = 10_000_000;
    private static final double WRITE_CHANCE = 0.02;
    private static final double RESTART_CHANCE = 0.06;
    private static final double LEADER_CHANGE_CHANCE = 0.2;

    /** How many calls may fail after the faults, while the nodes find each other again. */
    private static final int CALM_FAILURES_MAX = 2;

    private record Open(OpenGroup group, Ledger.State state) {}

    private final ReplacementWorld world;
    private final SimHost host;
    private final SimRandom random;
    private final Map<Integer, Open> open = new TreeMap<>();

    private @Nullable GroupNode node;
    private @Nullable NodeReplacement replacement;
    private Map<Integer, Step> steps = Map.of();
    private int calmFailures;
    private boolean hasReplaced;
    private boolean isEnding;

    ReplacementApplication(ReplacementWorld world, SimHost host) {
        this.world = world;
        this.host = host;
        this.random = host.random("application");
    }

    @Override
    public StateMachine machine() {
        return world.newMachine();
    }

    @Override
    public void start(ConsensusEngine unused) {
        host.after(1, this::poll);
    }

    private boolean isNew() {
        return host.id().equals(world.successor().id());
    }

    private boolean isLost() {
        return host.id().equals(world.lost().id()) && world.isLost;
    }

    private void poll() {
        if (isEnding || isLost()) {
            return;
        }
        host.after(POLL_NANOS, this::poll);
        try {
            if (node != null) {
                act(node);
            } else if (!isNew() || world.isLost) {
                boot();
            }
        } catch (ConsensusException e) {
            isEnding = true;
            // This state machine fails only if the log cannot store a marker of the sessions.
            host.stopFor(
                    e.error() instanceof ConsensusError.ApplyFailed
                            ? new ConsensusError.StorageFailed(e.error().message())
                            : e.error());
        }
    }

    private void boot() {
        List<Member> listed = world.survivorsAnd(isNew() ? world.successor() : world.lost());
        NodeProcess process = NodeProcess.of(host, world::count);
        NodeTransport transport = new NodeTransport(
                process,
                () -> NodeTransport.Version.CURRENT,
                peer -> world.isLost && peer.equals(world.lost().id()));
        GroupNode started = new NodeBoot(process, listed, transport, Set.of(), NodeBoot.Scale.small(false)).start();
        node = started;
        for (int group : ReplacementWorld.GROUPS) {
            List<Member> founders = world.founders(group);
            if (founders.stream().anyMatch(founder -> founder.id().equals(host.id()))) {
                Ledger.State state = world.ledger(group).newState(() -> false);
                String engine = GroupWorld.ENGINES.get(group % 2);
                OpenGroup added = started.add(group, founders, engine, Map.of(), state);
                // The groups are new, and the node that is lost may never add them.
                ((Founder) added.transport()).found();
                open.put(group, new Open(added, state));
            }
        }
    }

    private void act(GroupNode started) {
        Optional<ConsensusError> failure = started.status().failure();
        if (failure.isPresent()) {
            throw failure.get().asException();
        }
        if (host.id().equals(world.lost().id()) && host.worldMillis() >= world.lossMillis) {
            host.log("is lost");
            world.isLost = true;
            open.clear();
            started.close();
        } else if (isNew() && !hasReplaced) {
            replace(started);
        }
        open.forEach(this::use);
    }

    private void use(int group, Open replica) {
        EngineStatus status = replica.group.engine().status();
        if (status.failure().isPresent()) {
            throw status.failure().get().asException();
        }
        if (!ReplacementWorld.REPLACEABLE.contains(group)) {
            return;
        }
        world.problem(group, status.membership()).ifPresent(rule -> host.fail("in group " + group + ", " + rule));
        if (isNew() && world.isPromoted(group) && replica.group.isJoining()) {
            host.fail("in group " + group + ", the new node votes before it has caught up");
        }
        if (!host.haveFaultsStopped() && random.chance(WRITE_CHANCE)) {
            Ledger ledger = world.ledger(group);
            Bytes command = ledger.newCommand(random.below(1_000));
            replica.group
                    .sessions()
                    .submit(null, command)
                    .thenAccept(result -> ledger.onResult(command, replica.state.decodeResult(result)));
        }
    }

    private void replace(GroupNode started) {
        if (replacement == null) {
            replacement = started.replace(new ReplacementPlan(
                    world.lost().id(),
                    ReplacementWorld.GROUPS,
                    group -> open(started, group),
                    group -> Map.of(),
                    Duration.ofSeconds(20)));
        }
        ReplacementStatus status = replacement.poll();
        status.running().forEach(this::onStep);
        steps = status.running();
        if (status.hasEnded()) {
            replacement.close();
            replacement = null;
            host.log("has replaced: " + status.failed());
            hasReplaced = ReplacementWorld.isExpected(status);
            if (!hasReplaced && host.haveFaultsStopped() && ++calmFailures > CALM_FAILURES_MAX) {
                host.fail("the replacement keeps ending with " + status.failed());
            }
        }
    }

    private CompletableFuture<?> open(GroupNode started, int group) {
        Ledger.State state = world.ledger(group).newState(() -> false);
        open.put(group, new Open(started.open(group, state), state));
        return CompletableFuture.allOf();
    }

    private void onStep(int group, Step step) {
        if (step == steps.get(group) || !ReplacementWorld.REPLACEABLE.contains(group)) {
            return;
        }
        host.log("is " + step + " in group " + group);
        if (host.haveFaultsStopped()) {
            return;
        }
        // The delay lets the step's request get more or less far.
        long delayNanos = random.between(1, 60_000_000);
        if (random.chance(RESTART_CHANCE)) {
            world.count("crash while " + step);
            host.after(delayNanos, this::restart);
        } else if (random.chance(LEADER_CHANGE_CHANCE)) {
            world.leader(group).ifPresent(leader -> leader.stepDown(group, step, delayNanos));
        }
    }

    private void stepDown(int group, Step step, long delayNanos) {
        world.count("change of leader while " + step);
        host.after(
                delayNanos,
                random.chance(0.3)
                        ? this::restart
                        : () -> open.get(group).group.engine().handOver());
    }

    /** The node is not closed first, so to its groups this is a crash. */
    private void restart() {
        isEnding = true;
        host.restart();
    }

    boolean leads(int group) {
        return !host.isDead()
                && open.containsKey(group)
                && open.get(group).group.engine().status().leading();
    }

    Optional<String> pendingGoal() {
        if (isLost()) {
            return Optional.empty();
        }
        if (node == null || isEnding || host.isDead() || (isNew() && !hasReplaced)) {
            return Optional.of("node " + host.id() + " runs, and is done: " + steps);
        }
        return ReplacementWorld.REPLACEABLE.stream()
                .filter(group -> !isSettled(group))
                .findFirst()
                .map(group -> "group %d has its new members and all commands: %s"
                        .formatted(group, open.get(group).group.engine().explain()));
    }

    private boolean isSettled(int group) {
        Open replica = open.get(group);
        return replica.group.engine().status().membership().members().equals(world.replaced(group))
                && replica.state.count() == world.ledger(group).size();
    }
}
