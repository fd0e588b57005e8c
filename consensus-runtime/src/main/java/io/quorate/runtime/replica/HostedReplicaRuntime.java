package io.quorate.runtime.replica;

import io.quorate.api.EngineContext;
import io.quorate.api.EngineFactory;
import io.quorate.api.EngineProvider;
import io.quorate.api.ReplicaRuntime;
import io.quorate.api.StorageContext;
import io.quorate.api.StorageProvider;
import io.quorate.api.SubmitLimits;
import io.quorate.runtime.generation.Engines;
import io.quorate.runtime.generation.SwitchableEngineFactory;
import io.quorate.runtime.group.Group;
import io.quorate.runtime.host.Lanes;
import io.quorate.runtime.node.NodeStart;
import io.quorate.runtime.repair.RepairableGroup;
import io.quorate.runtime.session.ReplicaSessions;
import java.util.Map;
import java.util.Optional;

/** The {@link ReplicaRuntime} on real threads, clocks and files. */
public final class HostedReplicaRuntime implements ReplicaRuntime {

    /** For {@link java.util.ServiceLoader}. */
    public HostedReplicaRuntime() {}

    @Override
    public Group startReplica(ReplicaPlan plan) {
        return new ReplicaStart(
                        plan,
                        repair(
                                plan.engine(),
                                plan.engineFactory(),
                                plan.storage(),
                                plan.storageContext()))
                .start();
    }

    @Override
    public Sessions sessions(EngineContext context, SubmitLimits limits) {
        return new ReplicaSessions(
                context,
                limits,
                Lanes.withThreads("submit-" + context.self()),
                System::currentTimeMillis);
    }

    @Override
    public Optional<LogRepair> repair(
            EngineProvider engine,
            Optional<EngineFactory> factory,
            StorageProvider storage,
            StorageContext context) {
        if (!RepairableGroup.isOn(storage, context.settings()) || engine.logFormat().isEmpty()) {
            return Optional.empty();
        }
        return enginesOf(factory)
                .map(
                        engines ->
                                new ReplicaRepair(
                                        new RepairableGroup(context, 0, engines),
                                        storage,
                                        context.node()));
    }

    @Override
    public Node startNode(NodePlan plan) {
        return new NodeStart(plan).start();
    }

    /**
     * The engines that may have written to the storage, whose log formats a repair needs. Empty for
     * a third-party factory, which may keep further logs in the storage that a repair would drop.
     */
    private static Optional<Engines> enginesOf(Optional<EngineFactory> factory) {
        if (factory.isEmpty()) {
            return Optional.of(Engines.onClassPath(name -> Map.of()));
        }
        return factory.get() instanceof SwitchableEngineFactory switchable
                ? Optional.of(switchable.engines())
                : Optional.empty();
    }
}
