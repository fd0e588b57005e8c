package io.quorate.server.repair;

import io.quorate.server.config.NodeConfig;
import io.quorate.support.DirectoryLock;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.AccessMode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds the files of a node that this process is not permitted to use. */
public final class FilePermissions {

    /** This folder is at the root of some file systems, and only root may access it. */
    private static final String LOST_AND_FOUND = "lost+found";

    private static final FilePermissions OF_THIS_PROCESS = new FilePermissions(FilePermissions::isDeniedToThisProcess);

    private final BiPredicate<Path, AccessMode> isDenied;

    FilePermissions(BiPredicate<Path, AccessMode> isDenied) {
        this.isDenied = isDenied;
    }

    /** Whether this process lacks a permission for a node's folder, its log or its store. */
    public static boolean areLacking(Path dataDirectory) {
        return OF_THIS_PROCESS.denyAnyOf(dataDirectory);
    }

    boolean denyAnyOf(Path dataDirectory) {
        Path log = dataDirectory.resolve(NodeConfig.CONSENSUS_FOLDER);
        Path store = dataDirectory.resolve(NodeConfig.STORE_FOLDER);
        return isDenied.test(nearestExisting(dataDirectory), AccessMode.WRITE)
                || firstDenied(log, file -> true).isPresent()
                || firstDenied(store, FilePermissions::isLock).isPresent();
    }

    /** The first file or folder of a store for which this process lacks a permission. */
    static Optional<Path> firstDeniedInStore(Path store) {
        return OF_THIS_PROCESS.firstDenied(store, FilePermissions::isLock);
    }

    private static boolean isLock(Path file) {
        return file.endsWith(DirectoryLock.NAME);
    }

    private static Path nearestExisting(Path path) {
        Path parent = path.toAbsolutePath().getParent();
        return parent != null && Files.notExists(path) ? nearestExisting(parent) : path;
    }

    /** @param isWritten whether a file must be writable; folders always must */
    private Optional<Path> firstDenied(Path path, Predicate<Path> isWritten) {
        boolean isFolder = Files.isDirectory(path);
        if (isDenied.test(path, AccessMode.READ)
                || ((isFolder || isWritten.test(path)) && isDenied.test(path, AccessMode.WRITE))) {
            return Optional.of(path);
        }
        return isFolder
                ? entries(path).stream()
                        .flatMap(entry -> firstDenied(entry, isWritten).stream())
                        .findFirst()
                : Optional.empty();
    }

    private static boolean isDeniedToThisProcess(Path path, AccessMode mode) {
        try {
            path.getFileSystem().provider().checkAccess(path, mode);
            return false;
        } catch (IOException e) {
            return e instanceof AccessDeniedException;
        }
    }

    /** The entries of a folder, without {@code lost+found}; none if it cannot be listed. */
    static List<Path> entries(Path folder) {
        try (Stream<Path> entries = Files.list(folder)) {
            return entries.filter(entry -> !entry.endsWith(LOST_AND_FOUND)).toList();
        } catch (IOException | UncheckedIOException absent) {
            return List.of();
        }
    }
}
