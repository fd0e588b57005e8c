package io.quorate.cli.backup;

import io.quorate.admin.v1.Namespace;
import io.quorate.api.ClusterId;
import io.quorate.api.ConsensusException;
import io.quorate.api.NodeId;
import io.quorate.api.internal.DurableFiles;
import io.quorate.cli.local.ClusterFolder;
import io.quorate.cli.local.FolderMembers;
import io.quorate.runtime.backup.BackupFile;
import io.quorate.runtime.backup.BackupInfo;
import io.quorate.runtime.backup.Salvage;
import io.quorate.server.catalog.CatalogInBackup;
import io.quorate.server.config.Config;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.config.NodeConfigs;
import io.quorate.server.config.NodeFolder;
import io.quorate.server.namespace.NamespaceSalvage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Turns the cluster in a folder into a new one, with the state that its nodes still have.
 *
 * <p>Writing the new cluster name to the config commits the recovery. Until then, the old cluster is unchanged. If the
 * recovery is interrupted after that point, the next attempt restores the nodes from the file
 * {@link ClusterFolder#recoveryBackup}. The last step renames that file, which marks the recovery as finished.
 */
public final class FolderRecovery {

    private final ClusterFolder folder;
    private final FolderMembers members;
    private final Consumer<String> notices;

    /**
     * The result of a recovery.
     *
     * @param file the backup that the new cluster begins with
     * @param cluster the new name
     * @param leftOut the namespaces that it has without their data
     */
    public record Result(Path file, BackupInfo info, ClusterId cluster, List<String> leftOut) {}

    public FolderRecovery(ClusterFolder folder, Consumer<String> notices) {
        this.folder = folder;
        this.members = new FolderMembers(folder);
        this.notices = notices;
    }

    /** The cluster's name, as the config has it now. */
    public ClusterId name() {
        return nodes().get(0).cluster();
    }

    /** Whether an interrupted recovery has already renamed the cluster. */
    public boolean isCommitted() throws IOException {
        Path file = folder.recoveryBackup();
        return Files.exists(file) && !BackupFile.infoOf(file).cluster().equals(name().name());
    }

    /**
     * Stops all nodes, and recovers the cluster. The caller holds the folder's lock.
     *
     * @param newName the name to take, unless the recovery {@link #isCommitted}
     * @param sources the nodes whose files are used; empty for all
     */
    public Result run(ClusterId newName, List<NodeId> sources) throws IOException, InterruptedException {
        for (NodeId node : folder.started()) {
            folder.stop(node);
        }
        Path file = folder.recoveryBackup();
        if (!isCommitted()) {
            commit(file, newName, sources);
        }
        BackupFile backup = ServerBackups.checked(BackupFile.open(file, done -> {}));
        BackupInfo info = backup.info();
        members.dropRemoved();
        members.issueCertificates().ifPresent(notices);
        List<NodeConfig> nodes = nodes();
        RestorePlan plan = RestorePlan.of(backup, saved -> salvaged(info, saved), members.config(), nodes);
        List<Restoration> restorations =
                nodes.stream().map(node -> new Restoration(node, plan)).toList();
        for (NodeConfig node : nodes) {
            renameInUsers(node, info.cluster());
            new NodeFolder(node.dataDirectory()).setAside();
        }
        Restoration.runAll(restorations, done -> {});
        plan.states()
                .forEach((name, state) ->
                        notices.accept("namespace " + name + " continues from position " + state.position()));
        plan.warning().ifPresent(notices);
        Path kept = unusedName(info.cluster() + "-" + info.position());
        DurableFiles.move(file, kept);
        return new Result(kept, info, name(), plan.leftOut());
    }

    private void commit(Path file, ClusterId newName, List<NodeId> sources) throws IOException {
        // The backup of an earlier attempt may be stale, since the nodes may have run after it was
        // written.
        DurableFiles.delete(file);
        List<NodeConfig> survivors = nodes().stream()
                .filter(node -> sources.isEmpty() || sources.contains(node.self()))
                .toList();
        Salvage salvage = ServerBackups.salvage(file, survivors, Optional.empty(), notices);
        salvageNamespaces(BackupFile.open(file, done -> {}), survivors);
        try {
            members.rename(newName, salvage.info().engine());
        } catch (IOException e) {
            if (!isCommitted()) {
                DurableFiles.delete(file);
            }
            throw e;
        }
        notices.accept(salvage.summary());
    }

    /** The new cluster cannot use the namespaces' old files, so their states are saved beside the config. */
    private void salvageNamespaces(BackupFile backup, List<NodeConfig> survivors) throws IOException {
        Set<String> unlisted = new TreeSet<>(new NamespaceSalvage(survivors).names());
        for (Namespace entry : CatalogInBackup.read(backup).getNamespacesList()) {
            Path file = fileOf(backup.info(), entry);
            if (Files.exists(file)) {
                DurableFiles.move(file, unusedName(name() + "-namespace-" + entry.getName()));
            }
            if (new NamespaceSalvage(survivors).has(entry)) {
                unlisted.remove(entry.getName());
                salvage(entry.getName(), survivors, file);
            }
        }
        for (String namespace : unlisted) {
            salvage(namespace, survivors, unusedName(name() + "-unlisted-" + namespace));
        }
    }

    private Path fileOf(BackupInfo ofDefault, Namespace entry) {
        return folder.path().resolve(ofDefault.cluster() + "-namespace-" + entry.getName() + ".backup");
    }

    private Optional<NamespaceState> salvaged(BackupInfo ofDefault, Namespace entry) throws IOException {
        Path file = fileOf(ofDefault, entry);
        return Files.exists(file) ? Optional.of(NamespaceState.inFile(file)) : Optional.empty();
    }

    private void salvage(String namespace, List<NodeConfig> survivors, Path file) throws IOException {
        try {
            ServerBackups.salvage(file, survivors, Optional.of(namespace), notices);
            notices.accept("namespace " + namespace + " is saved in " + file);
        } catch (IllegalStateException | ConsensusException e) {
            notices.accept(
                    "namespace " + namespace + " cannot be saved, and its files are only set aside: " + e.getMessage());
        }
    }

    private List<NodeConfig> nodes() {
        Config config = members.config();
        return config.members().stream()
                .map(node -> NodeConfigs.of(config, node.id()))
                .toList();
    }

    /**
     * Replaces the old cluster name in the users file. That file identifies nodes by their certificates, which contain
     * the cluster name.
     */
    private static void renameInUsers(NodeConfig node, String oldName) throws IOException {
        Optional<Path> users = node.clients().users();
        if (users.isPresent()) {
            String text = Files.readString(users.get());
            String renamed = text.replace("quorate://" + oldName + "/node/", "quorate://" + node.cluster() + "/node/");
            if (!renamed.equals(text)) {
                DurableFiles.write(users.get().toRealPath(), renamed);
            }
        }
    }

    private Path unusedName(String name) {
        Path file = folder.path().resolve(name + ".backup");
        for (int number = 2; Files.exists(file); number++) {
            file = folder.path().resolve(name + "." + number + ".backup");
        }
        return file;
    }
}
