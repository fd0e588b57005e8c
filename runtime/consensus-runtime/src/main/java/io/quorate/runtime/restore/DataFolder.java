package io.quorate.runtime.restore;

import io.quorate.api.internal.DurableFiles;
import io.quorate.api.internal.PrivateFiles;
import io.quorate.runtime.backup.BackupFile;
import io.quorate.runtime.backup.SetAside;
import io.quorate.runtime.backup.StagedBackup;
import io.quorate.runtime.backup.StagedFile;
import io.quorate.runtime.storage.WalFolder;
import io.quorate.support.DirectoryLock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The folder of one replica, or of one node, into which a group is restored. */
final class DataFolder {

    private final Path folder;
    private final StagedBackup backup;

    DataFolder(Path folder, int group) {
        this.folder = folder;
        this.backup = new StagedBackup(folder, group);
    }

    /** The backup of an interrupted {@link #replace}, if this file exists. */
    Path pending() {
        return backup.pending();
    }

    /** Whether nothing is left to do for this backup. */
    boolean hasStaged(BackupFile file) throws IOException {
        return Files.exists(backup.staged())
                && obstacles().equals(List.of(backup.staged()))
                && Files.mismatch(backup.staged(), file.path()) < 0;
    }

    /** Refuses a folder with data. That of a node with many groups may have other groups. */
    void requireEmpty() throws IOException {
        if (!obstacles().isEmpty()) {
            requireOfReplica();
            throw new IllegalStateException(folder
                    + " is not empty, and stays as it is. Restore into an empty folder, or"
                    + " add --set-aside to move its files into a subfolder");
        }
    }

    private List<Path> obstacles() throws IOException {
        boolean isShared = WalFolder.isShared(folder);
        return data().stream().filter(entry -> !isShared || backup.isOwn(entry)).toList();
    }

    /** Refuses a folder that is named by mistake, whose files must not be moved. */
    void requireOfReplica() throws IOException {
        List<Path> data = data();
        if (!data.isEmpty() && !WalFolder.hasStorage(folder) && data.stream().noneMatch(backup::isOwn)) {
            throw new IllegalStateException(
                    "%s is not a replica's folder: it contains other files, but no replica's log. Nothing was changed. Name the folder that you give to the replica's builder%s"
                            .formatted(folder, suggestionAmong(data)));
        }
    }

    private static String suggestionAmong(List<Path> entries) throws IOException {
        for (Path entry : entries) {
            if (Files.isReadable(entry) && WalFolder.hasStorage(entry)) {
                return ", such as " + entry;
            }
        }
        return "";
    }

    /** All entries but the lock, temporary files, and what waits for other groups. */
    private List<Path> data() throws IOException {
        return SetAside.dataIn(folder).stream()
                .filter(entry -> !entry.endsWith(DirectoryLock.NAME))
                .filter(entry -> !entry.toString().endsWith(".part"))
                .filter(entry -> !StagedBackup.isStaged(entry) || backup.isOwn(entry))
                .toList();
    }

    DirectoryLock lock() throws IOException {
        PrivateFiles.closeIfEmpty(folder);
        DurableFiles.createDirectories(folder);
        if (DirectoryLock.isTaken(folder.toRealPath())) {
            throw new IllegalStateException(folder + " is in use: stop the replica first");
        }
        return DirectoryLock.acquire(folder);
    }

    /** Puts a backup into the empty folder. */
    void stage(Path file) throws IOException {
        copy(file, backup.staged());
    }

    /** Puts a backup beside the old files. No replica starts here until {@link #replace}. */
    void prepare(Path file) throws IOException {
        Path next = folder.resolve(pending().getFileName() + ".part");
        Files.deleteIfExists(next);
        copy(file, next);
        DurableFiles.move(next, pending());
    }

    /** Sets the old files aside, and lets the prepared backup take their place. */
    void replace() throws IOException {
        SetAside.move(
                folder,
                data().stream().filter(entry -> !entry.equals(pending())).toList());
        DurableFiles.move(pending(), backup.staged());
    }

    private void copy(Path from, Path to) throws IOException {
        DurableFiles.createDirectories(folder);
        try (StagedFile staged = new StagedFile(to)) {
            Files.copy(from, staged.out());
            staged.publish();
        }
    }
}
