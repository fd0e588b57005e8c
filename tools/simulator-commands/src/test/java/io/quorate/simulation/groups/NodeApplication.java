package io.quorate.simulation.groups;

import io.quorate.api.ConsensusEngine;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.NodeStatus;
import io.quorate.api.StateMachine;
import io.quorate.runtime.node.GroupNode;
import io.quorate.testkit.sim.Fault;
import io.quorate.testkit.sim.SimHost;
import io.quorate.testkit.sim.SimRandom;
import io.quorate.testkit.sim.SimServer;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** One process of a {@link GroupWorld}. It starts its node, and keeps a {@link ReplicaKeeper} for each group. */
final class NodeApplication implements SimServer.Instance {
    private static final long POLL_NANOS = 30_000_000;
    private static final double STOP_CHANCE = 0.002;

    /** The log budget, the catalog and the segments that are not worth emptying stay well below this. */
    private static final long LOG_BYTES_MAX = 8L * NodeBoot.SEGMENT_BYTES;

    private final GroupWorld world;
    private final SimHost host;
    private final SimRandom random;
    private final Map<Integer, GroupPlan> stored;
    private final NodeProcess process;
    private final NodeTransport transport;
    private final Map<Integer, ReplicaKeeper> keepers = new TreeMap<>();

    private @Nullable GroupNode node;
    private boolean isEnding;

    NodeApplication(GroupWorld world, SimHost host, Map<Integer, GroupPlan> stored) {
        this.world = world;
        this.host = host;
        this.random = host.random("application");
        this.stored = stored;
        this.process = NodeProcess.of(host, world::count);
        NodeTransport.Version version = world.drawVersion(host.id());
        this.transport = new NodeTransport(process, () -> version, peer -> false);
    }

    @Override
    public StateMachine machine() {
        return world.newMachine();
    }

    @Override
    public boolean isKnownToAll() {
        return node != null && node.isKnownToAllPeers();
    }

    @Override
    public void start(ConsensusEngine unused) {

        if (host.has(Fault.BIT_ROT) && isLast() && !host.haveFaultsStopped()) {
            host.damageFolder(random);
        }
        host.after(1, () -> guarded(this::boot));
        host.after(POLL_NANOS, this::poll);
    }

    /** Only the last node's disk is damaged or replaced, so that each group keeps a majority. */
    private boolean isLast() {
        return host.id().value() == host.nodes().size();
    }

    /** The stored groups that have ended, or have moved away. */
    private Set<Integer> outdated() {
        return stored.values().stream()
                .filter(plan -> !world.plans().contains(plan) || !plan.belongsOn(host.id()))
                .map(plan -> plan.number)
                .collect(Collectors.toSet());
    }

    private void boot() {
        Set<Integer> removedAtStart = outdated();
        NodeBoot boot =
                new NodeBoot(process, host.nodes(), transport, removedAtStart, NodeBoot.Scale.small(world.hasLeases()));
        try {
            GroupNode started = boot.start();
            node = started;
            stored.keySet().removeAll(removedAtStart);
            if (!stored.keySet().containsAll(started.groups()) && !host.isReplaced()) {
                host.fail("node "
                        + host.id()
                        + " stores the groups "
                        + started.groups()
                        + ", although it has removed all but "
                        + stored.keySet());
            }
            GroupWorld.GROUPS.forEach(number -> keepers.put(
                    number, new ReplicaKeeper(world, host, started, transport, stored, random.split(number))));
        } catch (ConsensusException e) {
            if (!(e.error() instanceof ConsensusError.Corrupt damage) || !host.isDamaged()) {
                throw e;
            }
            boot.repair(damage);
            world.count("repairs");
            restart();
        }
    }

    private void poll() {
        if (isEnding) {
            return;
        }
        host.after(POLL_NANOS, this::poll);
        world.advance(host);
        GroupNode started = node;
        if (started == null) {
            return;
        }
        if (started.status().failure().isPresent()) {
            onFailure(started.status().failure().get());
        } else if (!host.haveFaultsStopped() && random.chance(STOP_CHANCE)) {
            guarded(started::close);
            restart();
        } else {
            guarded(() -> world.plans().forEach(plan -> keepers.get(plan.number).poll(plan)));
        }
    }

    private void guarded(Runnable step) {
        try {
            step.run();
        } catch (ConsensusException e) {
            onFailure(e.error());
        }
    }

    /** Damage that is found while the node runs is repaired at its next start. */
    private void onFailure(ConsensusError error) {
        if (error instanceof ConsensusError.Corrupt && host.isDamaged() && node != null) {
            restart();
        } else {
            end(error);
        }
    }

    private void restart() {
        isEnding = true;
        host.restart();
    }

    private void end(ConsensusError error) {
        isEnding = true;
        host.stopFor(error);
    }

    boolean leads(int group) {
        return !host.isDead()
                && keepers.containsKey(group)
                && keepers.get(group).leads();
    }

    Optional<String> pendingGoal() {
        if (host.isLost(host.id())) {
            return Optional.empty();
        }
        if (node == null || isEnding || host.isDead()) {
            return Optional.of("node " + host.id() + " runs");
        }
        NodeStatus status = node.status();
        return world.plans().stream()
                .flatMap(plan ->
                        keepers
                                .get(plan.number)
                                .pendingGoal(plan)
                                .map(goal -> "group " + plan.number + " " + goal)
                                .stream())
                .findFirst()
                .or(() -> Optional.of("its memory is free, and its log is small: " + status)
                        .filter(goal -> status.requestBytes() != 0 || status.logBytes() > LOG_BYTES_MAX))
                .map(goal -> "on node " + host.id() + ", " + goal);
    }
}
