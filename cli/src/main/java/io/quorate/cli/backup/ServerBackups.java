package io.quorate.cli.backup;

import io.quorate.admin.v1.Namespace;
import io.quorate.admin.v1.NamespaceCatalog;
import io.quorate.runtime.backup.BackupFile;
import io.quorate.runtime.backup.BackupOrigin;
import io.quorate.runtime.backup.BackupSource;
import io.quorate.runtime.backup.BackupWriter;
import io.quorate.runtime.backup.RestorePoint;
import io.quorate.runtime.backup.Salvage;
import io.quorate.runtime.backup.StagedFile;
import io.quorate.server.catalog.CatalogInBackup;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.namespace.NamespaceSalvage;
import io.quorate.server.node.SalvagedState;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** The backups of the key-value server, whose state the command can read and build. */
public final class ServerBackups {

    private ServerBackups() {}

    /**
     * Refuses a backup that a server cannot restore. A valid checksum is not enough, since another version of Quorate
     * may have written the state in another format.
     */
    public static BackupFile checked(BackupFile backup) throws IOException {
        backup.requireKind(false);
        try {
            CatalogInBackup.read(backup);
        } catch (IOException e) {
            throw new IOException(backup.path() + " cannot be restored: " + e.getMessage(), e);
        }
        return backup;
    }

    /** The further namespaces that had data when this backup of {@code default} was taken. */
    public static List<String> furtherNamespaces(BackupFile backup) throws IOException {
        NamespaceCatalog catalog = CatalogInBackup.read(backup);
        return catalog.getNamespacesList().stream()
                .filter(saved -> NamespaceState.hasServed(saved, catalog))
                .map(Namespace::getName)
                .toList();
    }

    /** Writes the newest state in the files of stopped nodes to a new file. */
    public static Salvage salvage(
            Path file, List<NodeConfig> configs, Optional<String> namespace, Consumer<String> warnings)
            throws IOException {
        try (StagedFile staged = StagedFile.ofCommand(file);
                ScratchFolder scratch = new ScratchFolder(staged.folder())) {
            return salvage(staged, scratch.path(), configs, namespace, RestorePoint.LATEST, warnings);
        }
    }

    /**
     * Writes a backup from the files of stopped nodes.
     *
     * @param scratch an empty folder, with space for two copies of the state
     * @param namespace empty for {@code default}
     * @see SalvagedState
     */
    public static Salvage salvage(
            BackupWriter.Target target,
            Path scratch,
            List<NodeConfig> configs,
            Optional<String> namespace,
            RestorePoint point,
            Consumer<String> warnings)
            throws IOException {
        SalvagedState state = namespace.isPresent()
                ? new NamespaceSalvage(configs).stateOf(namespace.get(), point, scratch, warnings)
                : SalvagedState.of(configs, point, scratch, warnings);
        BackupOrigin origin =
                BackupOrigin.ofServer(configs.get(0).cluster(), state.nodes().get(0));
        try (BackupSource source = BackupSource.ofFile(origin, state.engine(), state.position(), state.file())) {
            return new Salvage(
                    BackupWriter.save(source.withHistory(state.historyIds()), target),
                    state.applied(),
                    state.timeMillis(),
                    state.nodes());
        }
    }
}
