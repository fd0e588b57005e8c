package io.quorate.runtime.replica;

import io.quorate.api.ConsensusError;
import io.quorate.api.EngineProvider;
import io.quorate.api.LogListener;
import io.quorate.api.ReplicaLog;
import io.quorate.api.Settings;
import io.quorate.api.StorageContext;
import io.quorate.api.StorageProvider;
import io.quorate.runtime.generation.Engines;
import io.quorate.runtime.generation.StoredGroup;
import io.quorate.runtime.history.FirstEngine;
import io.quorate.runtime.history.HistoryStore;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens the storage of a replica that can change its engine. The engine that the plan names counts only for a new
 * group: otherwise the stored data say which one the group began with, or the peers.
 */
record ReplicaStorage(ReplicaPlan plan, StorageProvider storages, Engines engines) {

    private static final Logger LOG = LoggerFactory.getLogger(ReplicaStorage.class);

    StoredGroup open() {
        StorageContext context = plan.storageContext();
        // The storage itself refuses the plan's engine, if this replica cannot run the stored one.
        StoredGroup stored =
                StoredGroup.open(owned -> storages.open(mayOpen(owned.engine()) ? owned : context), context, 0);
        try {
            if (!isUnused(stored)) {
                warnIfUnnamed(stored);
                return stored;
            }
            String first = firstOfPeers();
            if (first.equals(stored.firstEngine()) || hasRecords(stored)) {
                return stored;
            }
            LOG.info("node {} has no data, and creates its storage again for the engine {}", context.node(), first);
            stored.close();
            storages.destroy(context);
            return StoredGroup.open(storages::open, beginningWith(first).storageContext(), 0);
        } catch (RuntimeException | Error e) {
            stored.close();
            throw e;
        }
    }

    private boolean mayOpen(String owner) {
        return owner.equals(StoredGroup.CHANGED) || usable().contains(owner);
    }

    /** An engine without a log format runs in generations only if the application says so. */
    private List<String> usable() {
        return engines.all().stream()
                .filter(each ->
                        each.logFormat().isPresent() || plan.engineFactory().isPresent())
                .map(EngineProvider::name)
                .toList();
    }

    private boolean isUnused(StoredGroup stored) {
        return HistoryStore.ofGroup(
                        plan.storageContext().node(),
                        stored.storage(),
                        stored.enginesByLog().keySet(),
                        true)
                .isUnused();
    }

    /** The notes that {@link #isUnused} goes by may be missing, as in a partial copy. */
    private static boolean hasRecords(StoredGroup stored) {
        LogListener none = new LogListener() {
            @Override
            public void durable(long lsn) {}

            @Override
            public void failed(ConsensusError error) {}
        };
        try (ReplicaLog log = stored.storage().openLog(0, none)) {
            return log.lastLsn() > 0;
        }
    }

    String firstOfPeers() {
        StorageContext context = plan.storageContext();
        return new FirstEngine(context.cluster(), context.node(), plan.members(), plan.transports())
                .ask(context.engine(), usable())
                .orElse(context.engine());
    }

    private void warnIfUnnamed(StoredGroup stored) {
        String named = plan.engine().name();
        if (!stored.firstEngine().equals(named) && !stored.enginesByLog().containsValue(named)) {
            LOG.warn(
                    "node {} starts with the engine that its data name, and not with {}; only admin().changeEngine or 'quorate cluster switch-engine' changes a group's engine",
                    plan.storageContext().node(),
                    named);
        }
    }

    /**
     * The plan, for a group with this first engine.
     *
     * @throws io.quorate.api.ConsensusException with {@link ConsensusError.Invalid} if the replica lacks it
     */
    ReplicaPlan beginningWith(String first) {
        if (first.equals(plan.engine().name())) {
            return plan;
        }
        EngineProvider provider = engines.needed(first);
        return plan.withEngine(provider, Settings.of(provider, engines.settings(first)));
    }
}
