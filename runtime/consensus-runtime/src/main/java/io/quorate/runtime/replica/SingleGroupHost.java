package io.quorate.runtime.replica;

import io.quorate.api.Concern;
import io.quorate.api.ConsensusError;
import io.quorate.api.EngineContext;
import io.quorate.api.EngineFactory;
import io.quorate.api.EngineProvider;
import io.quorate.api.EngineStatus;
import io.quorate.api.Storage;
import io.quorate.api.StorageContext;
import io.quorate.api.StorageProvider;
import io.quorate.runtime.backup.BackupScheduler;
import io.quorate.runtime.backup.BackupSchedulerProvider;
import io.quorate.runtime.feed.FeedSpace;
import io.quorate.runtime.generation.Engines;
import io.quorate.runtime.generation.RestoredGeneration;
import io.quorate.runtime.generation.StoredEngines;
import io.quorate.runtime.generation.StoredGroup;
import io.quorate.runtime.generation.SwitchableEngineFactory;
import io.quorate.runtime.group.ApplicationGroup;
import io.quorate.runtime.group.ApplicationGroupBuilder;
import io.quorate.runtime.group.EventLog;
import io.quorate.runtime.group.Group;
import io.quorate.runtime.group.GroupBuilder;
import io.quorate.runtime.group.OpenGroup;
import io.quorate.runtime.group.RemovalWatch;
import io.quorate.runtime.history.GroupSettings;
import io.quorate.runtime.history.HistoryGate;
import io.quorate.runtime.history.HistoryStore;
import io.quorate.runtime.history.RestoreNotice;
import io.quorate.runtime.housekeeping.Housekeeping;
import io.quorate.runtime.rejoin.RejoinHost;
import io.quorate.runtime.start.Opening;
import io.quorate.runtime.start.ReplicaStart;
import io.quorate.runtime.support.FolderConcern;
import io.quorate.support.OpenParts;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * The folder of a {@code Replica}, for its {@link ReplicaStart}: assembles a {@link Group} that has a storage and a
 * transport to itself, on real files and threads.
 */
final class SingleGroupHost implements ReplicaStart.Host<SingleGroup> {

    /** Names the group's first engine, once the storage is open. */
    private ReplicaPlan plan;

    private boolean knowsFirstEngine;

    private final StorageContext context;
    private final Housekeeping housekeeping;
    private final Optional<ReplicaRepair> repair;
    private final EngineFactory factory;

    /** Empty unless the replica can change its engine. */
    private final Optional<Engines> engines;

    private final RestoreNotice notice;

    SingleGroupHost(ReplicaPlan plan) {
        this.plan = plan;
        this.housekeeping = new Housekeeping(plan.storageContext().node());
        this.context = plan.storageContext();
        this.repair = ReplicaRepair.of(plan, housekeeping);
        this.notice = new RestoreNotice(plan.storageContext(), plan.members(), plan.transports());
        this.factory = plan.engineFactory().orElseGet(() -> defaultFactory(plan.engine()));
        this.engines = factory instanceof SwitchableEngineFactory switchable
                ? Optional.of(switchable.engines().with(plan.engine(), plan.engineSettings()))
                : Optional.empty();
    }

    /** An engine without a log format may use its context in ways that a change would break. */
    private static EngineFactory defaultFactory(EngineProvider engine) {
        return engine.logFormat().isPresent() ? new SwitchableEngineFactory() : EngineProvider::create;
    }

    OpenGroup start() {
        // Before any file is touched, so that a mistake in the settings changes nothing.
        newScheduler().ifPresent(BackupScheduler::close);
        try (notice) {
            ReplicaRestore.adopt(plan, engines.isPresent(), notice);
            return ReplicaStart.await(this, "rejoin-" + context.node());
        }
    }

    private Optional<BackupScheduler> newScheduler() {
        if (plan.backups().isPresent() && engines.isEmpty()) {
            throw new ConsensusError.Invalid(
                            "backups need an engine that can be changed, and no engine factory of your own")
                    .asException();
        }
        return plan.backups().map(given -> BackupSchedulerProvider.open(context.node(), context.directory(), given));
    }

    @Override
    public SingleGroup open(Opening opening) {
        // A repair or a rejoin needs the address.
        try (notice) {
            return OpenParts.open(parts -> open(parts, opening));
        }
    }

    @Override
    public void close(SingleGroup replica) {
        replica.close();
    }

    @Override
    public Optional<CompletionStage<?>> repair(ConsensusError.Corrupt damage) {
        return repair.map(found -> {
            found.repair(
                    damage, plan.stateMachine().lastApplied(), plan.members().members(), plan.transports());
            return CompletableFuture.allOf();
        });
    }

    @Override
    public Optional<RejoinHost> rejoinHost() {
        return engines.filter(any -> plan.storage().survivesProcess())
                .map(all -> new ReplicaFolder(plan, all, () -> firstEngine(all)));
    }

    private String firstEngine(Engines all) {
        return knowsFirstEngine ? plan.engine().name() : new ReplicaStorage(plan, plan.storage(), all).firstOfPeers();
    }

    private SingleGroup open(OpenParts parts, Opening opening) {
        StorageProvider storages = repair.map(ReplicaRepair::storage).orElse(plan.storage());
        Storage storage = openStorage(storages, parts);
        HistoryStore store = historyIn(storage);
        opening.check(storage, store);
        if (store.isEmpty() && storage.snapshots(0).current().isEmpty()) {
            requireEmptyState(opening);
        }
        ReplicaFolder.unmark(context.directory());
        if (store.isRestored() && HistoryStore.idIn(storage).isEmpty()) {
            notice.start();
        }
        store.followBoots(() -> logsIn(storage));
        HistoryGate gate = parts.add(gate(store));
        ApplicationGroupBuilder chosen = builder(plan.context(storage, gate, gate.initialMembers()))
                .housekeeping(housekeeping)
                .joinPoints(gate::belongsTo)
                .addresses(plan.transport()::addressProblem)
                .forApplication(plan.submitLimits())
                .digestInterval(plan.digestInterval())
                .clock(plan.wallMillis())
                .backups(context.directory())
                .scheduledBackups(newScheduler().map(parts::add), storage.incarnation()::toString)
                // After a rejoin, the database may have the mark of the awaited
                // history.
                .history(store::id)
                .historyIds(gate::historyIds);
        if (plan.storage().survivesProcess()) {
            chosen.feedIn(context.directory(), new FeedSpace());
        }
        ApplicationGroup application = parts.add(chosen.build());
        Group group = application.group();
        group.engine().addListener(new EventLog());
        RemovalWatch.addTo(application, Optional::empty);
        plan.listeners().forEach(application::addListener);
        group.addConcerns(() -> gate.status().concerns());
        group.addConcerns(gate::changeConcerns);
        group.addConcerns(() -> dataLoss(group));
        if (plan.storage().survivesProcess()) {
            group.addConcerns(new FolderConcern(context.node(), context.directory())::concerns);
        }
        application.start();
        notice.close();
        gate.watchFailure(() -> hasFailed(application));
        opening.guard(gate, group);
        gate.start();
        SingleGroup started = new SingleGroup(application, parts);
        repair.ifPresent(found -> parts.add(found.scrub(group.engine(), gate, started.sessions())));
        return started;
    }

    private Storage openStorage(StorageProvider storages, OpenParts parts) {
        if (engines.isEmpty()) {
            return parts.add(factory.openStorage(storages, context));
        }
        ReplicaStorage files = new ReplicaStorage(plan, storages, engines.get());
        StoredGroup stored = parts.add(files.open());
        plan = files.beginningWith(stored.firstEngine());
        knowsFirstEngine = true;
        return stored.storage();
    }

    private void requireEmptyState(Opening opening) {
        long applied = plan.stateMachine().lastApplied();
        if (applied > 0 && ReplicaFolder.isMarked(context.directory())) {
            throw opening.unfinishedRejoin();
        }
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
                .map(lost -> new Concern(
                        "other-history",
                        "node " + status.node() + " has lost what it had stored",
                        "stop it, replace it, and then start it again",
                        "quorate cluster replace " + status.node()))
                .toList();
    }

    private static boolean hasFailed(ApplicationGroup application) {
        return application.group().engine().status().failure().isPresent()
                || application.sessions().failure().isPresent();
    }

    private HistoryStore historyIn(Storage storage) {
        Set<Integer> logs = logsIn(storage);
        OptionalLong restored = RestoredGeneration.beginningIn(storage);
        return restored.isPresent()
                ? HistoryStore.ofRestored(context.node(), storage, logs, restored.getAsLong())
                : HistoryStore.ofGroup(context.node(), storage, logs, false);
    }

    private Set<Integer> logsIn(Storage storage) {
        return StoredEngines.read(plan.engine().name(), storage::note, 0)
                .byLog()
                .keySet();
    }

    private HistoryGate gate(HistoryStore store) {
        return HistoryGate.onPool(
                housekeeping,
                new HistoryGate.Setup(
                        context.cluster(),
                        plan.members().members(),
                        GroupSettings.of(plan.engine(), plan.engineSettings()),
                        plan.founding()),
                store,
                boot -> plan.transports().apply(boot, plan.engine().name()));
    }

    private GroupBuilder builder(EngineContext engine) {
        return engines.isPresent()
                ? GroupBuilder.of(engine, plan.engine().name(), engines.get())
                : GroupBuilder.of(engine, wrapped -> factory.create(plan.engine(), wrapped));
    }
}
