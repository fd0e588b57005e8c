package io.quorate.cli.backup;

import io.quorate.admin.v1.Namespace;
import io.quorate.backup.restore.Reach;
import io.quorate.runtime.backup.BackupFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * What a restore has found of a further namespace.
 *
 * @param backup empty if the namespace was never written
 * @param isTemporary whether that file may be deleted
 */
public record NamespaceState(
        Optional<BackupFile> backup, boolean isTemporary, String engine, Reach reach) {

    /** Finds the states of a saved cluster's namespaces. */
    public interface Source {
        /** Empty to leave the namespace without data. */
        Optional<NamespaceState> find(Namespace saved) throws IOException;
    }

    public static NamespaceState inFile(Path file) throws IOException {
        BackupFile backup = ServerBackups.checked(BackupFile.open(file, done -> {}));
        return new NamespaceState(
                Optional.of(backup), false, backup.info().engine(), Reach.ofFile(backup.info()));
    }

    public long position() {
        return backup.map(file -> file.info().position()).orElse(0L);
    }
}
