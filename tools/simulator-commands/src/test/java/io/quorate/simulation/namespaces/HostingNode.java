package io.quorate.simulation.namespaces;

import io.quorate.admin.v1.Namespace;
import io.quorate.admin.v1.ReplicaState;
import io.quorate.api.Bytes;
import io.quorate.api.ConsensusEngine;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.EngineStatus;
import io.quorate.api.NodeId;
import io.quorate.api.StateMachine;
import io.quorate.api.internal.DurableFiles;
import io.quorate.kv.protocol.namespace.NamespaceRouter;
import io.quorate.runtime.digest.DivergenceMark;
import io.quorate.runtime.node.NestedNode;
import io.quorate.server.catalog.LocalCatalog;
import io.quorate.server.frontend.PortSharer;
import io.quorate.server.namespace.SimulatedNode;
import io.quorate.server.placement.NamespaceEdits;
import io.quorate.server.replica.KvReplica;
import io.quorate.simulation.groups.NodeBoot;
import io.quorate.testkit.sim.SimHost;
import io.quorate.testkit.sim.SimRandom;
import io.quorate.testkit.sim.SimServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One boot of a node of a {@link NamespaceWorld}: a {@link SimulatedNode}, its disk and its clients. */
final class HostingNode implements SimServer.Instance, SimulatedNode.Log {
    private static final long TICK_MILLIS = 50;

    /** How long a node runs without a folder that is not mounted. */
    private static final int UNMOUNTED_TICKS = 30;

    final SimHost host;
    final SimulatedNode server;
    private final NamespaceWorld world;
    private final NodeFolder folder;
    private final SimRandom random;
    private @Nullable NestedNode nested;
    private CompletableFuture<?> replacing = CompletableFuture.allOf();
    private int ticks;
    private boolean hasOpenedLog;
    private boolean hasStarted;
    private boolean isEnding;

    HostingNode(NamespaceWorld world, SimHost host) throws IOException {
        this.world = world;
        this.host = host;
        this.folder = world.folder(host.id());
        this.random = host.random("clients");
        this.server = new SimulatedNode(host, folder.path, NamespaceWorld::versioned);
    }

    @Override
    public StateMachine machine() {
        return server.machine();
    }

    @Override
    public void start(ConsensusEngine engine) {
        server.start(
                engine,
                this,
                real -> new ObservedReplicas(world, host, real, this::watch),
                world::reports,
                !folder.isGivenUp() && !world.mishap.keepsDown(host.id()));
        host.dropMessagesIf(
                envelope -> (envelope.group() == 0 && world.isCatalogCutOff()) || world.mishap.cutsOff(envelope));
        server.scheduler().every(TICK_MILLIS, this::tick);
        hasStarted = true;
    }

    @Override
    public boolean exists() {
        try {
            return !host.folder().list().isEmpty();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A simulated process has one boot ID, so it restarts where a real one opens its log again. */
    @Override
    public NestedNode open(NestedNode.LogCheck check) {
        if (hasOpenedLog || isEnding) {
            restart();
            throw new ConsensusError.Closed().asException();
        }
        hasOpenedLog = true;
        try {
            nested = NodeBoot.startNested(
                    host,
                    new OuterGate(host.transport(), world::observe, () -> world.count("bundles")),
                    check,
                    world.hasLeases(),
                    world::count);
            return nested;
        } catch (ConsensusException e) {
            onFailure(e.error());
            throw e;
        }
    }

    @Override
    public void setAside() throws IOException {
        if (!folder.isHarmed()) {
            host.fail("node " + host.id() + " gives up a log that no operator has replaced");
        }
        world.count("replaced logs");
        world.onLoss(host.id());
        folder.setAside();
        restart();
    }

    boolean isUp() {
        return hasStarted && !isEnding && !host.isDead();
    }

    LocalCatalog catalog() {
        return server.catalog();
    }

    Map<Integer, KvReplica> openReplicas() {
        Map<Integer, KvReplica> open = new TreeMap<>();
        if (isUp()) {
            world.groups().forEach(group -> server.replica(group).ifPresent(replica -> open.put(group, replica)));
        }
        return open;
    }

    /** Whether all other nodes would notice an old copy of its log. */
    boolean isKnownToPeers() {
        NestedNode node = nested;
        return node != null
                && isUp()
                && world.nodes().stream()
                        .allMatch(peer -> world.folder(peer).isGivenUp()
                                || !world.catalog().containsLogs(peer.value())
                                || node.isUp(peer));
    }

    private void tick() {
        if (!isEnding) {
            world.advance(this);
        }
        if (isEnding) {
            return;
        }
        if (folder.isUnmounted()) {
            if (++ticks > UNMOUNTED_TICKS) {
                restart();
            }
        } else if (server.log().getLost()) {
            replaceLog();
        }
        Optional.ofNullable(nested).flatMap(NestedNode::failure).ifPresent(this::onFailure);
        openReplicas().forEach(this::use);
        if (!host.haveFaultsStopped()) {
            world.clients(NamespaceRouter.DEFAULT).use(server.ofDefault(), host, random);
        }
    }

    private void replaceLog() {
        int self = host.id().value();
        if (!folder.isHarmed()) {
            host.fail("node "
                    + self
                    + " is stopped although its log is the newest: "
                    + server.log().getProblem());
        } else if (replacing.isDone()) {
            replacing = catalog()
                    .change(next -> new NamespaceEdits(world.reports()).replaceLog(next, self))
                    .toCompletableFuture();
        }
    }

    private void use(int group, KvReplica replica) {
        EngineStatus status = replica.engine().status();
        Optional<Clients> clients = entry(group)
                .filter(entry -> PortSharer.isInService(entry, host.id(), status.membership()))
                .map(entry -> world.clients(entry.getName()));
        if (world.awaitsWrite(group)) {
            clients.ifPresent(present -> present.write(replica, host, 0));
        }
        if (host.haveFaultsStopped()) {
            return;
        }
        if (random.chance(world.snapshotChance)) {
            replica.engine().snapshot();
        }
        if (server.states().get(group).getAsleep()) {
            world.count("sleeps");
        }
        clients.ifPresent(present -> present.use(replica, host, random));
    }

    /** Has the simulator judge why a replica fails, before the node starts it again. */
    void watch(int group) {
        server.replica(group)
                .ifPresent(replica -> replica.stopSignal().stopped().thenAccept(this::onFailure));
    }

    /** Stops a replica for good, as a comparison of digests may. */
    void diverge(int group) {
        KvReplica replica = openReplicas().get(group);
        Path files = replica.home().config().dataDirectory();
        ConsensusError.Diverged why = new ConsensusError.Diverged(1, Bytes.utf8("own"), Bytes.utf8("most"));
        host.log("diverges in group " + group);
        world.rules(group).onLoss(host.id());
        try {
            DurableFiles.deleteTree(files.resolveSibling(group + "-diverged"));
            new DivergenceMark(files).set(why);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        replica.stopSignal().raise(why);
    }

    /** A namespace in this node's copy of the catalog. */
    Optional<Namespace> entry(int group) {
        return NamespaceWorld.entry(catalog().known(), group);
    }

    private void onFailure(ConsensusError error) {
        if (!isEnding && !(error instanceof ConsensusError.Amnesia || error instanceof ConsensusError.Diverged)) {
            isEnding = true;
            host.stopFor(error);
        }
    }

    void restart() {
        if (!isEnding) {
            isEnding = true;
            host.restart();
        }
    }

    /** What keeps this node from resting with the planned replicas, and no others. */
    Stream<String> unmetGoals() {
        if (!isUp()) {
            return Stream.of("runs");
        }
        if (folder.isGivenUp()) {
            return Stream.of();
        }
        if (folder.isUnmounted() || server.log().getLost()) {
            return Stream.of("has a log");
        }
        Map<Integer, ReplicaState> states = server.states();
        return world.groups().stream().flatMap(group -> unmetGoal(group, states.get(group)).stream());
    }

    private Optional<String> unmetGoal(int group, @Nullable ReplicaState state) {
        List<NodeId> planned = world.plannedNodes(group);
        String problem = state == null ? "" : " (" + state.getProblem() + ")";
        if (!planned.contains(host.id())) {
            return Optional.ofNullable(state).map(left -> "deletes the leftovers of group " + group + problem);
        }
        KvReplica replica = openReplicas().get(group);
        if (replica == null || state == null) {
            return Optional.of("opens group " + group + problem);
        }
        EngineStatus status = replica.engine().status();
        if (!state.getAsleep()
                || status.leader().filter(planned::contains).isEmpty()
                || !status.membership()
                        .members()
                        .equals(planned.stream().map(NestedNode::voter).toList())) {
            return Optional.of("sleeps in group "
                    + group
                    + " on "
                    + planned
                    + ": "
                    + replica.engine().explain()
                    + "; voters "
                    + status.membership().voters()
                    + problem);
        }
        return world.clients(replica.home().users().namespace()).areStoredIn(replica)
                ? Optional.empty()
                : Optional.of("has all acknowledged writes of group " + group);
    }
}
