package io.quorate.testkit.sim;

import io.quorate.api.EngineContext;
import io.quorate.api.NodeId;
import io.quorate.runtime.ProtocolCore;
import io.quorate.runtime.group.Group;
import io.quorate.runtime.group.GroupBuilder;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Runs one protocol on all nodes, observes its cores, and checks its invariant after each step. */
final class FixedEngine<M> implements EngineExtension {

    private final SimCluster cluster;
    private final Simulation<M> simulation;
    private final ClusterInvariant<M> invariant;
    private final ClusterView<M> view;

    FixedEngine(SimCluster cluster, Simulation<M> simulation, ClusterInvariant<M> invariant) {
        this.cluster = cluster;
        this.simulation = simulation;
        this.invariant = invariant;
        this.view = new ClusterView<>(cluster.size());
    }

    @Override
    public Group create(SimProcess process, EngineContext context, SimLanes lanes, SimRandom random) {
        UnaryOperator<ProtocolCore<M>> observer = core -> observe(core, process);
        return GroupBuilder.of(context, own -> simulation.engine(SimCluster.PROVIDER.name(), observer, own, lanes))
                .lanes(name -> new SimLanes(process, cluster.world(), random.split(name)))
                .build();
    }

    private ProtocolCore<M> observe(ProtocolCore<M> core, SimProcess process) {
        view.set(process.id(), Optional.of(core));
        return new ObservedCore<>(core, cluster, process, () -> checkInvariant(process.id()));
    }

    private void checkInvariant(NodeId stepped) {
        try {
            invariant.check(stepped, view);
        } catch (RuntimeException | AssertionError e) {
            cluster.world().fail("after a step of node " + stepped + ": " + e.getMessage(), e);
        }
    }

    @Override
    public boolean isChanging() {
        return false;
    }

    @Override
    public void onStopped(NodeId node) {
        view.set(node, Optional.empty());
    }
}
