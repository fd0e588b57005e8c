package io.quorate.server.repair;

import io.quorate.api.ConsensusEngine;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.Providers;
import io.quorate.api.Settings;
import io.quorate.api.StorageContext;
import io.quorate.api.StorageProvider;
import io.quorate.api.Transport;
import io.quorate.kv.KvCommand;
import io.quorate.kv.KvDatabase;
import io.quorate.kv.KvStore;
import io.quorate.kv.v1.StatusReply;
import io.quorate.runtime.generation.Engines;
import io.quorate.runtime.generation.StoredGroup;
import io.quorate.runtime.repair.RepairableGroup;
import io.quorate.runtime.repair.Upkeep;
import io.quorate.server.config.DeploymentMode;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.config.Part;
import io.quorate.server.digest.Rebuild;
import io.quorate.server.observe.RepairProbes;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The repairs of one node: of the damage that keeps it from starting, and while it runs. */
public final class NodeRepair {

    private static final Logger LOG = LoggerFactory.getLogger(NodeRepair.class);

    /** The store, the log and the snapshot may each take one, and again after further damage. */
    private static final int ATTEMPTS_MAX = 8;

    /** No session has this number, and nodes of every version know the command. */
    private static final KvCommand.Action BLANK = new KvCommand.EndSession(0);

    /** Opens the parts of the node that a repair needs. */
    public interface Parts extends RepairableGroup.Connector {

        /** The storage's context; its engine counts only for a new storage. */
        StorageContext storageContext();

        /** Opens the store, and checks its files if the node repairs them. */
        KvStore openStore();

        /** Whether the damage is in the store. */
        boolean isInStore(ConsensusError.Corrupt damage);
    }

    private final NodeConfig config;
    private final int group;
    private final Parts parts;
    private final RepairReport report;
    private final DamagedStore damagedStore;
    private final DamageMark mark;
    private final RepairProbes probes;
    private @Nullable RepairableGroup files;
    private volatile @Nullable Upkeep upkeep;
    private volatile @Nullable ConsensusEngine watched;

    public NodeRepair(NodeConfig config, int group, Parts parts) {
        this.config = config;
        this.group = group;
        this.parts = parts;
        this.report = new RepairReport(config.self());
        this.damagedStore = new DamagedStore(config.dataDirectory());
        this.mark = new DamageMark(config.dataDirectory());
        this.probes = new RepairProbes(config);
    }

    /** Whether a node with this config repairs its files when it starts. */
    public static boolean isOn(NodeConfig config) {
        if (config.mode() != DeploymentMode.REPLICATED) {
            return false;
        }
        StorageProvider provider = Providers.storages().named(config.storage());
        return RepairableGroup.isOn(
                provider, Settings.of(provider, config.settingsOf(Part.STORAGE)));
    }

    /**
     * Starts the node, after as many repairs as it takes. Blocks while a repair waits for peers.
     */
    public <T> T start(Supplier<T> node) {
        if (mark.isSet() && isOn(config)) {
            probes.start();
        }
        try {
            return withRepairs(node, this::repair);
        } finally {
            probes.stop();
        }
    }

    /**
     * As {@link Rebuild#prepare}, after a repair of the log and the snapshot. In this order, the
     * fetched state is no older than a fetched snapshot.
     */
    public long rebuild() {
        try {
            if (isOn(config)
                    && Files.isDirectory(
                            config.dataDirectory().resolve(NodeConfig.CONSENSUS_FOLDER))) {
                withRepairs(this::checkedFiles, this::repairBeforeRebuild);
            }
            return Rebuild.prepare(config);
        } finally {
            probes.stop();
        }
    }

    private RepairableGroup checkedFiles() {
        files().check(report::repaired);
        return files();
    }

    private void repairBeforeRebuild(ConsensusError.Corrupt damage) {
        report.progress("has found: " + damage.message());
        repairLog(damage, OptionalLong.empty());
        mark.set(damage);
    }

    private <T> T withRepairs(Supplier<T> action, Consumer<ConsensusError.Corrupt> repair) {
        for (int attempt = 1; ; attempt++) {
            try {
                return action.get();
            } catch (ConsensusException e) {
                if (!(e.error() instanceof ConsensusError.Corrupt damage)
                        || !isOn(config)
                        || attempt == ATTEMPTS_MAX) {
                    throw e;
                }
                probes.start();
                repair.accept(damage);
            }
        }
    }

    private void repair(ConsensusError.Corrupt damage) {
        report.progress("has found: " + damage.message());
        if (parts.isInStore(damage)) {
            if (config.members().size() == 1 && files().isUnused(report::repaired)) {
                throw new ConsensusError.Corrupt(
                                damage.file(),
                                damage.offset(),
                                damage.detail()
                                        + "; it cannot be repaired: the log is empty, and there is no peer")
                        .asException();
            }
            damagedStore.setAside();
            return;
        }
        long applied;
        try (KvStore store = parts.openStore()) {
            applied = store.appliedPosition();
        } catch (ConsensusException e) {
            if (!(e.error() instanceof ConsensusError.Corrupt further)
                    || !parts.isInStore(further)) {
                throw e;
            }
            repair(further);
            return;
        }
        boolean isRebuilt = new Rebuild(config.dataDirectory()).position().isPresent();
        repairLog(damage, isRebuilt ? OptionalLong.empty() : OptionalLong.of(applied));
    }

    private void repairLog(ConsensusError.Corrupt damage, OptionalLong applied) {
        try {
            files().repair(damage, applied, config.members(), parts, report::progress)
                    .ifPresent(
                            took ->
                                    report.repaired(
                                            damage.file()
                                                    + " was damaged or missing, and the repair took "
                                                    + took));
        } catch (ConsensusException e) {
            if (e.error() instanceof ConsensusError.Corrupt why && !why.equals(damage)) {
                throw new ConsensusException(
                        new ConsensusError.Corrupt(
                                damage.file(),
                                damage.offset(),
                                damage.detail() + "; it cannot be repaired: " + why.detail()),
                        e);
            }
            throw e;
        }
    }

    private RepairableGroup files() {
        if (files == null) {
            files =
                    new RepairableGroup(
                            parts.storageContext(),
                            group,
                            Engines.onClassPath(config::engineSettings));
        }
        return files;
    }

    /** Opens the node's storage. */
    public StoredGroup openStorage() {
        return isOn(config)
                ? files().open(report::repaired)
                : StoredGroup.open(
                        Providers.storages().named(config.storage())::open,
                        parts.storageContext(),
                        group);
    }

    /** Frees the HTTP address for the node's pages, and tells {@code listener} of each repair. */
    public void handOverTo(Consumer<String> listener) {
        probes.stop();
        report.tell(listener);
    }

    /**
     * Begins to scrub and to help peers, once the engine has started.
     *
     * @param withdraw cuts the node off from its clients and peers
     * @param stop stops the node
     */
    public void watch(
            ConsensusEngine engine,
            Transport transport,
            KvStore store,
            KvDatabase database,
            Runnable withdraw,
            Consumer<ConsensusError> stop) {
        if (!isOn(config)) {
            return;
        }
        finishRepair();
        watched = engine;
        upkeep =
                files().startUpkeep(
                                engine,
                                transport,
                                new Running(store, database, report, mark, withdraw, stop));
    }

    private void finishRepair() {
        try {
            if (damagedStore.delete()) {
                report.repaired(
                        "the store was damaged, and is built again from the snapshot and the log");
            }
            mark.take()
                    .filter(file -> report.isEmpty())
                    .ifPresent(
                            file ->
                                    report.repaired(
                                            file
                                                    + " was damaged or missing, and all files in use are intact again"));
        } catch (IOException e) {
            LOG.warn("node {} cannot clean up after its repair", config.self(), e);
        }
    }

    private record Running(
            KvStore store,
            KvDatabase database,
            RepairReport report,
            DamageMark mark,
            Runnable onWithdraw,
            Consumer<ConsensusError> onStop)
            implements Upkeep.Owner {

        @Override
        public long scrubState() {
            return store.scrub();
        }

        @Override
        public void proposeBlank() {
            database.execute(BLANK, Optional.empty());
        }

        @Override
        public void withdraw(ConsensusError why) {
            onWithdraw.run();
            mark.set(why);
        }

        @Override
        public void repaired(String what) {
            report.repaired(what);
        }

        @Override
        public void stop(ConsensusError why) {
            mark.set(why);
            onStop.accept(why);
        }
    }

    /** Adds the repairs and the work of the scrub to a status. */
    public void addTo(StatusReply.Builder status) {
        Upkeep running = upkeep;
        status.putCounters("scrubbed_bytes", running == null ? 0 : running.scrubbedBytes());
        report.addTo(status);
    }

    /** Ends what {@link #watch} has begun, before the parts of the node close. */
    public void stopWatching() {
        Upkeep running = upkeep;
        upkeep = null;
        if (running != null) {
            running.close();
            Objects.requireNonNull(watched).status().failure().ifPresent(mark::set);
        }
    }
}
