package io.quorate.api.internal;

import java.io.File;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.Objects;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/**
 * File operations that survive a power failure. Each is durable when it returns. If one throws, its effect may or may
 * not be on disk, and the caller must not retry the sync.
 */
public final class DurableFiles {
    private static final long RETRY_NANOS = 10_000_000;

    private DurableFiles() {}

    /**
     * Creates a directory and its parents, unless it exists. It may be a link to a directory. Only their owner may use
     * the directories that this creates.
     *
     * @throws IOException if it cannot be created, or another kind of file has its name
     */
    public static void createDirectories(Path directory) throws IOException {
        Path absolute = directory.toAbsolutePath();
        Path parent = absolute.getParent();
        if (parent == null || Files.isDirectory(absolute)) {
            return;
        }
        createDirectories(parent);
        try {
            PrivateFiles.createFolder(absolute);
        } catch (FileAlreadyExistsException e) {
            // Another process may have created it in the meantime.
            if (!Files.isDirectory(absolute)) {
                throw new FileAlreadyExistsException(absolute.toString(), null, "is not a directory");
            }
        }
        syncDirectory(parent);
    }

    /** Deletes a directory and all below it, if it exists. Only the end result is durable. */
    public static void deleteTree(Path directory) throws IOException {
        if (Files.isDirectory(directory, LinkOption.NOFOLLOW_LINKS)) {
            try (Stream<Path> entries = Files.walk(directory)) {
                for (Path entry : entries.sorted(Comparator.reverseOrder()).toList()) {
                    Files.deleteIfExists(entry);
                }
            } catch (UncheckedIOException e) {
                throw e.getCause();
            }
            syncDirectory(parentOf(directory));
        }
    }

    /** Creates or replaces a small text file, in UTF-8. A crash leaves the old or the new text. */
    public static void write(Path file, String text) throws IOException {
        Path temporary = file.resolveSibling(file.getFileName() + ".tmp");
        try (FileOutputStream out = new FileOutputStream(temporary.toFile())) {
            out.write(text.getBytes(StandardCharsets.UTF_8));
            out.getFD().sync();
        } catch (IOException e) {
            Files.deleteIfExists(temporary);
            throw e;
        }
        move(temporary, file);
    }

    /** Renames a file or directory atomically, replacing a file at the target. The caller has synced the content. */
    public static void move(Path from, Path to) throws IOException {
        Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
        syncDirectory(parentOf(to));
        if (!parentOf(from).equals(parentOf(to))) {
            syncDirectory(parentOf(from));
        }
    }

    /** Deletes a file or an empty directory, if it exists. */
    public static void delete(Path file) throws IOException {
        if (Files.deleteIfExists(file)) {
            syncDirectory(parentOf(file));
        }
    }

    /**
     * Makes the creations, renames and deletions in a directory durable. While the process has no free file descriptor,
     * this waits: the caller has already changed the directory, and cannot undo that.
     */
    public static void syncDirectory(Path directory) throws IOException {
        // Windows cannot open directories, and does not need to sync them.
        if (File.separatorChar != '/') {
            return;
        }
        // A pending interrupt would close the channel, which looks like a failed sync.
        boolean interrupted = Thread.interrupted();
        try (FileChannel channel = openDirectory(directory)) {
            channel.force(true);
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private static FileChannel openDirectory(Path directory) throws IOException {
        while (true) {
            try {
                return FileChannel.open(directory, StandardOpenOption.READ);
            } catch (IOException e) {
                if (!Shortage.FILES.caused(e) || Thread.currentThread().isInterrupted()) {
                    throw e;
                }
                LockSupport.parkNanos(RETRY_NANOS);
            }
        }
    }

    private static Path parentOf(Path file) {
        return Objects.requireNonNull(file.toAbsolutePath().getParent(), "the root has no parent");
    }
}
