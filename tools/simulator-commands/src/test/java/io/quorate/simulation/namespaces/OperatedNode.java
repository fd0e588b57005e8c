package io.quorate.simulation.namespaces;

import io.quorate.api.ConsensusEngine;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.EngineLimits;
import io.quorate.api.StateMachine;
import io.quorate.kv.KvStore;
import io.quorate.kv.state.VersionedStore;
import io.quorate.runtime.node.NestedNode;
import io.quorate.server.namespace.SimulatedNode;
import io.quorate.simulation.groups.NodeBoot;
import io.quorate.simulation.server.SimulatedServer;
import io.quorate.testkit.sim.SimHost;
import io.quorate.testkit.sim.SimServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** One boot of a node of an {@link OperatedWorld}. */
final class OperatedNode implements SimServer.Instance, SimulatedNode.Log {

    private static final long TICK_MILLIS = 50;

    final SimHost host;
    final SimulatedNode server;
    private final OperatedWorld world;
    private Optional<NestedNode> nested = Optional.empty();
    private boolean hasStarted;

    OperatedNode(OperatedWorld world, SimHost host, Path folder, Function<KvStore, VersionedStore> versioning)
            throws IOException {
        this.world = world;
        this.host = host;
        this.server = new SimulatedNode(
                host, SimulatedServer.config(host, folder, 0, EngineLimits.DEFAULT.proposalTimeout()), versioning);
    }

    @Override
    public StateMachine machine() {
        return server.machine();
    }

    @Override
    public void start(ConsensusEngine engine) {
        server.start(engine, this, UnaryOperator.identity(), world::reports, true);
        server.scheduler().every(TICK_MILLIS, this::tick);
        hasStarted = true;
    }

    private void tick() {
        nested.flatMap(NestedNode::failure).ifPresentOrElse(host::stopFor, () -> world.advance(this));
    }

    boolean isUp() {
        return hasStarted && !host.isDead();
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
        if (nested.isPresent()) {
            host.restart();
            throw new ConsensusError.Closed().asException();
        }
        try {
            nested = Optional.of(
                    NodeBoot.startNestedAsUsual(host, new OuterGate(host.transport(), () -> {}, () -> {}), check));
            return nested.orElseThrow();
        } catch (ConsensusException e) {
            host.stopFor(e.error());
            throw e;
        }
    }

    @Override
    public void setAside() {
        host.fail("node " + host.id() + " gives up a sound log");
    }
}
