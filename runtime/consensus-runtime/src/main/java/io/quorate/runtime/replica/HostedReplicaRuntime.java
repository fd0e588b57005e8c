package io.quorate.runtime.replica;

import io.quorate.api.ConsensusError;
import io.quorate.api.EngineContext;
import io.quorate.api.EngineFactory;
import io.quorate.api.EngineProvider;
import io.quorate.api.Member;
import io.quorate.api.ReplicaRuntime;
import io.quorate.api.SettingProblem;
import io.quorate.api.Settings;
import io.quorate.api.StorageContext;
import io.quorate.api.StorageProvider;
import io.quorate.api.SubmitLimits;
import io.quorate.api.TransportChange;
import io.quorate.api.TransportProvider;
import io.quorate.runtime.dual.DualTransportProvider;
import io.quorate.runtime.generation.Engines;
import io.quorate.runtime.generation.SwitchableEngineFactory;
import io.quorate.runtime.group.Group;
import io.quorate.runtime.housekeeping.Housekeeping;
import io.quorate.runtime.host.ThreadLanes;
import io.quorate.runtime.node.NodeStart;
import io.quorate.runtime.repair.RepairableGroup;
import io.quorate.runtime.session.ReplicaSessions;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The {@link ReplicaRuntime} on real threads, clocks and files. */
public final class HostedReplicaRuntime implements ReplicaRuntime {

    /** For {@link java.util.ServiceLoader}. */
    public HostedReplicaRuntime() {}

    @Override
    public Group startReplica(ReplicaPlan plan) {
        Housekeeping housekeeping = new Housekeeping(plan.storageContext().node());
        return new SingleGroupHost(
                        plan,
                        housekeeping,
                        repair(
                                plan.engine(),
                                plan.engineFactory(),
                                plan.storage(),
                                plan.storageContext(),
                                housekeeping))
                .start();
    }

    @Override
    public Sessions sessions(EngineContext context, SubmitLimits limits) {
        return new ReplicaSessions(
                context,
                limits,
                new ThreadLanes("submit-" + context.self()),
                System::currentTimeMillis);
    }

    @Override
    public Optional<LogRepair> repair(
            EngineProvider engine,
            Optional<EngineFactory> factory,
            StorageProvider storage,
            StorageContext context) {
        return repair(engine, factory, storage, context, new Housekeeping(context.node()));
    }

    private static Optional<LogRepair> repair(
            EngineProvider engine,
            Optional<EngineFactory> factory,
            StorageProvider storage,
            StorageContext context,
            Housekeeping housekeeping) {
        if (!RepairableGroup.isOn(storage, context.settings()) || engine.logFormat().isEmpty()) {
            return Optional.empty();
        }
        return enginesOf(factory)
                .map(engines ->
                        new ReplicaRepair(
                                new RepairableGroup(context, 0, engines, housekeeping),
                                storage,
                                context.node()));
    }

    @Override
    public Node startNode(NodePlan plan) {
        return new NodeStart(plan).start();
    }

    @Override
    public TransportProvider withSecondPort(
            TransportProvider main,
            Settings settings,
            TransportChange change,
            List<Member> members) {
        DualTransportProvider dual = new DualTransportProvider(main, change);
        List<SettingProblem> problems = dual.changeProblems(settings, members);
        if (!problems.isEmpty()) {
            SettingProblem problem = problems.get(0);
            String what = problem.key().equals("to") ? "transport" : "port offset";
            throw new ConsensusError.Invalid(
                            "the %s of the transport change %s".formatted(what, problem.problem()))
                    .asException();
        }
        return dual;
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
