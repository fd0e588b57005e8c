package io.quorate.runtime.restore;

import io.quorate.api.ReplicaNode;
import io.quorate.api.internal.DurableFiles;
import io.quorate.runtime.backup.BackupFile;
import io.quorate.runtime.backup.BackupInfo;
import io.quorate.runtime.backup.BackupWriter;
import io.quorate.runtime.backup.RestorePoint;
import io.quorate.runtime.backup.Salvage;
import io.quorate.runtime.backup.StagedFile;
import io.quorate.runtime.storage.WalFolder;
import io.quorate.support.OpenParts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.Consumer;

/**
 * Internal: an application's folders on this machine. {@link Backups} documents the methods.
 *
 * @hidden
 */
public final class DataFolders {

    /** What a recovery has salvaged, in a survivor's folder, until all folders have a copy. */
    private static final String SALVAGED = "salvaged.backup";

    /** The name of that file afterwards. It is set aside with the survivor's other files. */
    private static final String KEPT = "recovered.backup";

    private final List<Path> paths;

    public DataFolders(List<Path> folders) {
        this.paths = folders.stream()
                .map(folder -> folder.toAbsolutePath().normalize())
                .distinct()
                .toList();
        if (paths.isEmpty()) {
            throw new IllegalArgumentException("name at least one folder");
        }
        for (Path path : paths) {
            if (Files.exists(path) && !Files.isDirectory(path)) {
                throw new IllegalStateException(path + " is not a folder");
            }
        }
    }

    private List<DataFolder> folders(int group) {
        if (group < 0 || group > ReplicaNode.GROUP_MAX) {
            throw new IllegalArgumentException(
                    "a group's number is from 0 to " + ReplicaNode.GROUP_MAX + ", not " + group);
        }
        return paths.stream().map(path -> new DataFolder(path, group)).toList();
    }

    /**
     * Checks all folders before it changes any.
     *
     * @param setsAside whether present files are moved into a subfolder, instead of refused
     */
    public void restore(BackupFile backup, int group, boolean setsAside) throws IOException {
        backup.requireKind(true);
        List<DataFolder> folders = new ArrayList<>();
        for (DataFolder folder : folders(group)) {
            if (setsAside) {
                folder.requireOfReplica();
                folders.add(folder);
            } else if (!folder.hasStaged(backup)) {
                folder.requireEmpty();
                folders.add(folder);
            }
        }
        if (setsAside) {
            whileLocked(folders, () -> {
                forEach(folders, folder -> folder.prepare(backup.path()));
                forEach(folders, DataFolder::replace);
            });
        } else {
            forEach(folders, folder -> folder.stage(backup.path()));
        }
    }

    /**
     * @param group empty for the folders of replicas
     * @param warnings receives the reason for all that is left out
     */
    public Salvage salvage(Path file, OptionalInt group, RestorePoint point, Consumer<String> warnings)
            throws IOException {
        try (StagedFile staged = new StagedFile(file)) {
            return salvage(staged, staged.folder(), group, point, warnings);
        }
    }

    /** As the method above, to any target, with a temporary copy of the state in {@code scratch}. */
    public Salvage salvage(
            BackupWriter.Target target, Path scratch, OptionalInt group, RestorePoint point, Consumer<String> warnings)
            throws IOException {
        return FolderSalvage.into(target, scratch, survivors(), group, point, warnings);
    }

    /** Whether a folder has the log of a replica or of a node. */
    public static boolean hasLog(Path folder) throws IOException {
        return WalFolder.hasStorage(folder);
    }

    /** The folders that have a log. */
    public List<Path> survivors() throws IOException {
        List<Path> found = new ArrayList<>();
        for (Path path : paths) {
            if (hasLog(path)) {
                found.add(path);
            } else {
                new DataFolder(path, 0).requireOfReplica();
            }
        }
        if (found.isEmpty()) {
            throw new IllegalStateException("none of the folders " + paths + " has a replica's log");
        }
        return found;
    }

    /** Whether an interrupted {@link #recover} has chosen its state, and only needs to finish. */
    public boolean isRecovering() {
        return !unfinished().isEmpty() && paths.stream().noneMatch(path -> Files.exists(path.resolve(SALVAGED)));
    }

    private List<DataFolder> unfinished() {
        return folders(0).stream()
                .filter(folder -> Files.exists(folder.pending()))
                .toList();
    }

    /**
     * No old file is moved until every folder has the salvaged state, and refuses to start. So an interrupted recovery
     * either starts over, or finishes with that state.
     *
     * @param notices receives warnings, and what was salvaged
     */
    public BackupInfo recover(Consumer<String> notices) throws IOException {
        if (!isRecovering()) {
            prepareRecovery(notices);
        }
        List<DataFolder> left = unfinished();
        BackupInfo info = BackupFile.infoOf(left.get(0).pending());
        whileLocked(left, () -> forEach(left, DataFolder::replace));
        return info;
    }

    private void prepareRecovery(Consumer<String> notices) throws IOException {
        List<Path> survivors = survivors();
        for (Path path : survivors) {
            if (WalFolder.isShared(path)) {
                throw new IllegalStateException(path
                        + " is the folder of a ReplicaNode: salvage each of its groups with"
                        + " --group, and restore those backups");
            }
        }
        Path salvaged = survivors.get(0).resolve(SALVAGED);
        Path next = salvaged.resolveSibling(SALVAGED + ".part");
        Files.deleteIfExists(next);
        Salvage salvage = salvage(next, OptionalInt.empty(), RestorePoint.LATEST, notices);
        whileLocked(folders(0), () -> {
            DurableFiles.move(next, salvaged);
            forEach(folders(0), folder -> folder.prepare(salvaged));
            for (Path path : paths) {
                if (Files.exists(path.resolve(SALVAGED))) {
                    DurableFiles.move(path.resolve(SALVAGED), path.resolve(KEPT));
                }
            }
        });
        notices.accept(salvage.summary());
    }

    private interface Step {
        void run() throws IOException;
    }

    private interface FolderStep {
        void run(DataFolder folder) throws IOException;
    }

    private static void forEach(List<DataFolder> folders, FolderStep step) throws IOException {
        for (DataFolder folder : folders) {
            step.run(folder);
        }
    }

    /** Runs a step while no replica can use any of the folders. */
    private static void whileLocked(List<DataFolder> folders, Step step) throws IOException {
        try (OpenParts locks = new OpenParts()) {
            forEach(folders, folder -> locks.add(folder.lock()));
            step.run();
        }
    }
}
