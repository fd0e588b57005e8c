package io.quorate.runtime.storage.wal;

import io.quorate.runtime.platform.Disk;
import io.quorate.support.DirectoryLock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Notices that the folder of an open storage is gone. Writes to the open files would still succeed, and be lost at the
 * next start. The folder is gone once none of the files that stay open is under its name any more; the loss of a single
 * file is damage, which the scrub finds. Thread-safe.
 */
public final class FolderWatch {

    /** Keeps the cost of looking out of most commits. */
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    private final String folder;

    /** The identity of each file, which a new file of the same name does not have. */
    private final Map<Path, Object> keys = new HashMap<>();

    private volatile long presentNanos = System.nanoTime() - PAUSE_NANOS;

    public FolderWatch(Disk disk) {
        this.folder = disk.description();
        for (String name : List.of(DirectoryLock.NAME, SyncedMark.NAME)) {
            disk.location().ifPresent(path -> watch(path.resolve(name)));
        }
    }

    private void watch(Path file) {
        try {
            keys.put(file, keyOf(file));
        } catch (IOException e) {
            // A storage need not have both files.
        }
    }

    /** As {@link #loss}, but empty if the folder was there a moment ago. */
    Optional<String> lossIfDue() {
        return System.nanoTime() - presentNanos < PAUSE_NANOS ? Optional.empty() : loss();
    }

    /** Why the storage must fail; empty while its folder is there. */
    public Optional<String> loss() {
        if (keys.isEmpty() || keys.keySet().stream().anyMatch(this::mayBePresent)) {
            presentNanos = System.nanoTime();
            return Optional.empty();
        }
        return Optional.of("the folder "
                + folder
                + " was deleted, emptied or moved while it was in use; put it back and"
                + " restart, or else replace this node, or restore a backup if it has no peers");
    }

    private boolean mayBePresent(Path file) {
        try {
            return keyOf(file).equals(keys.get(file));
        } catch (IOException e) {
            return !(e instanceof NoSuchFileException);
        }
    }

    private static Object keyOf(Path file) throws IOException {
        return Objects.requireNonNullElse(
                Files.readAttributes(file, BasicFileAttributes.class).fileKey(), file);
    }
}
