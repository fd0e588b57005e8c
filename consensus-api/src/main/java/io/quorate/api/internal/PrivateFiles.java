package io.quorate.api.internal;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Internal: creates files and folders that only their owner may use, whatever the umask is. On a file system without
 * POSIX permissions, they get the rights that their folder passes on.
 *
 * <p>A folder is <em>open</em> if all users may enter it. Rights of its group do not count, since somebody has chosen
 * that group's members.
 *
 * @hidden
 */
public final class PrivateFiles {
    private static final String OF_FILE = "rw-------";
    private static final String OF_FOLDER = "rwx------";

    private PrivateFiles() {}

    /**
     * Creates an empty file that is never readable by others, not even for a moment.
     *
     * @throws java.nio.file.FileAlreadyExistsException if it exists
     */
    public static void createFile(Path file) throws IOException {
        Files.createFile(file, attributes(file, OF_FILE));
    }

    /** Opens a file. If that creates it, it is private; an existing file keeps its permissions. */
    public static FileChannel open(Path file, OpenOption... options) throws IOException {
        return FileChannel.open(file, Set.of(options), attributes(file, OF_FILE));
    }

    /**
     * Creates a folder in an existing one.
     *
     * @throws java.nio.file.FileAlreadyExistsException if it exists
     */
    public static void createFolder(Path folder) throws IOException {
        Files.createDirectory(folder, attributes(folder, OF_FOLDER));
    }

    private static FileAttribute<?>[] attributes(Path path, String permissions) {
        return isPosix(path)
                ? new FileAttribute<?>[] {
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions))
                }
                : new FileAttribute<?>[0];
    }

    private static boolean isPosix(Path path) {
        return path.getFileSystem().supportedFileAttributeViews().contains("posix");
    }

    /**
     * Makes an open folder private if it is still empty, as after {@code mkdir}. Any other folder stays as it is, since
     * other programs may read what it holds.
     */
    public static void closeIfEmpty(Path folder) {
        try {
            if (admitsAll(folder) && entries(folder).isEmpty()) {
                Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString(OF_FOLDER));
            }
        } catch (IOException e) {
            // It is missing, or belongs to another user, as the root of a volume does. What is
            // created in it is private all the same.
        }
    }

    /**
     * Whether a file, or a folder with data, is open; false if it is missing or cannot be read. A process cannot close
     * another user's folder, so there the permissions of the entries count.
     */
    public static boolean isOpen(Path path) {
        try {
            if (!admitsAll(path)) {
                return false;
            }
            if (!Files.isDirectory(path)) {
                return true;
            }
            for (Path entry : entries(path)) {
                if (Files.exists(entry) && isExposed(entry, path)) {
                    return true;
                }
            }
            return false;
        } catch (IOException e) {
            return false;
        }
    }

    private static boolean isExposed(Path entry, Path folder) throws IOException {
        PosixFileAttributes found = Files.readAttributes(entry, PosixFileAttributes.class);
        return found.owner().equals(Files.getOwner(folder))
                || (found.size() > 0 && found.permissions().contains(PosixFilePermission.OTHERS_READ));
    }

    /** Whether all users may enter a folder, or may read a file and enter its folder. This reads only attributes. */
    public static boolean admitsAll(Path path) throws IOException {
        if (!isPosix(path)) {
            return false;
        }
        Set<PosixFilePermission> allowed = Files.getPosixFilePermissions(path);
        return Files.isDirectory(path)
                ? allowed.contains(PosixFilePermission.OTHERS_EXECUTE)
                : allowed.contains(PosixFilePermission.OTHERS_READ)
                        && admitsAll(path.toAbsolutePath().resolveSibling(""));
    }

    private static List<Path> entries(Path folder) throws IOException {
        try (Stream<Path> entries = Files.list(folder)) {
            return entries.filter(entry -> !entry.endsWith("lost+found")).toList();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }
}
