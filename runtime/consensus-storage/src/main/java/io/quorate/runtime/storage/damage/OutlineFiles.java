package io.quorate.runtime.storage.damage;

import io.quorate.runtime.platform.Disk;
import io.quorate.runtime.platform.DiskFile;
import io.quorate.runtime.platform.DiskFullException;
import io.quorate.runtime.storage.file.UnreadableException;
import io.quorate.runtime.storage.wal.Manifest;
import io.quorate.runtime.storage.wal.WalFormat;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.FileSystemException;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The outline files, one for each segment. An outline is a record without its commands; a repair uses it to learn what
 * a damaged record contained. Thread-safe.
 *
 * <p>Invariant: a batch's entry is written only after the batch is durable. Any entry may be absent, so no write to the
 * log waits for a sync of these files.
 */
public final class OutlineFiles {

    private static final Logger LOG = LoggerFactory.getLogger(OutlineFiles.class);
    private static final String PREFIX = "outline-";

    /**
     * The size of one read. The file is read in chunks, so that an unreadable sector loses only the entries in its
     * chunk.
     */
    private static final int CHUNK_BYTES = 64 << 10;

    private final Disk disk;
    private final TreeSet<Long> unsynced = new TreeSet<>();

    /** Keeps a file from being removed while a reader opens it. Appends never take this lock. */
    private final Object removalLock = new Object();

    private @Nullable DiskFile file;
    private long openSegment;
    private long size;

    OutlineFiles(Disk disk) {
        this.disk = disk;
    }

    public static boolean isName(String name) {
        return name.startsWith(PREFIX);
    }

    /** Whether {@code name} is the outline file of a segment that the manifest does not list. */
    static boolean isUnlisted(String name, Manifest manifest) {
        return isName(name)
                && (name.compareTo(name(manifest.firstSegment())) < 0
                        || name.compareTo(name(manifest.lastSegment())) > 0);
    }

    private static String name(long segment) {
        return PREFIX + WalFormat.hex(segment);
    }

    /** The intact entries of a segment, by the offset of their batch. */
    NavigableMap<Long, OutlineFormat.Batch> read(UUID incarnation, long segment) throws IOException {
        try (DiskFile read = openIfExists(segment)) {
            if (read == null) {
                return new TreeMap<>();
            }
            byte[] bytes = new byte[Math.toIntExact(read.size())];
            for (int at = 0; at < bytes.length; at += CHUNK_BYTES) {
                int length = Math.min(CHUNK_BYTES, bytes.length - at);
                UnreadableException.readUnlessDamaged(read, at, ByteBuffer.wrap(bytes, at, length));
            }
            return OutlineFormat.read(bytes, incarnation, segment);
        }
    }

    private @Nullable DiskFile openIfExists(long segment) throws IOException {
        synchronized (removalLock) {
            return disk.exists(name(segment)) ? disk.open(name(segment), false) : null;
        }
    }

    /**
     * Appends an entry to the outline file of {@code segment}. If the disk is full or the file cannot be opened, skips
     * the entry; {@link LogScrub} adds it later.
     */
    synchronized void append(long segment, ByteBuffer entry) throws IOException {
        try {
            DiskFile open = file;
            if (open == null || openSegment != segment) {
                closeFile();
                open = disk.open(name(segment), true);
                file = open;
                openSegment = segment;
                size = open.size();
            }
            int length = entry.remaining();
            open.write(size, entry);
            size += length;
            unsynced.add(segment);
        } catch (DiskFullException | FileSystemException e) {
            LOG.debug("an outline of segment {} is left to the scrub", segment, e);
        }
    }

    /**
     * Syncs the files that were appended to since the last sync, without blocking appends. If a file cannot be opened,
     * the next call retries.
     */
    public void sync() throws IOException {
        List<Long> segments = takeUnsynced();
        try {
            sync(segments);
        } catch (FileSystemException notOpened) {
            // This exception means that a file could not be opened, so a retry is safe. A failed
            // sync would have thrown a plain IOException.
            LOG.debug("the outlines of segments {} are synced later", segments, notOpened);
            synchronized (this) {
                unsynced.addAll(segments);
            }
        }
    }

    private void sync(List<Long> segments) throws IOException {
        for (long segment : segments) {
            try (DiskFile written = openIfExists(segment)) {
                if (written != null) {
                    written.sync();
                }
            } catch (DiskFullException e) {
                removeUnsyncable(segment);
            }
        }
        if (!segments.isEmpty()) {
            disk.sync();
        }
    }

    /**
     * Removes a file whose sync failed on a full disk. A later sync would not write the lost bytes, so {@link LogScrub}
     * must recreate the file. Holds the lock that appends take, since they may still be writing to this file.
     */
    private synchronized void removeUnsyncable(long segment) throws IOException {
        try {
            remove(segment);
        } catch (FileSystemException e) {
            throw new IOException(name(segment) + " can be neither synced nor removed", e);
        }
    }

    private synchronized List<Long> takeUnsynced() {
        List<Long> segments = List.copyOf(unsynced);
        unsynced.clear();
        return segments;
    }

    /** Removes a segment's file. The deletion itself does not hold the lock that appends take. */
    void remove(long segment) throws IOException {
        synchronized (this) {
            if (openSegment == segment) {
                closeFile();
            }
        }
        synchronized (removalLock) {
            disk.remove(name(segment));
        }
    }

    /** Closes the current file. The next append reopens it, or recreates it if it was lost. */
    public synchronized void closeFile() throws IOException {
        DiskFile open = file;
        file = null;
        if (open != null) {
            open.close();
        }
    }
}
