package io.quorate.simulation.namespaces;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusException;
import io.quorate.api.EngineStatus;
import io.quorate.runtime.node.NestedNode;
import io.quorate.runtime.placement.LocalReplicas;
import io.quorate.server.catalog.Catalog;
import io.quorate.testkit.sim.SimHost;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/** The replicas of one process. As in a server, their work on files runs in one sequence. */
final class SimulatedReplicas implements LocalReplicas {

    private final NamespaceWorld world;
    private final SimHost host;
    private final NestedNode node;
    private final Catalog catalog;
    private final NodeFolder folder;
    private final Executor sequence;
    private final Map<Integer, RunningReplica> running = new TreeMap<>();

    SimulatedReplicas(NamespaceWorld world, SimHost host, NestedNode node, Catalog catalog) {
        this.world = world;
        this.host = host;
        this.node = node;
        this.catalog = catalog;
        this.folder = world.folder(host.id());
        this.sequence = host.newDiskLane();
    }

    Map<Integer, RunningReplica> running() {
        return running;
    }

    @Override
    public Holding holding(int group) {
        NodeFolder.State state = folder.states.get(group);
        if (running.containsKey(group)) {
            return Holding.OPEN;
        }
        if (node.stores(group) && (state == null || !state.hasDiverged())) {
            return Holding.CLOSED;
        }
        return state == null ? Holding.NOTHING : Holding.REMAINS;
    }

    @Override
    public Optional<EngineStatus> status(int group) {
        return Optional.ofNullable(running.get(group)).map(RunningReplica::status);
    }

    @Override
    public CompletionStage<?> found(int group) {
        return inSequence(
                "founds",
                group,
                () ->
                        NamespaceWorld.entry(catalog.known(), group)
                                .ifPresent(
                                        entry -> {
                                            folder.states.putIfAbsent(
                                                    group, NodeFolder.State.EMPTY);
                                            world.rules(group).onFounded(host.id());
                                            node.found(
                                                    group,
                                                    entry.getEngine(),
                                                    entry.getSettingsMap());
                                        }));
    }

    @Override
    public CompletionStage<?> reserve(int group) {
        return inSequence(
                "reserves",
                group,
                () -> {
                    folder.reserved.add(group);
                    folder.states.putIfAbsent(group, NodeFolder.State.EMPTY);
                });
    }

    @Override
    public CompletionStage<?> open(int group) {
        return inSequence(
                "opens",
                group,
                () -> {
                    GroupRules rules = world.rules(group);
                    if (!rules.isIntactAt(host.id())
                            && (folder.reserved.contains(group) || !folder.isOutdated())) {
                        rules.onJoined(host.id());
                        world.count("joins");
                    }
                    NodeFolder.State state =
                            folder.states.computeIfAbsent(group, absent -> NodeFolder.State.EMPTY);
                    running.put(group, new RunningReplica(world, host, node, group, state));
                });
    }

    @Override
    public CompletionStage<?> delete(int group) {
        return inSequence(
                "deletes",
                group,
                () -> {
                    world.rules(group).onReplicaDeleted(host.id());
                    world.count("deleted replicas");
                    stop(group);
                    node.remove(group);
                    folder.states.remove(group);
                });
    }

    @Override
    public CompletionStage<?> end(int group) {
        return delete(group);
    }

    /** Stops a replica for good, as a comparison of digests may. */
    void diverge(int group) {
        host.log("diverges in group " + group);
        world.rules(group).onLoss(host.id());
        folder.states.put(group, new NodeFolder.State(0, Bytes.EMPTY, true));
        stop(group);
    }

    private void stop(int group) {
        RunningReplica stopped = running.remove(group);
        if (stopped != null) {
            stopped.close();
        }
    }

    private CompletionStage<?> inSequence(String what, int group, Runnable work) {
        CompletableFuture<Boolean> done = new CompletableFuture<>();
        sequence.execute(
                () -> {
                    host.log(what + " group " + group);
                    world.observe();
                    try {
                        work.run();
                        done.complete(true);
                    } catch (ConsensusException e) {
                        if (node.failure().isEmpty()) {
                            host.stopFor(e.error());
                        }
                        done.completeExceptionally(e);
                    }
                });
        return done;
    }
}
