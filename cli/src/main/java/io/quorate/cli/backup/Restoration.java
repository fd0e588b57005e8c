package io.quorate.cli.backup;

import com.google.common.hash.Hashing;
import com.google.common.io.MoreFiles;
import io.quorate.api.Beginning;
import io.quorate.api.EngineProvider;
import io.quorate.api.Membership;
import io.quorate.api.Providers;
import io.quorate.api.Settings;
import io.quorate.api.Storage;
import io.quorate.api.StorageContext;
import io.quorate.api.StorageProvider;
import io.quorate.api.internal.DurableFiles;
import io.quorate.api.internal.PrivateFiles;
import io.quorate.cli.local.Folders;
import io.quorate.config.reader.Part;
import io.quorate.kv.KvStore;
import io.quorate.kv.KvStoreContext;
import io.quorate.kv.KvStoreProvider;
import io.quorate.kv.state.RestoredState;
import io.quorate.runtime.backup.BackupFile;
import io.quorate.runtime.backup.BackupInfo;
import io.quorate.runtime.backup.SetAside;
import io.quorate.runtime.backup.StagedFile;
import io.quorate.runtime.generation.FirstStorage;
import io.quorate.runtime.history.RestoredFrom;
import io.quorate.server.catalog.CatalogInBackup;
import io.quorate.server.config.DeploymentMode;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.config.NodeFolder;
import io.quorate.server.config.StandaloneIdentity;
import io.quorate.server.namespace.UploadedBackups;
import io.quorate.server.node.Node;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/**
 * Creates the data directory of a node of a new cluster from a backup. The directory may exist already, for example as
 * a link or a mount point. Everything is written into a staging folder inside it, and moved into place only when it is
 * complete. The log moves last, after the backups of the namespaces that the node is to found.
 */
public final class Restoration {
    private static final String STAGING = ".restoring";

    /** A file in the staging folder that identifies the backup being restored. */
    private static final String MARKER = "backup";

    /** Entries that a directory may contain and still count as empty. */
    private static final Set<String> IGNORED = Set.of(STAGING, "lost+found");

    private final NodeConfig config;
    private final RestorePlan plan;
    private final BackupFile backup;
    private final Path target;
    private final Path staging;
    private final Consumer<Path> removeFolder;

    /** @throws IllegalArgumentException if a node with this config cannot be restored */
    public Restoration(NodeConfig config, RestorePlan plan) {
        this(config, plan, Folders::remove);
    }

    Restoration(NodeConfig config, RestorePlan plan, Consumer<Path> removeFolder) {
        this.config = config;
        this.plan = plan;
        this.backup = plan.backup();
        this.target = config.dataDirectory().toAbsolutePath();
        this.staging = target.resolve(STAGING);
        this.removeFolder = removeFolder;
        if (isStandalone()) {
            requirePersistent("store '" + config.store() + "'", stores().survivesProcess());
        } else {
            requirePersistent("storage '" + config.storage() + "'", storage().survivesProcess());
            requireNewName();
        }
    }

    private boolean isStandalone() {
        return config.mode() == DeploymentMode.STANDALONE;
    }

    private static void requirePersistent(String part, boolean survivesProcess) {
        if (!survivesProcess) {
            throw new IllegalArgumentException(part + " keeps nothing, so a restored state would be lost");
        }
    }

    private void requireNewName() {
        if (config.cluster().name().equals(backup.info().cluster())) {
            throw new IllegalArgumentException("the backup is of a cluster that is also called '"
                    + config.cluster()
                    + "': give the new one another cluster.name, so that no node of"
                    + " the old one can connect to it");
        }
    }

    /** Whether a restore into a node's data directory was started and not completed. */
    public static boolean isUnfinished(Path directory) {
        return Files.exists(directory.resolve(STAGING))
                && !Files.exists(directory.resolve(NodeConfig.CONSENSUS_FOLDER))
                && !Files.exists(directory.resolve(NodeConfig.STORE_FOLDER));
    }

    /** Whether a directory has a restored log, on which no node has run yet. */
    public static boolean isUnused(Path directory) {
        NodeFolder folder = new NodeFolder(directory);
        return folder.hasLog() && !folder.hasMarker() && !Files.exists(directory.resolve(NodeConfig.STORE_FOLDER));
    }

    private KvStoreProvider stores() {
        return KvStoreProvider.all().named(config.store());
    }

    private StorageProvider storage() {
        return Providers.storages().named(config.storage());
    }

    /**
     * Restores several nodes. If this is interrupted, the incomplete nodes refuse to start, and it can be repeated with
     * the same backup.
     *
     * @param progress receives the number of bytes of state written so far, for all nodes
     * @throws IllegalStateException if a directory is not empty; all are then unchanged
     */
    public static void runAll(List<Restoration> nodes, LongConsumer progress) throws IOException {
        boolean isRepeated = false;
        for (Restoration node : nodes) {
            isRepeated |= node.isMarked();
        }
        List<Restoration> pending = new ArrayList<>();
        for (Restoration node : nodes) {
            if (node.isEmpty()) {
                pending.add(node);
            } else if (!isRepeated) {
                throw node.notEmpty();
            }
        }
        for (Restoration node : pending) {
            node.mark();
        }
        int restored = nodes.size() - pending.size();
        for (Restoration node : pending) {
            long before = restored++ * node.backup.info().size();
            try {
                node.run(done -> progress.accept(before + done));
            } catch (IOException | RuntimeException e) {
                // The failed restore has deleted the marker that keeps the node from starting, so
                // write it again.
                node.mark();
                throw e;
            }
        }
    }

    private String backupId() {
        BackupInfo info = backup.info();
        String id = info.cluster() + " " + info.position() + " " + info.timeMillis();
        return plan.states().isEmpty()
                ? id
                : id + " " + Hashing.sha256().hashBytes(plan.catalog().toByteArray());
    }

    /** Writes the marker file, which keeps the node from starting until it is fully restored. */
    private void mark() throws IOException {
        requireNoDanglingLink();
        PrivateFiles.closeIfEmpty(config.dataDirectory());
        DurableFiles.createDirectories(staging);
        DurableFiles.write(staging.resolve(MARKER), backupId());
    }

    private boolean isMarked() throws IOException {
        Path marker = staging.resolve(MARKER);
        return Files.exists(marker) && Files.readString(marker).equals(backupId());
    }

    private void requireNoDanglingLink() {
        if (!Files.exists(target) && Files.isSymbolicLink(target)) {
            throw new IllegalStateException(
                    target + " is a link to a folder that is not there: create that, or mount it");
        }
    }

    /**
     * Restores this node.
     *
     * @param progress receives the number of bytes of state written so far
     * @throws IllegalStateException if the directory is not empty; it is then unchanged
     */
    public void run(LongConsumer progress) throws IOException {
        if (!isEmpty()) {
            throw notEmpty();
        }
        boolean isNew = !Files.exists(target);
        requireNoDanglingLink();
        String busy = "another restore into " + target + " is in progress";
        Folders.locked(staging, busy, () -> stageAndPublish(isNew, progress));
        removeStaging();
    }

    /**
     * Writes the node's storage, or a standalone node's store, in the staging folder, moves it into the data directory,
     * and returns its final path. After a failure, deletes what this restore has created.
     */
    private Path stageAndPublish(boolean isNew, LongConsumer progress) throws IOException {
        Path node = staging.resolve("node");
        Folders.remove(node);
        String name = isStandalone() ? NodeConfig.STORE_FOLDER : NodeConfig.CONSENSUS_FOLDER;
        Path staged = node.resolve(name);
        Path published = target.resolve(name);
        try {
            if (isStandalone()) {
                writeStore(staged, progress);
            } else {
                writeStorage(staged, progress);
            }
            if (Files.exists(published)) {
                throw notEmpty();
            }
            writeNamespaces();
            DurableFiles.move(staged, published);
            if (isStandalone()) {
                StandaloneIdentity.create(target, backup.info().origin());
            }
            return published;
        } catch (IOException | RuntimeException e) {
            if (hasUnfinishedNamespaces()) {
                Folders.remove(namespaces());
            }
            removeStaging();
            if (isNew && !Files.exists(staging)) {
                Files.deleteIfExists(target);
            }
            throw e;
        }
    }

    private Path namespaces() {
        return target.resolve(NodeConfig.NAMESPACES_FOLDER);
    }

    private void writeNamespaces() throws IOException {
        if (hasUnfinishedNamespaces()) {
            DurableFiles.deleteTree(namespaces());
        }
        Path staged = staging.resolve("node").resolve(NodeConfig.NAMESPACES_FOLDER);
        for (Map.Entry<Integer, Path> each : plan.filesOf(config.self()).entrySet()) {
            DurableFiles.createDirectories(staged);
            try (StagedFile copy = new StagedFile(staged.resolve(each.getKey() + UploadedBackups.SUFFIX))) {
                Files.copy(each.getValue(), copy.out());
                copy.publish();
            }
        }
        if (Files.exists(staged)) {
            DurableFiles.move(staged, namespaces());
        }
    }

    /** Whether the folder of the namespaces has only what an interrupted restore has put there. */
    private boolean hasUnfinishedNamespaces() throws IOException {
        return isUnfinished(target)
                && Files.isDirectory(namespaces())
                && MoreFiles.listFiles(namespaces()).stream()
                        .allMatch(file -> file.toString().endsWith(UploadedBackups.SUFFIX));
    }

    private void removeStaging() {
        try {
            removeFolder.accept(staging);
        } catch (UncheckedIOException e) {
            // A leftover staging folder is harmless: a restored node starts despite it, and a
            // partly restored one refuses to start.
        }
    }

    private IllegalStateException notEmpty() {
        return new IllegalStateException(
                target + " is not empty, and stays as it is: a node is restored once," + " into an empty directory");
    }

    private boolean isEmpty() throws IOException {
        boolean isRepeated = hasUnfinishedNamespaces();
        return !Files.exists(target)
                || MoreFiles.listFiles(target).stream()
                        .allMatch(file -> IGNORED.contains(file.getFileName().toString())
                                || SetAside.isSetAside(file)
                                || (isRepeated && file.equals(namespaces())));
    }

    /** Writes the engine's first log records, and the {@link RestoredState} as a snapshot. */
    private void writeStorage(Path directory, LongConsumer progress) throws IOException {
        long position = backup.info().position();
        EngineProvider engine = Providers.engines().named(config.engine());
        Beginning beginning = engine.beginning(
                position, Membership.initial(config.members()), Settings.of(engine, config.settingsOf(Part.ENGINE)));
        Settings settings = Settings.of(storage(), config.settingsOf(Part.STORAGE));
        StorageContext context =
                new StorageContext(config.cluster(), config.self(), config.engine(), directory, settings);
        try (Storage opened = storage().open(context)) {
            new FirstStorage(Node.GROUP, position, beginning).writeTo(opened, out -> writeState(out, progress));
            RestoredFrom.write(opened, Node.GROUP, backup.info().origin());
        }
    }

    /** Loads the {@link RestoredState} into a new store, since a standalone node has no log. */
    private void writeStore(Path directory, LongConsumer progress) throws IOException {
        DurableFiles.createDirectories(directory);
        Path file = directory.resolveSibling("state");
        try (OutputStream out = Files.newOutputStream(file)) {
            writeState(out, progress);
        }
        Settings settings = Settings.of(stores(), config.settingsOf(NodeConfig.STORE));
        try (KvStore store = stores().open(new KvStoreContext(directory, config.kvLimits(), true, settings));
                InputStream in = new BufferedInputStream(Files.newInputStream(file))) {
            store.restore(backup.info().position(), in);
        }
    }

    private void writeState(OutputStream out, LongConsumer progress) throws IOException {
        try (InputStream saved = backup.state(progress)) {
            CatalogInBackup.restore(backup.info().position(), saved, plan.catalog(), out);
        }
    }
}
