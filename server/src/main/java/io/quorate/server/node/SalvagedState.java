package io.quorate.server.node;

import io.quorate.api.ConsensusException;
import io.quorate.api.NodeId;
import io.quorate.api.Providers;
import io.quorate.api.Settings;
import io.quorate.api.StateMachine;
import io.quorate.api.StateSnapshot;
import io.quorate.kv.KvStore;
import io.quorate.kv.KvStoreContext;
import io.quorate.kv.KvStoreProvider;
import io.quorate.kv.state.KvStateMachine;
import io.quorate.kv.state.VersionedStore;
import io.quorate.runtime.backup.SurvivingLogs;
import io.quorate.runtime.digest.DivergenceMark;
import io.quorate.runtime.generation.Engines;
import io.quorate.runtime.generation.Survivors;
import io.quorate.server.config.DeploymentMode;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.config.NodeFolder;
import io.quorate.server.config.Part;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The newest state in the files of stopped nodes, for a cluster that has lost its quorum: the
 * newest of their stores and snapshots, and all later commands in their logs.
 *
 * @param file the state, in the format of snapshots
 * @param applied the position up to which a node had applied the commands, so that they are known
 *     to be decided
 * @param position the position of the state
 * @param engine the engine that served the cluster last
 * @param nodes the nodes whose files were read
 */
public record SalvagedState(
        Path file, long applied, long position, String engine, List<NodeId> nodes) {

    /**
     * Builds the state without changing the files of any node.
     *
     * @param configs at least one; nodes without files are skipped
     * @param scratch an empty folder, which gets the state's file and a temporary store
     * @param warnings receives the reason for each log or store that is left out
     * @throws IllegalStateException if the files hold no state
     * @throws ConsensusException if a node runs, or its files belong to another cluster or node
     */
    public static SalvagedState of(
            List<NodeConfig> configs, Path scratch, Consumer<String> warnings) throws IOException {
        if (configs.get(0).mode() == DeploymentMode.STANDALONE) {
            return ofStandalone(configs.get(0), scratch.resolve("state"));
        }
        Engines engines = Engines.onClassPath(configs.get(0)::engineSettings);
        try (SurvivingLogs logs = new SurvivingLogs(Node.GROUP, engines, warnings)) {
            for (NodeConfig config : configs) {
                if (new NodeFolder(config.dataDirectory()).hasLog()) {
                    openLog(logs, config, configs.size() == 1, warnings);
                }
            }
            return build(configs, logs, scratch, warnings);
        }
    }

    /** A standalone node has no log, so its store is all that it has. */
    private static SalvagedState ofStandalone(NodeConfig config, Path file) throws IOException {
        try (KvStore store = openStore(config)) {
            if (store == null || store.appliedPosition() == 0) {
                throw new IllegalStateException(config.dataDirectory() + " holds no data");
            }
            long position = write(store.view(), file);
            return new SalvagedState(
                    file, position, position, config.engine(), List.of(config.self()));
        }
    }

    /** Opens a node's store without changing it; null if it has none. */
    private static @Nullable KvStore openStore(NodeConfig config) {
        return stores(config)
                .openForTrial(storeContext(config, config.dataDirectory()))
                .orElse(null);
    }

    /**
     * A completely unreadable log is tolerated only if no other node is being salvaged, since
     * without its log this node's history cannot be compared with theirs.
     */
    private static void openLog(
            SurvivingLogs logs, NodeConfig config, boolean isAlone, Consumer<String> warnings) {
        try {
            logs.open(
                    Providers.storages().named(config.storage()),
                    config.storageContext(config.engine()));
        } catch (SurvivingLogs.UnreadableLogException e) {
            if (!isAlone) {
                throw new IllegalStateException(
                        e.getMessage()
                                + "; by --node, choose either the other nodes, or this node's store alone",
                        e);
            }
            warnings.accept(String.valueOf(e.getMessage()));
        }
    }

    private static SalvagedState build(
            List<NodeConfig> configs, SurvivingLogs logs, Path scratch, Consumer<String> warnings)
            throws IOException {
        NodeConfig first = configs.get(0);
        Survivors survivors = logs.survivors();
        Path file = scratch.resolve("state");
        try (KvStore store = stores(first).open(storeContext(first, scratch))) {
            VersionedStore versioned = new VersionedStore(store);
            StateMachine state = new KvStateMachine(versioned);
            List<NodeId> nodes = new ArrayList<>();
            for (NodeConfig config : configs) {
                if (!logs.isLeftOut(config.self(), survivors)
                        && (takeStore(config, state, file, warnings)
                                || survivors.nodes().contains(config.self()))) {
                    nodes.add(config.self());
                }
            }
            long applied = logs.advance(survivors, state);
            return new SalvagedState(
                    file,
                    applied,
                    write(versioned.view(), file),
                    survivors.engine().orElse(first.engine()),
                    List.copyOf(nodes));
        }
    }

    /**
     * Copies a node's store into {@code state} if the store is newer. Returns whether the store is
     * usable.
     */
    private static boolean takeStore(
            NodeConfig config, StateMachine state, Path file, Consumer<String> warnings)
            throws IOException {
        String leftOut = "the store of node " + config.self() + " is left out: ";
        if (new DivergenceMark(config.dataDirectory()).read().isPresent()) {
            warnings.accept(leftOut + "it has diverged");
            return false;
        }
        long position = 0;
        try (KvStore store = openStore(config)) {
            if (store == null) {
                return false;
            }
            if (store.appliedPosition() > state.lastApplied()) {
                position = write(store.view(), file);
            }
        } catch (ConsensusException | UncheckedIOException e) {
            warnings.accept(leftOut + e.getMessage());
            return false;
        }
        if (position > 0) {
            try (InputStream in = new BufferedInputStream(Files.newInputStream(file))) {
                state.restore(position, in);
            }
        }
        return true;
    }

    /** Writes a snapshot to a file, closes the snapshot, and returns its log position. */
    private static long write(StateSnapshot view, Path file) throws IOException {
        try (view;
                OutputStream out = new BufferedOutputStream(Files.newOutputStream(file))) {
            view.writeTo(out);
            return view.position();
        }
    }

    private static KvStoreProvider stores(NodeConfig config) {
        return KvStoreProvider.all().named(config.store());
    }

    private static KvStoreContext storeContext(NodeConfig config, Path folder) {
        return new KvStoreContext(
                folder.resolve(NodeConfig.STORE_FOLDER),
                config.kvLimits(),
                false,
                Settings.of(stores(config), config.settingsOf(Part.STORE)));
    }
}
