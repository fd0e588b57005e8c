package io.quorate.runtime.replica;

import io.quorate.api.Concern;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.EngineContext;
import io.quorate.api.EngineFactory;
import io.quorate.api.EngineProvider;
import io.quorate.api.EngineStatus;
import io.quorate.api.ReplicaRuntime;
import io.quorate.api.ReplicaRuntime.LogRepair;
import io.quorate.api.ReplicaRuntime.ReplicaPlan;
import io.quorate.api.Storage;
import io.quorate.api.StorageContext;
import io.quorate.api.StorageProvider;
import io.quorate.api.support.OpenParts;
import io.quorate.api.support.TimedJoin;
import io.quorate.runtime.backup.BackupScheduler;
import io.quorate.runtime.backup.BackupSchedulerProvider;
import io.quorate.runtime.generation.RestoredGeneration;
import io.quorate.runtime.generation.StoredEngines;
import io.quorate.runtime.generation.StoredGroup;
import io.quorate.runtime.generation.SwitchableEngineFactory;
import io.quorate.runtime.group.EventLog;
import io.quorate.runtime.group.Group;
import io.quorate.runtime.group.GroupBuilder;
import io.quorate.runtime.group.RemovalWatch;
import io.quorate.runtime.history.GroupSettings;
import io.quorate.runtime.history.HistoryGate;
import io.quorate.runtime.history.HistoryStore;
import io.quorate.runtime.history.RestoreNotice;
import io.quorate.runtime.host.Lanes;
import io.quorate.runtime.rejoin.JoinPointSource;
import io.quorate.runtime.rejoin.Rejoin;
import io.quorate.runtime.repair.RepairedStart;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * Starts a {@link Group} that has a storage and a transport to itself, on real files and threads.
 */
final class ReplicaStart {

    /** The gate has shorter limits of its own; this one holds if its thread does not run. */
    private static final Duration ANSWERS_TIMEOUT = Duration.ofSeconds(15);

    /** Names the group's first engine, once the storage is open. */
    private ReplicaPlan plan;

    private final StorageContext context;
    private final Optional<LogRepair> repair;
    private final EngineFactory factory;
    private final RestoreNotice notice;

    ReplicaStart(ReplicaPlan plan, Optional<LogRepair> repair) {
        this.plan = plan;
        this.context = plan.storageContext();
        this.repair = repair;
        this.notice = new RestoreNotice(plan);
        EngineFactory given = plan.engineFactory().orElseGet(() -> defaultFactory(plan.engine()));
        this.factory =
                given instanceof SwitchableEngineFactory switchable
                        ? new SwitchableEngineFactory(
                                switchable.engines().with(plan.engine(), plan.engineSettings()))
                        : given;
    }

    /** An engine without a log format may use its context in ways that a change would break. */
    private static EngineFactory defaultFactory(EngineProvider engine) {
        return engine.logFormat().isPresent()
                ? new SwitchableEngineFactory()
                : EngineProvider::create;
    }

    /**
     * Starts the replica. One without data first hears its peers: if they know that it has lost its
     * data, it tries to {@link Rejoin}. If that is not allowed, it starts, and stops with {@link
     * ConsensusError.Amnesia}.
     */
    ReplicaRuntime.Group start() {
        // Before any file is touched, so that a mistake in the settings changes nothing.
        newScheduler().ifPresent(BackupScheduler::close);
        try (notice) {
            ReplicaRestore.adopt(plan, factory instanceof SwitchableEngineFactory, notice);
            return startOrRejoin();
        }
    }

    private SingleGroup startOrRejoin() {
        if (factory instanceof SwitchableEngineFactory switchable
                && plan.storage().survivesProcess()) {
            try {
                return startRepaired(true);
            } catch (DataLost lost) {
                Rejoin.attempt(plan, switchable.engines(), lost.history);
            }
        }
        return startRepaired(false);
    }

    private Optional<BackupScheduler> newScheduler() {
        if (plan.backups().isPresent() && !(factory instanceof SwitchableEngineFactory)) {
            throw new ConsensusError.Invalid(
                            "backups need an engine that can be changed, and no engine factory of your own")
                    .asException();
        }
        return plan.backups()
                .map(
                        given ->
                                BackupSchedulerProvider.open(
                                        context.node(), context.directory(), given));
    }

    /** Ends a start that has found the replica without the data that it once had. */
    private static final class DataLost extends RuntimeException {
        private static final long serialVersionUID = 1;

        private final String history;

        DataLost(String history) {
            this.history = history;
        }
    }

    private SingleGroup startRepaired(boolean mayRejoin) {
        return RepairedStart.run(
                () -> {
                    // A repair or a rejoin needs the address.
                    try (notice) {
                        return OpenParts.open(parts -> open(parts, mayRejoin));
                    }
                },
                repair.map(
                        found ->
                                damage ->
                                        found.repair(
                                                damage,
                                                plan.stateMachine().lastApplied(),
                                                plan.members().members(),
                                                plan.transports())));
    }

    private SingleGroup open(OpenParts parts, boolean mayRejoin) {
        StorageProvider storages = repair.map(LogRepair::storage).orElse(plan.storage());
        Storage storage = openStorage(storages, parts);
        HistoryStore store = historyIn(storage);
        if (mayRejoin && store.interruptedJoin().isPresent()) {
            throw new DataLost(store.interruptedJoin().get());
        }
        if (store.isEmpty() && storage.snapshots(0).current().isEmpty()) {
            requireEmptyState();
        }
        if (store.isRestored() && HistoryStore.idIn(storage).isEmpty()) {
            notice.start();
        }
        store.followBoots(() -> logsIn(storage));
        HistoryGate gate = parts.add(gate(store));
        Group group =
                parts.add(
                        builder(plan.context(storage, gate, gate.initialMembers()))
                                .sessions(plan.submitLimits())
                                .digestInterval(plan.digestInterval())
                                .backups(context.directory())
                                .scheduledBackups(
                                        newScheduler().map(parts::add),
                                        storage.incarnation()::toString)
                                .history(() -> gate.status().id())
                                .addresses(plan.transport()::addressProblem)
                                .build());
        group.engine().addListener(new EventLog());
        RemovalWatch.addTo(group, () -> false);
        plan.listeners().forEach(group::addListener);
        group.addConcerns(() -> gate.status().concerns());
        group.addConcerns(gate::changeConcerns);
        group.addConcerns(() -> dataLoss(group));
        start(group, store.unusedHistory().filter(any -> mayRejoin));
        notice.close();
        serveJoinPoints(group, gate, parts);
        gate.watchFailure(() -> hasFailed(group));
        if (mayRejoin && store.isEmpty() && storage.snapshots(0).current().isEmpty()) {
            connectWithoutData(group, gate, store);
        } else {
            gate.guard(() -> group.engine().status().membership(), group::stopFor);
            gate.start();
        }
        SingleGroup started = new SingleGroup(group, parts);
        repair.ifPresent(found -> parts.add(found.scrub(group.engine(), gate, started.sessions())));
        return started;
    }

    /**
     * @param unusedHistory one that the storage joined before a peer noticed the loss of an earlier
     *     storage; that has stopped the engine for good
     */
    private static void start(Group group, Optional<String> unusedHistory) {
        try {
            group.start();
        } catch (ConsensusException e) {
            throw e.error() instanceof ConsensusError.Amnesia && unusedHistory.isPresent()
                    ? new DataLost(unusedHistory.get())
                    : e;
        }
    }

    private Storage openStorage(StorageProvider storages, OpenParts parts) {
        if (!(factory instanceof SwitchableEngineFactory switchable)) {
            return parts.add(factory.openStorage(storages, context));
        }
        ReplicaStorage files = new ReplicaStorage(plan, storages, switchable.engines());
        StoredGroup stored = parts.add(files.open());
        plan = files.beginningWith(stored.firstEngine());
        return stored.storage();
    }

    private void requireEmptyState() {
        long applied = plan.stateMachine().lastApplied();
        if (applied > 0) {
            throw new ConsensusError.Invalid(
                            "the state machine is at position %d already, but %s has no log. Give each start a new, empty state machine, and move its files away if it has any; or name the folder that it has run with"
                                    .formatted(applied, context.directory()))
                    .asException();
        }
    }

    private static List<Concern> dataLoss(Group group) {
        EngineStatus status = group.engine().status();
        return status.failure().filter(ConsensusError.Amnesia.class::isInstance).stream()
                .map(
                        lost ->
                                new Concern(
                                        "other-history",
                                        "node " + status.node() + " has lost what it had stored",
                                        "stop it, replace it, and then start it with an empty folder",
                                        "quorate cluster replace " + status.node()))
                .toList();
    }

    private static boolean hasFailed(Group group) {
        return group.engine().status().failure().isPresent()
                || group.sessions().flatMap(sessions -> sessions.failure()).isPresent();
    }

    /** Starts the gate, and waits for the peers' first answers. */
    private static void connectWithoutData(Group group, HistoryGate gate, HistoryStore store) {
        CompletableFuture<ConsensusError> failure = new CompletableFuture<>();
        gate.guard(() -> group.engine().status().membership(), failure::complete);
        gate.start();
        Optional<ConsensusError> verdict =
                TimedJoin.orElse(gate.firstAnswers(), ANSWERS_TIMEOUT, Optional.empty());
        if (verdict.orElse(null) instanceof ConsensusError.Amnesia) {
            throw new DataLost(store.lostIn().orElseThrow());
        }
        failure.thenAccept(group::stopFor);
    }

    private void serveJoinPoints(Group group, HistoryGate gate, OpenParts parts) {
        if (factory instanceof SwitchableEngineFactory switchable) {
            Lanes lanes = Lanes.withThreads("rejoin-" + context.node());
            parts.add(new JoinPointSource(group, switchable.engines(), gate, lanes)).start();
        }
    }

    private HistoryStore historyIn(Storage storage) {
        Set<Integer> logs = logsIn(storage);
        OptionalLong restored = RestoredGeneration.beginningIn(storage);
        return restored.isPresent()
                ? HistoryStore.ofRestored(context.node(), storage, logs, restored.getAsLong())
                : HistoryStore.ofGroup(context.node(), storage, logs, false);
    }

    private Set<Integer> logsIn(Storage storage) {
        return StoredEngines.read(plan.engine().name(), storage::note, 0).byLog().keySet();
    }

    private HistoryGate gate(HistoryStore store) {
        return HistoryGate.withThread(
                new HistoryGate.Setup(
                        context.cluster(),
                        plan.members().members(),
                        GroupSettings.of(plan.engine(), plan.engineSettings()),
                        plan.founding()),
                store,
                boot -> plan.transports().apply(boot, plan.engine().name()));
    }

    private GroupBuilder builder(EngineContext engine) {
        return factory instanceof SwitchableEngineFactory switchable
                ? GroupBuilder.of(engine, plan.engine().name(), switchable.engines())
                : GroupBuilder.of(engine, wrapped -> factory.create(plan.engine(), wrapped));
    }
}
