package io.quorate.runtime.replica;

import io.quorate.api.EngineContext;
import io.quorate.api.EngineFactory;
import io.quorate.api.EngineProvider;
import io.quorate.api.ReplicaRuntime;
import io.quorate.api.ReplicaRuntime.LogRepair;
import io.quorate.api.ReplicaRuntime.ReplicaPlan;
import io.quorate.api.Storage;
import io.quorate.api.StorageContext;
import io.quorate.api.StorageProvider;
import io.quorate.api.support.OpenParts;
import io.quorate.runtime.generation.StoredEngines;
import io.quorate.runtime.generation.SwitchableEngineFactory;
import io.quorate.runtime.group.Group;
import io.quorate.runtime.group.GroupBuilder;
import io.quorate.runtime.history.GroupSettings;
import io.quorate.runtime.history.HistoryGate;
import io.quorate.runtime.history.HistoryStore;
import io.quorate.runtime.repair.RepairedStart;
import java.util.Optional;
import java.util.Set;

/**
 * Starts a {@link Group} that has a storage and a transport to itself, on real files and threads.
 */
final class ReplicaStart {

    private final ReplicaPlan plan;
    private final StorageContext context;
    private final Optional<LogRepair> repair;
    private final EngineFactory factory;

    ReplicaStart(ReplicaPlan plan, Optional<LogRepair> repair) {
        this.plan = plan;
        this.context = plan.storageContext();
        this.repair = repair;
        this.factory = plan.engineFactory().orElseGet(() -> defaultFactory(plan.engine()));
    }

    /** An engine without a log format may use its context in ways that a change would break. */
    private static EngineFactory defaultFactory(EngineProvider engine) {
        return engine.logFormat().isPresent()
                ? new SwitchableEngineFactory()
                : EngineProvider::create;
    }

    ReplicaRuntime.Group start() {
        return RepairedStart.run(
                () -> OpenParts.open(this::open),
                repair.map(
                        found ->
                                damage ->
                                        found.repair(
                                                damage,
                                                plan.stateMachine().lastApplied(),
                                                plan.members().members(),
                                                plan.transports())));
    }

    private SingleGroup open(OpenParts parts) {
        StorageProvider storages = repair.map(LogRepair::storage).orElse(plan.storage());
        Storage storage = parts.add(factory.openStorage(storages, context));
        HistoryGate gate = parts.add(gate(storage));
        Group group =
                parts.add(
                        builder(plan.context(storage, gate, gate.initialMembers()))
                                .sessions(plan.submitLimits())
                                .addresses(plan.transport()::addressProblem)
                                .build());
        plan.listeners().forEach(group.engine()::addListener);
        group.addConcerns(() -> gate.status().concerns());
        group.start();
        gate.guard(() -> group.engine().status().membership(), group::stopFor);
        gate.start();
        SingleGroup started = new SingleGroup(group, parts);
        repair.ifPresent(found -> parts.add(found.scrub(group.engine(), gate, started.sessions())));
        return started;
    }

    private HistoryGate gate(Storage storage) {
        Set<Integer> logs = StoredEngines.read(context.engine(), storage::note, 0).byLog().keySet();
        return HistoryGate.withThread(
                new HistoryGate.Setup(
                        context.cluster(),
                        plan.members().members(),
                        GroupSettings.of(plan.engine(), plan.engineSettings()),
                        plan.founding()),
                HistoryStore.ofGroup(context.node(), storage, logs, false),
                boot -> plan.transports().apply(boot, context.engine()));
    }

    private GroupBuilder builder(EngineContext engine) {
        return factory instanceof SwitchableEngineFactory switchable
                ? GroupBuilder.of(engine, context.engine(), switchable.engines())
                : GroupBuilder.of(engine, wrapped -> factory.create(plan.engine(), wrapped));
    }
}
