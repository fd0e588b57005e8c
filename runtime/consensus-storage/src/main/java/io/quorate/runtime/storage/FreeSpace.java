package io.quorate.runtime.storage;

import io.quorate.api.internal.Shortage;
import io.quorate.runtime.platform.DiskFullException;
import java.io.File;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/**
 * Internal: measures free disk space, and recognizes errors caused by a full disk.
 *
 * @hidden
 */
public final class FreeSpace {

    /** The disk space that is reserved for the log and the state. Snapshots must not use it. */
    private static final long RESERVE_BYTES = 256L << 20;

    /** On a small disk, the reserve is the disk's size divided by this number. */
    private static final int RESERVE_DIVISOR = 8;

    /**
     * The compactions of a large state need this share of its size, up to a limit. Half of the reserve counts towards
     * that.
     */
    public static final int COMPACTION_DIVISOR = 10;

    public static final long COMPACTION_BYTES_MAX = 1L << 30;

    /** With less free space than this, a failed write is attributed to a full disk. */
    private static final long FULL_BELOW_BYTES = 1L << 20;

    private FreeSpace() {}

    /**
     * The free space in bytes; {@link Long#MAX_VALUE} if the file system does not report it. The JDK returns 0 in that
     * case, so 0 is trusted only if it is returned twice and the disk reports a total size.
     */
    static long bytes(Path path) {
        File file = path.toFile();
        long bytes = file.getUsableSpace();
        if (bytes == 0) {
            bytes = file.getUsableSpace();
        }
        return bytes == 0 && file.getTotalSpace() == 0 ? Long.MAX_VALUE : bytes;
    }

    /** The free space that snapshots and backups may use, in bytes. */
    public static long spareBytes(Path directory) {
        return spareBytes(directory.toFile().getTotalSpace(), bytes(directory));
    }

    static long spareBytes(long sizeBytes, long freeBytes) {
        long compaction = Math.min(COMPACTION_BYTES_MAX, Math.max(0, sizeBytes - freeBytes) / COMPACTION_DIVISOR);
        long kept = Math.min(RESERVE_BYTES, sizeBytes / RESERVE_DIVISOR) + Math.max(0, compaction - RESERVE_BYTES / 2);
        return Math.max(0, freeBytes - kept);
    }

    /**
     * Converts {@code failure} to a {@link DiskFullException} if the disk is full, and otherwise returns it unchanged.
     * The JDK reports a full disk only in the message, which the system may translate, so this also checks the free
     * space.
     */
    static IOException classify(Path path, IOException failure) {
        return isFull(path, failure)
                ? new DiskFullException(path + " cannot be written: the disk is full", failure)
                : failure;
    }

    private static boolean isFull(Path path, IOException failure) {
        if (Shortage.of(failure).isPresent()) {
            return Shortage.isDiskFull(failure);
        }
        return !(failure instanceof NoSuchFileException) && path.toFile().exists() && bytes(path) < FULL_BELOW_BYTES;
    }
}
