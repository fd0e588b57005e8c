package io.quorate.cli.backup;

import io.quorate.admin.v1.Namespace;
import io.quorate.admin.v1.NamespaceCatalog;
import io.quorate.backup.restore.Reach;
import io.quorate.runtime.backup.BackupFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * What a restore has found of a namespace.
 *
 * @param isTemporary whether the file may be deleted
 */
public record NamespaceState(BackupFile backup, boolean isTemporary, String engine, Reach reach) {

    /** Finds the states of a saved cluster's namespaces. */
    public interface Source {
        /** Empty to leave the namespace without data. */
        Optional<NamespaceState> find(Namespace saved) throws IOException;
    }

    public static NamespaceState inFile(Path file) throws IOException {
        return of(BackupFile.open(file, done -> {}));
    }

    static NamespaceState of(BackupFile backup) throws IOException {
        ServerBackups.checked(backup);
        return new NamespaceState(backup, false, backup.info().engine(), Reach.ofFile(backup.info()));
    }

    /** Whether a namespace of a saved catalog has had data in that cluster. */
    static boolean hasServed(Namespace saved, NamespaceCatalog catalog) {
        return saved.getReady() && !saved.getEnding() && saved.getGroup() > catalog.getRestoredGroups();
    }

    public long position() {
        return backup.info().position();
    }
}
