package io.quorate.support;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashSet;
import java.util.Set;

/**
 * An exclusive lock on a directory, in this process and among all processes of the machine. The operating system
 * releases it when the process ends.
 */
public final class DirectoryLock implements Closeable {

    /** The name of the lock file in the directory. */
    public static final String NAME = "LOCK";

    /**
     * The directories in use by this process. Checked before the file is opened: closing any channel to the file would
     * release the lock of the whole process.
     */
    private static final Set<Path> IN_USE = new HashSet<>();

    private final Path directory;
    private final FileChannel channel;
    private boolean closed;

    private DirectoryLock(Path directory, FileChannel channel) {
        this.directory = directory;
        this.channel = channel;
    }

    /**
     * Takes the lock, or fails at once.
     *
     * @param path an existing directory
     * @throws IOException if it is in use
     */
    public static DirectoryLock acquire(Path path) throws IOException {
        Path directory = path.toRealPath();
        synchronized (IN_USE) {
            if (!IN_USE.add(directory)) {
                throw new IOException(directory + " is in use by this process already");
            }
        }
        try {
            return new DirectoryLock(directory, lock(directory));
        } catch (IOException | RuntimeException e) {
            forget(directory);
            throw e;
        }
    }

    private static FileChannel lock(Path directory) throws IOException {
        FileChannel channel =
                FileChannel.open(directory.resolve(NAME), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        try {
            FileLock lock = channel.tryLock();
            if (lock == null) {
                throw new IOException(directory + " is in use by another process");
            }
            return channel;
        } catch (IOException | RuntimeException e) {
            channel.close();
            throw e;
        }
    }

    /** Whether the directory, given by its real path, is locked. Changes no file. */
    public static boolean isTaken(Path directory) throws IOException {
        synchronized (IN_USE) {
            if (IN_USE.contains(directory)) {
                return true;
            }
        }
        Path file = directory.resolve(NAME);
        if (!Files.exists(file)) {
            return false;
        }
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ);
                FileLock lock = channel.tryLock(0, Long.MAX_VALUE, true)) {
            return lock == null;
        } catch (OverlappingFileLockException e) {
            return true;
        }
    }

    /** Whether the directory is locked, not counting a lock that this process took with {@link #acquire}. */
    public static boolean isTakenByAnotherProcess(Path path) throws IOException {
        Path directory = path.toRealPath();
        synchronized (IN_USE) {
            return !IN_USE.contains(directory) && isTaken(directory);
        }
    }

    private static void forget(Path directory) {
        synchronized (IN_USE) {
            IN_USE.remove(directory);
        }
    }

    @Override
    public synchronized void close() throws IOException {
        if (closed) {
            return;
        }
        closed = true;
        try {
            channel.close();
        } finally {
            forget(directory);
        }
    }
}
