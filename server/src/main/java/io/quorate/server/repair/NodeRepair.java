package io.quorate.server.repair;

import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.Providers;
import io.quorate.api.Settings;
import io.quorate.api.StorageContext;
import io.quorate.api.StorageProvider;
import io.quorate.config.reader.Part;
import io.quorate.kv.KvStore;
import io.quorate.kv.KvStoreProvider;
import io.quorate.runtime.generation.Engines;
import io.quorate.runtime.generation.StoredGroup;
import io.quorate.runtime.housekeeping.Housekeeping;
import io.quorate.runtime.repair.RepairableGroup;
import io.quorate.runtime.start.ReplicaStart;
import io.quorate.server.config.DeploymentMode;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.config.NodeFolder;
import io.quorate.server.digest.Rebuild;
import io.quorate.server.http.RepairProbes;
import io.quorate.support.ReservedGroups;
import java.io.IOException;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Repairs the damaged files that keep a node from starting. {@link ScrubService} takes over once the node runs. */
public final class NodeRepair {

    private static final Logger LOG = LoggerFactory.getLogger(NodeRepair.class);

    /** Opens the parts of the node that a repair needs. */
    public interface Parts extends RepairableGroup.Connector {

        /** The context for opening the storage. The engine named in it matters only if the storage is new. */
        StorageContext storageContext();

        /** Opens the store, and checks its files if repair is enabled for this node. */
        KvStore openStore();

        /** Whether the damage is in the store. */
        boolean isInStore(ConsensusError.Corrupt damage);

        /** The node's pool, which its repair shares with its gate and its first group. */
        Housekeeping housekeeping();
    }

    private final NodeConfig config;

    private final Parts parts;
    private final RepairReport report;
    private final DamagedStore damagedStore;
    private final DamageMark mark;
    private final RepairProbes probes;
    private @Nullable RepairableGroup files;

    public NodeRepair(NodeConfig config, Parts parts) {
        this.config = config;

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
        return RepairableGroup.isOn(provider, Settings.of(provider, config.settingsOf(Part.STORAGE)));
    }

    /**
     * Runs the start of the node, and again while it fails for lack of disk space. Answers probes once the start is
     * held up.
     */
    public <T> T start(Supplier<T> node) {
        StoreFolder store = new StoreFolder(config.dataDirectory());
        store.requireAccess();
        if (config.mode() == DeploymentMode.STANDALONE
                && KvStoreProvider.all().named(config.store()).survivesProcess()) {
            store.requireNotLost();
        }
        if (mark.isSet() && isOn(config)) {
            probes.start();
        }
        try {
            return SpaceWait.start(config.self(), node, probes::start);
        } finally {
            probes.stop();
        }
    }

    /**
     * Repairs the log and the snapshot, before a {@link Rebuild} fetches another member's state. In this order, that
     * state is not older than a snapshot that the repair has fetched.
     */
    public void repairBeforeRebuild() {
        if (!isOn(config) || !new NodeFolder(config.dataDirectory()).hasLog()) {
            return;
        }
        try {
            ReplicaStart.awaitRepaired(this::checkedFiles, Optional.of(this::repairWithoutState));
        } finally {
            probes.stop();
        }
    }

    private RepairableGroup checkedFiles() {
        files().check(report::repaired);
        return files();
    }

    private void repairWithoutState(ConsensusError.Corrupt damage) {
        onFound(damage);
        repairLog(damage, OptionalLong.empty());
        mark.set(damage);
    }

    private void onFound(ConsensusError.Corrupt damage) {
        probes.start();
        report.progress("has found: " + damage.message());
    }

    /**
     * Repairs the damage that has ended a start. Blocks while it waits for peers.
     *
     * @throws ConsensusException with {@link ConsensusError.Corrupt} if that is impossible
     */
    public void repair(ConsensusError.Corrupt damage) {
        onFound(damage);
        if (parts.isInStore(damage)) {
            if (config.members().size() == 1 && files().isUnused(report::repaired)) {
                throw new ConsensusError.Corrupt(
                                damage.file(),
                                damage.offset(),
                                damage.detail() + "; it cannot be repaired: the log is empty, and there is no peer")
                        .asException();
            }
            damagedStore.setAside();
            return;
        }
        long applied;
        try (KvStore store = parts.openStore()) {
            applied = store.appliedPosition();
        } catch (ConsensusException e) {
            if (!(e.error() instanceof ConsensusError.Corrupt storeDamage) || !parts.isInStore(storeDamage)) {
                throw e;
            }
            repair(storeDamage);
            return;
        }
        boolean isRebuilt = new Rebuild(config.dataDirectory()).position().isPresent();
        repairLog(damage, isRebuilt ? OptionalLong.empty() : OptionalLong.of(applied));
    }

    private void repairLog(ConsensusError.Corrupt damage, OptionalLong applied) {
        try {
            files().repair(damage, applied, config.members(), parts, report::progress)
                    .ifPresent(took ->
                            report.repaired(damage.file() + " was damaged or missing, and the repair took " + took));
        } catch (ConsensusException e) {
            if (e.error() instanceof ConsensusError.Corrupt cause && !cause.equals(damage)) {
                throw new ConsensusException(
                        new ConsensusError.Corrupt(
                                damage.file(),
                                damage.offset(),
                                damage.detail() + "; it cannot be repaired: " + cause.detail()),
                        e);
            }
            throw e;
        }
    }

    RepairableGroup files() {
        if (files == null) {
            files = new RepairableGroup(
                    parts.storageContext(),
                    ReservedGroups.SERVER_STATE,
                    Engines.onClassPath(config::engineSettings),
                    parts.housekeeping());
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
                        ReservedGroups.SERVER_STATE);
    }

    /** The responder for health probes at the node's HTTP address during a repair. */
    public RepairProbes probes() {
        return probes;
    }

    RepairReport report() {
        return report;
    }

    /**
     * Removes what a repair has left behind (the damaged store, and the {@link DamageMark}), and reports the repair.
     * Called once the node has started.
     */
    void finish() {
        try {
            if (damagedStore.delete()) {
                report.repaired("the store was damaged, and is built again from the snapshot and the log");
            }
            mark.take()
                    .filter(file -> report.isEmpty())
                    .ifPresent(file ->
                            report.repaired(file + " was damaged or missing, and all files in use are intact again"));
        } catch (IOException e) {
            LOG.warn("node {} cannot clean up after its repair", config.self(), e);
        }
    }
}
