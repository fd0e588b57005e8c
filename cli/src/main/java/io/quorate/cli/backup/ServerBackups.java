package io.quorate.cli.backup;

import io.quorate.api.Bytes;
import io.quorate.kv.ColumnFamilies;
import io.quorate.kv.KvContents;
import io.quorate.kv.KvSnapshotFormat;
import io.quorate.runtime.backup.BackupFile;
import io.quorate.runtime.backup.BackupOrigin;
import io.quorate.runtime.backup.BackupSource;
import io.quorate.runtime.backup.BackupWriter;
import io.quorate.runtime.backup.RestorePoint;
import io.quorate.runtime.backup.Salvage;
import io.quorate.runtime.backup.StagedFile;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.namespace.NamespaceSalvage;
import io.quorate.server.node.SalvagedState;
import io.quorate.server.peer.Features;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** The backups of the key-value server, whose state the command can read and build. */
public final class ServerBackups {

    private ServerBackups() {}

    /**
     * Refuses a backup that a server cannot restore. A valid checksum is not enough, since another
     * version of Quorate may have written the state in another format.
     *
     * @param warnings is told if the state has a catalog of namespaces, whose data it lacks
     */
    public static BackupFile checked(BackupFile backup, Consumer<String> warnings)
            throws IOException {
        backup.requireKind(false);
        try (InputStream in = backup.state(done -> {})) {
            KvSnapshotFormat.read(backup.info().position(), in, new CatalogSearch(warnings));
        } catch (IOException e) {
            throw new IOException(backup.path() + " cannot be restored: " + e.getMessage(), e);
        }
        return backup;
    }

    /** Writes the newest state in the files of stopped nodes to a new file. */
    public static Salvage salvage(
            Path file,
            List<NodeConfig> configs,
            Optional<String> namespace,
            Consumer<String> warnings)
            throws IOException {
        try (StagedFile staged = StagedFile.ofCommand(file);
                ScratchFolder scratch = new ScratchFolder(staged.folder())) {
            return salvage(
                    staged, scratch.path(), configs, namespace, RestorePoint.LATEST, warnings);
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
        SalvagedState state =
                namespace.isPresent()
                        ? new NamespaceSalvage(configs)
                                .stateOf(namespace.get(), point, scratch, warnings)
                        : SalvagedState.of(configs, point, scratch, warnings);
        BackupOrigin origin = BackupOrigin.ofServer(configs.get(0).cluster(), state.nodes().get(0));
        try (BackupSource source =
                BackupSource.ofFile(origin, state.engine(), state.position(), state.file())) {
            return new Salvage(
                    BackupWriter.save(source, target),
                    state.applied(),
                    state.timeMillis(),
                    state.nodes());
        }
    }

    /** {@link KvSnapshotFormat#read} checks the order of families and keys itself. */
    private record CatalogSearch(Consumer<String> warnings) implements KvContents.Visitor {
        @Override
        public void columnFamily(String name) {
            if (name.startsWith(ColumnFamilies.HIDDEN_PREFIX)
                    && name.contains(Features.CATALOG_PROGRAM)) {
                warnings.accept(
                        "the saved cluster had further namespaces, whose data this state lacks. Once the cluster runs, delete each, and create it again by 'quorate namespace create --from' or '--from-file'");
            }
        }

        @Override
        public void entry(Bytes key, Bytes value) {}
    }
}
