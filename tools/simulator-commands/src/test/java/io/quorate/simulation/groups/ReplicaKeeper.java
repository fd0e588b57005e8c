package io.quorate.simulation.groups;

import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.Member;
import io.quorate.api.MembershipChange;
import io.quorate.api.NodeId;
import io.quorate.runtime.generation.ChangeStep;
import io.quorate.runtime.generation.SwitchableEngine;
import io.quorate.runtime.group.Group;
import io.quorate.runtime.group.OpenGroup;
import io.quorate.runtime.node.GroupNode;
import io.quorate.runtime.peer.Founder;
import io.quorate.testkit.sim.SimHost;
import io.quorate.testkit.sim.SimRandom;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Adds, opens, joins and removes one group on a running node, as its {@link GroupPlan} says. */
final class ReplicaKeeper {
    private static final double CLOSE_CHANCE = 0.003;
    private static final double MISTAKE_CHANCE = 0.005;
    private static final double REQUEST_CHANCE = 0.003;
    private static final long REMOVAL_NANOS = 500_000_000;
    private static final long CLOSED_MILLIS = 600;
    private static final long REPAIR_MILLIS_MAX = 25_000;

    private final GroupWorld world;
    private final SimHost host;
    private final GroupNode node;
    private final NodeTransport transport;
    private final Map<Integer, GroupPlan> stored;
    private final SimRandom random;
    private @Nullable ReplicaClient client;

    /** A join, a change of members or a repair. */
    private CompletableFuture<?> awaited = CompletableFuture.allOf();

    private long closedUntilMillis;
    private long repairDueMillis;
    private boolean hasJoined;

    ReplicaKeeper(
            GroupWorld world,
            SimHost host,
            GroupNode node,
            NodeTransport transport,
            Map<Integer, GroupPlan> stored,
            SimRandom random) {
        this.random = random;
        this.world = world;
        this.host = host;
        this.node = node;
        this.transport = transport;
        this.stored = stored;
    }

    /** Takes the next step. Throws the error of a replica that has failed. */
    void poll(GroupPlan plan) {
        GroupPlan own = stored.get(plan.number);
        if (own != null && (!own.equals(plan) || !plan.belongsOn(host.id()))) {
            close();
            host.log("removes group " + plan.number);
            if (own.equals(plan)) {
                node.remove(plan.number);
                addAgainByMistake(plan);
            } else {
                node.destroy(plan.number);
            }
            stored.remove(plan.number);
            if (host.id().equals(plan.unrepaired)) {
                plan.unrepaired = null;
                plan.move = new GroupPlan.Move(host.id(), host.id());
                world.count("rebuilds");
            }
        }
        if (client != null) {
            client.act();
            checkBeginning(plan, client.group());
            removeVoterByMistake(plan);
            noteGeneration(plan, client.group());
            move(plan, client.group());
            evictUnrepaired(plan, client.group());
            if (!host.haveFaultsStopped() && random.chance(CLOSE_CHANCE)) {
                close();
                closedUntilMillis = host.worldMillis() + random.exponential(CLOSED_MILLIS);
            }
        } else if (plan.belongsOn(host.id()) && awaited.isDone() && host.worldMillis() >= closedUntilMillis) {
            stored.put(plan.number, plan);
            open(plan);
        } else if (plan.isVoter(host.id())
                && plan.move == null
                && host.haveFaultsStopped()
                && !awaited.isDone()
                && host.worldMillis() > repairDueMillis) {
            plan.unrepaired = host.id();
        }
    }

    /** The application adds its groups at each start, whether or not they have moved away. */
    private void addAgainByMistake(GroupPlan plan) {
        try {
            node.add(plan.number, plan.founders, plan.engine, Map.of(), world.newMachine());
        } catch (ConsensusException e) {
            if (!(e.error() instanceof ConsensusError.Invalid)) {
                throw e;
            }
            world.count("refused additions");
            return;
        }
        host.fail("node %s adds group %d, which has moved away".formatted(host.id(), plan.number));
    }

    /** Group 0 never changes its members. */
    private void removeVoterByMistake(GroupPlan plan) {
        if (plan.number != 0 || host.haveFaultsStopped() || !random.chance(MISTAKE_CHANCE)) {
            return;
        }
        CompletableFuture<Void> removal = node.requestRemoval(plan.number);
        CompletableFuture<Void> _ =
                removal.thenRun(() -> host.fail("node " + host.id() + " may delete the log of a voter"));
        host.after(REMOVAL_NANOS, () -> {
            if (!removal.cancel(false)) {
                world.count("refused removals");
            }
        });
    }

    /** A group waits for all its founders, until the application says that it is new. */
    private void checkBeginning(GroupPlan plan, OpenGroup group) {
        List<NodeId> missing = plan.founders.stream()
                .map(Member::id)
                .filter(id -> !plan.added.contains(id))
                .toList();
        if (leads() && !missing.isEmpty() && !plan.mayBeginEarly && !world.mixesReleases()) {
            host.fail("group %d begins without the nodes %s".formatted(plan.number, missing));
        }
        boolean isFounderLost = plan.founders.stream().map(Member::id).anyMatch(host::isLost);
        if (isFounderLost || (!missing.isEmpty() && random.chance(REQUEST_CHANCE))) {
            plan.mayBeginEarly = true;
            ((Founder) group.transport()).found();
        }
    }

    private void noteGeneration(GroupPlan plan, OpenGroup group) {
        SwitchableEngine engine = Group.of(group).switchable();
        if (engine.step() == ChangeStep.NONE) {
            engine.generation().ifPresent(now -> plan.generations.put(host.id(), now.number()));
        }
    }

    /** No peer can repair the log of a dropped generation. Every other repair must succeed. */
    private void evictUnrepaired(GroupPlan plan, OpenGroup group) {
        NodeId damaged = plan.unrepaired;
        if (damaged == null || !plan.isVoter(damaged) || !plan.isLeftBehind(damaged) || !leads() || !awaited.isDone()) {
            return;
        }
        List<Member> others = plan.members.stream()
                .filter(member -> !member.id().equals(damaged))
                .toList();
        awaited = node.requestChange(
                        plan.number,
                        new MembershipChange(
                                group.engine().status().membership().version(), others))
                .thenRun(() -> plan.members = others);
    }

    private void close() {
        awaited.cancel(false);
        if (client != null) {
            host.log("closes group " + client.number());
            client.group().close();
            client = null;
        }
    }

    private void open(GroupPlan plan) {
        boolean isStored = node.groups().contains(plan.number);
        if (!isStored && plan.isTarget(host.id())) {
            awaited = node.requestJoin(plan.number, plan.members);
            return;
        }
        if (!isStored) {
            // The number may be that of a life which ended in an earlier run of the node.
            node.destroy(plan.number);
        }
        // The peers may hear of the replica although this call fails.
        if (plan.founders.stream().anyMatch(founder -> founder.id().equals(host.id()))) {
            plan.added.add(host.id());
        }
        Ledger.State state = plan.ledger.newState(() -> host.isReplaced() && !node.isKnownToAllPeers());
        host.log((isStored ? "opens" : "adds") + " group " + plan.number);
        try {
            OpenGroup group = isStored
                    ? node.open(plan.number, state)
                    : node.add(plan.number, plan.founders, plan.engine, Map.of(), state);
            client = new ReplicaClient(world, host, plan, group, state, transport, random);
        } catch (ConsensusException e) {
            awaited = node.repairSnapshot(plan.number)
                    .filter(repair -> host.isDamaged())
                    .orElseThrow(() -> e);
            repairDueMillis = host.worldMillis() + REPAIR_MILLIS_MAX;
            world.count("repairs");
        }
    }

    private void move(GroupPlan plan, OpenGroup group) {
        GroupPlan.Move move = plan.move;
        if (move == null || !move.to().equals(host.id()) || !awaited.isDone() || group.isJoining()) {
            return;
        }
        if (!hasJoined) {
            // The replica may be one that has left the group before, and was not removed in time.
            awaited = node.requestJoin(plan.number, host.nodes());
            CompletableFuture<Void> _ = awaited.thenRun(() -> hasJoined = true);
            return;
        }
        List<Member> members = host.nodes().stream()
                .filter(member -> plan.isTarget(member.id())
                        || (plan.isVoter(member.id()) && !member.id().equals(move.from())))
                .toList();
        awaited = node.requestChange(
                plan.number,
                new MembershipChange(group.engine().status().membership().version(), members));
        CompletableFuture<Void> _ = awaited.thenRun(() -> {
            host.log("has moved group " + plan.number);
            world.count("moves");
            plan.members = members;
            plan.move = null;
            hasJoined = false;
        });
    }

    boolean leads() {
        return client != null && client.group().engine().status().leading();
    }

    Optional<String> pendingGoal(GroupPlan plan) {
        if (!plan.belongsOn(host.id())) {
            return Optional.of("is removed").filter(goal -> node.groups().contains(plan.number));
        }
        if (client == null || !plan.equals(stored.get(plan.number))) {
            return Optional.of("is open");
        }
        return plan.move != null
                ? Optional.of(
                        "ends its " + plan.move + "; " + client.group().engine().explain())
                : client.pendingGoal();
    }
}
