package io.quorate.cli.local;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import io.quorate.api.internal.DurableFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** Deletes and locks folders. */
public final class Folders {
    private Folders() {}

    /**
     * Deletes a folder with its contents, if it exists. Symbolic links are not followed.
     *
     * @throws UncheckedIOException if it cannot be deleted
     */
    public static void remove(Path folder) {
        try {
            if (Files.exists(folder, LinkOption.NOFOLLOW_LINKS)) {
                // Without this option, Guava refuses to delete on macOS and Windows.
                MoreFiles.deleteRecursively(folder, RecursiveDeleteOption.ALLOW_INSECURE);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot remove " + folder, e);
        }
    }

    /** Creates a folder durably, after deleting an existing one with its contents. */
    public static void recreate(Path folder) throws IOException {
        if (Files.isDirectory(folder)) {
            remove(folder);
        }
        DurableFiles.createDirectories(folder);
    }

    /** Work that needs exclusive use of a folder. */
    public interface Task<T, E extends Exception> {
        T run() throws IOException, E;
    }

    /**
     * Creates a folder if it is missing, and runs a task while holding the file {@code lock} in it.
     *
     * @throws IllegalStateException with {@code busyMessage}, if the lock is taken
     */
    public static <T, E extends Exception> T locked(Path folder, String busyMessage, Task<T, E> task)
            throws IOException, E {
        DurableFiles.createDirectories(folder);
        Path lock = folder.resolve("lock");
        try (FileChannel channel = FileChannel.open(lock, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            if (!tryLock(channel)) {
                throw new IllegalStateException(busyMessage);
            }
            return task.run();
        }
    }

    private static boolean tryLock(FileChannel channel) throws IOException {
        try {
            return channel.tryLock() != null;
        } catch (OverlappingFileLockException e) {
            // This process holds the lock.
            return false;
        }
    }
}
