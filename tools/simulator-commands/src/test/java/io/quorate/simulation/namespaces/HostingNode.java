package io.quorate.simulation.namespaces;

import io.quorate.admin.v1.Namespace;
import io.quorate.api.ConsensusEngine;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.EngineStatus;
import io.quorate.api.NodeId;
import io.quorate.api.StateMachine;
import io.quorate.kv.state.KvStateMachine;
import io.quorate.kv.state.VersionedStore;
import io.quorate.runtime.node.NestedNode;
import io.quorate.runtime.placement.LocalReplicas;
import io.quorate.runtime.placement.ReplicaMover;
import io.quorate.server.catalog.Catalog;
import io.quorate.server.catalog.CatalogPlan;
import io.quorate.simulation.groups.NodeBoot;
import io.quorate.simulation.server.SimulatedServer;
import io.quorate.testkit.sim.SimHost;
import io.quorate.testkit.sim.SimRandom;
import io.quorate.testkit.sim.SimServer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One boot of a node of a {@link NamespaceWorld}: a server with the real catalog, and beside it the
 * real {@link NestedNode} and {@link ReplicaMover}, which it starts and polls as a server does.
 */
final class HostingNode implements SimServer.Instance {

    private static final long TICK_MILLIS = 50;
    private static final int IDLE_TICKS = 20;
    private static final ConsensusError NO_NUMBER =
            new ConsensusError.Invalid("a new log needs a number");

    private record Running(NestedNode node, SimulatedReplicas replicas, ReplicaMover mover) {}

    final SimHost host;
    private final NamespaceWorld world;
    private final NodeFolder folder;
    private final VersionedStore store = NamespaceWorld.newStore();
    private final SimRandom random;
    private Catalog catalog;
    private CatalogPlan plan;
    private @Nullable Running running;
    private CompletableFuture<Integer> logNumber =
            CompletableFuture.failedFuture(NO_NUMBER.asException());
    private int idleTicks;
    private boolean hasWork;
    private boolean isEnding;

    HostingNode(NamespaceWorld world, SimHost host) {
        this.world = world;
        this.host = host;
        this.folder = world.folder(host.id());
        this.random = host.random("clients");
    }

    @Override
    public StateMachine machine() {
        return new KvStateMachine(store);
    }

    @Override
    public void start(ConsensusEngine engine) {
        SimulatedServer server = new SimulatedServer(host, engine, store);
        catalog = new Catalog(server.group(), store, Optional::empty);
        plan = new CatalogPlan(catalog, () -> engine.status().membership());
        catalog.onChange(() -> idleTicks = 0);
        catalog.start();
        host.dropMessagesIf(envelope -> envelope.group() == 0 && world.isCatalogCutOff());
        server.scheduler().every(TICK_MILLIS, this::tick);
    }

    boolean isUp() {
        return catalog != null && !isEnding && !host.isDead();
    }

    Catalog catalog() {
        return catalog;
    }

    Optional<SimulatedReplicas> replicas() {
        return Optional.ofNullable(running).filter(all -> isUp()).map(Running::replicas);
    }

    Map<Integer, RunningReplica> openReplicas() {
        return replicas().map(SimulatedReplicas::running).orElse(Map.of());
    }

    /** Whether all its groups' members would notice an old copy of its log. */
    boolean isKnownToMembers() {
        Running now = running;
        return now != null
                && world.groups().stream()
                        .filter(group -> world.rules(group).isIntactAt(host.id()))
                        .allMatch(group -> isInContact(now, group));
    }

    private boolean isInContact(Running now, int group) {
        return now.replicas
                .status(group)
                .map(EngineStatus::membership)
                .filter(world.rules(group)::hasMembers)
                .filter(
                        members ->
                                members.members().stream()
                                        .allMatch(member -> now.node.isUp(member.id())))
                .isPresent();
    }

    private void tick() {
        if (isEnding) {
            return;
        }
        world.advance(this);
        if (isEnding || folder.isGivenUp()) {
            return;
        }
        try {
            if (running == null) {
                startIfNeeded();
            } else {
                poll(running);
            }
        } catch (ConsensusException e) {
            onFailure(e.error());
        }
    }

    private void startIfNeeded() {
        if (!logNumber.isDone()
                || !(folder.isUsed()
                        || plan.known().stream().anyMatch(each -> each.involves(host.id())))) {
            return;
        }
        NestedNode node =
                NodeBoot.startNested(
                        host,
                        new OuterGate(host.transport(), world::observe),
                        new NestedNode.LogCheck() {
                            @Override
                            public void accept(NestedNode.LogMark found) {}

                            @Override
                            public long number() {
                                return logNumber();
                            }
                        });
        folder.onUsed();
        SimulatedReplicas replicas = new SimulatedReplicas(world, host, node, catalog);
        running =
                new Running(node, replicas, new ReplicaMover(node, plan, replicas, host::nanoTime));
    }

    /** A server blocks here. The simulated one starts again when it has the number. */
    private long logNumber() {
        if (logNumber.isCompletedExceptionally()) {
            logNumber =
                    catalog.change(
                                    next ->
                                            next.putLogs(
                                                    host.id().value(),
                                                    next.getLogsOrDefault(host.id().value(), 0)
                                                            + 1))
                            .thenApply(stored -> stored.getLogsOrThrow(host.id().value()))
                            .toCompletableFuture();
            throw NO_NUMBER.asException();
        }
        return logNumber.join();
    }

    private void poll(Running now) {
        Optional<ConsensusError> failure =
                now.node
                        .failure()
                        .or(
                                () ->
                                        openReplicas().values().stream()
                                                .flatMap(
                                                        replica ->
                                                                replica.status().failure().stream())
                                                .findFirst());
        if (failure.isPresent()) {
            onFailure(failure.get());
            return;
        }
        if (idleTicks-- <= 0) {
            hasWork = now.mover.poll();
            idleTicks = hasWork ? 0 : IDLE_TICKS;
        }
        openReplicas().forEach(this::use);
    }

    private void use(int group, RunningReplica replica) {
        if (world.awaitsWrite(group)) {
            replica.writeUnlessBusy();
        }
        if (host.haveFaultsStopped()) {
            return;
        }
        if (random.chance(world.snapshotChance)) {
            replica.takeSnapshot();
        }
        if (random.chance(0.05)) {
            folder.states.put(group, replica.flush());
        }
        if (entry(group).filter(Namespace::getReady).isPresent()) {
            replica.serveClient(random);
        }
    }

    /** A namespace in this node's copy of the catalog. */
    Optional<Namespace> entry(int group) {
        return NamespaceWorld.entry(catalog.known(), group);
    }

    private void onFailure(ConsensusError error) {
        if (error instanceof ConsensusError.Amnesia && folder.isOutdated()) {
            world.count("old copies noticed");
            world.operator.stopFor(this, NodeFolder.Act.WIPE);
        } else if (error instanceof ConsensusError.Amnesia) {
            host.fail(
                    "node "
                            + host.id()
                            + " is stopped although its log is the newest: "
                            + error.message());
        } else if (!error.equals(NO_NUMBER)) {
            isEnding = true;
            host.stopFor(error);
        }
    }

    void restart() {
        isEnding = true;
        host.restart();
    }

    /** What keeps this node from resting with the planned replicas, and no others. */
    Stream<String> unmetGoals() {
        Running now = running;
        if (!isUp() || (now == null && folder.isUsed() && !folder.isGivenUp())) {
            return Stream.of("runs");
        }
        if (folder.isGivenUp()) {
            return Stream.of();
        }
        Stream<String> ofGroups =
                world.groups().stream()
                        .flatMap(
                                group ->
                                        unmetGoal(group)
                                                .map(
                                                        goal ->
                                                                goal
                                                                        + " ("
                                                                        + (now == null
                                                                                ? "no log"
                                                                                : now.mover
                                                                                        .problem(
                                                                                                group)
                                                                                        .orElse(
                                                                                                "no problem"))
                                                                        + ")")
                                                .stream());
        return Stream.concat(ofGroups, hasWork ? Stream.of("has no work left") : Stream.of());
    }

    private Optional<String> unmetGoal(int group) {
        List<NodeId> planned = world.plannedNodes(group);
        RunningReplica replica = openReplicas().get(group);
        if (!planned.contains(host.id())) {
            return replicas()
                    .filter(all -> all.holding(group) != LocalReplicas.Holding.NOTHING)
                    .map(
                            all ->
                                    "deletes the leftovers of group "
                                            + group
                                            + (replica == null ? "" : ": " + replica.explain()));
        }
        if (replica == null) {
            return Optional.of("opens group " + group);
        }
        return replica.isAtRest(planned)
                ? Optional.empty()
                : Optional.of(
                        "sleeps in group " + group + " on " + planned + ": " + replica.explain());
    }
}
