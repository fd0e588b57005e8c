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
import io.quorate.kv.state.KeptWindow;
import io.quorate.kv.state.VersionedStore;
import io.quorate.runtime.backup.RestorePoint;
import io.quorate.runtime.backup.SalvageReplay;
import io.quorate.runtime.backup.SurvivingLogs;
import io.quorate.runtime.digest.DivergenceMark;
import io.quorate.runtime.generation.Engines;
import io.quorate.runtime.generation.SurvivingState;
import io.quorate.runtime.generation.Survivors;
import io.quorate.server.config.DeploymentMode;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.config.NodeFolder;
import io.quorate.server.config.StandaloneIdentity;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A state from the files of stopped nodes: one of their stores and snapshots, and later commands in their logs.
 *
 * @param file the state, in the format of snapshots
 * @param applied the position up to which a node had applied the commands, so that they are known to be decided
 * @param position the position of the state
 * @param timeMillis the Unix time of its last command
 * @param engine the engine that served the cluster last
 * @param nodes the nodes whose files were read
 * @param historyIds the IDs of their history, as far as the files tell them
 */
public record SalvagedState(
        Path file,
        long applied,
        long position,
        OptionalLong timeMillis,
        String engine,
        List<NodeId> nodes,
        List<String> historyIds) {

    /**
     * Builds the state without changing the files of any node.
     *
     * @param configs at least one; nodes without files are skipped
     * @param point in a restored cluster, its position may also be a version, as in the audit log
     * @param scratch an empty folder, which gets the state's file and a temporary store
     * @param warnings receives the reason for each log or store that is left out
     * @throws IllegalStateException if the files do not hold that state
     * @throws ConsensusException if a node runs, or its files belong to another cluster or node
     */
    public static SalvagedState of(
            List<NodeConfig> configs, RestorePoint point, Path scratch, Consumer<String> warnings) throws IOException {
        if (configs.get(0).mode() == DeploymentMode.STANDALONE) {
            if (!point.equals(RestorePoint.LATEST)) {
                throw new IllegalStateException(
                        "a standalone node has no log, so its files hold only its newest state");
            }
            return ofStandalone(configs.get(0), scratch.resolve("state"));
        }
        Engines engines = Engines.onClassPath(configs.get(0)::engineSettings);
        try (SurvivingLogs logs = new SurvivingLogs(Node.GROUP, engines, warnings)) {
            for (NodeConfig config : configs) {
                if (new NodeFolder(config.dataDirectory()).hasLog()) {
                    openLog(logs, config, configs.size() == 1, warnings);
                }
            }
            return of(configs, logs, KeptWindow.DEFAULT, point, scratch, warnings);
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
                    file,
                    position,
                    position,
                    OptionalLong.empty(),
                    config.engine(),
                    List.of(config.self()),
                    StandaloneIdentity.read(config.dataDirectory()).ids());
        }
    }

    /** Opens a node's store without changing it; null if it has none. */
    private static @Nullable KvStore openStore(NodeConfig config) {
        return stores(config)
                .openForTrial(storeContext(config, config.dataDirectory()))
                .orElse(null);
    }

    /**
     * A completely unreadable log is tolerated only if no other node is being salvaged, since without its log this
     * node's history cannot be compared with theirs.
     */
    private static void openLog(SurvivingLogs logs, NodeConfig config, boolean isAlone, Consumer<String> warnings) {
        try {
            logs.open(Providers.storages().named(config.storage()), config.storageContext(config.engine()));
        } catch (SurvivingLogs.UnreadableLogException e) {
            if (!isAlone) {
                throw new IllegalStateException(
                        e.getMessage() + "; by --node, choose either the other nodes, or this node's store alone", e);
            }
            warnings.accept(String.valueOf(e.getMessage()));
        }
    }

    /**
     * Builds the state of any namespace from logs that the caller has opened.
     *
     * @param configs their data directories are those of the namespace's stores
     * @param window that of the namespace
     */
    public static SalvagedState of(
            List<NodeConfig> configs,
            SurvivingLogs logs,
            KeptWindow window,
            RestorePoint typed,
            Path scratch,
            Consumer<String> warnings)
            throws IOException {
        NodeConfig first = configs.get(0);
        Survivors survivors = logs.survivors();
        List<Store> found = configs.stream()
                .filter(config -> !logs.isLeftOut(config.self(), survivors))
                .flatMap(config -> inspect(config, window, warnings).stream())
                .toList();
        RestorePoint point = inPositions(typed, found);
        Path file = scratch.resolve("state");
        Set<NodeId> nodes = new TreeSet<>(survivors.nodes());
        Map<NodeId, Long> applied = new HashMap<>();
        List<SurvivingState> usable = new ArrayList<>();
        for (Store store : found) {
            nodes.add(store.config().self());
            applied.put(store.config().self(), store.position());
            if (store.position() > 0
                    && point.includes(store.position(), store.timeMillis().orElse(0))) {
                usable.add(new SurvivingState(store.position(), state -> copy(store.config(), state, file, warnings)));
            }
        }
        try (SalvageStore state = new SalvageStore(
                stores(first), storeContext(first, scratch), scratch.resolve(NodeConfig.STORE_FOLDER), window)) {
            SalvageReplay.Reached reached = new SalvageReplay(survivors, state, usable, applied, warnings).upTo(point);
            return new SalvagedState(
                    file,
                    reached.decided(),
                    write(state.view(), file),
                    reached.timeMillis(),
                    survivors.engine().orElse(first.engine()),
                    List.copyOf(nodes),
                    logs.historyIds(survivors));
        }
    }

    /**
     * Where a node's store stands.
     *
     * @param versionOffset how far its versions are ahead of its positions
     */
    private record Store(NodeConfig config, long position, long versionOffset, OptionalLong timeMillis) {}

    /** Empty if the node has no usable store. */
    private static Optional<Store> inspect(NodeConfig config, KeptWindow window, Consumer<String> warnings) {
        if (new DivergenceMark(config.dataDirectory()).read().isPresent()) {
            warnings.accept(leftOut(config) + "it has diverged");
            return Optional.empty();
        }
        try (KvStore store = openStore(config)) {
            if (store == null) {
                return Optional.empty();
            }
            VersionedStore state = new VersionedStore(store, window);
            long position = state.appliedPosition();
            return Optional.of(new Store(config, position, state.version() - position, SalvageStore.timeOf(state)));
        } catch (ConsensusException | UncheckedIOException e) {
            warnings.accept(leftOut(config) + e.getMessage());
            return Optional.empty();
        }
    }

    /** The versions of a restored cluster are far above all its positions. */
    private static RestorePoint inPositions(RestorePoint point, List<Store> stores) {
        long offset = stores.stream().mapToLong(Store::versionOffset).max().orElse(0);
        return point instanceof RestorePoint.Position typed && typed.last() > offset
                ? new RestorePoint.Position(typed.last() - offset)
                : point;
    }

    /** Copies a node's store into a state, by way of a file. Returns false if it is unreadable. */
    private static boolean copy(NodeConfig config, StateMachine state, Path file, Consumer<String> warnings)
            throws IOException {
        long position;
        try (KvStore store = Objects.requireNonNull(openStore(config))) {
            position = write(store.view(), file);
        } catch (ConsensusException | UncheckedIOException e) {
            warnings.accept(leftOut(config) + e.getMessage());
            return false;
        }
        try (InputStream in = new BufferedInputStream(Files.newInputStream(file))) {
            state.restore(position, in);
        }
        return true;
    }

    private static String leftOut(NodeConfig config) {
        return "the store of node " + config.self() + " is left out: ";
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
                Settings.of(stores(config), config.settingsOf(NodeConfig.STORE)));
    }
}
