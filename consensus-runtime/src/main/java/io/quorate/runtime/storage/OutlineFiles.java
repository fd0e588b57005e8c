package io.quorate.runtime.storage;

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
 * The files with the outlines of the segments. Thread-safe.
 *
 * <p>Invariant: an entry is written only after its batch is durable. Any entry may be absent, so no
 * write of the log waits for a sync of these files.
 */
final class OutlineFiles {

    private static final Logger LOG = LoggerFactory.getLogger(OutlineFiles.class);
    private static final String PREFIX = "outline-";

    /** An unreadable sector costs the entries in this many bytes. */
    private static final int PIECE_BYTES = 64 << 10;

    private final Disk disk;
    private final TreeSet<Long> unsynced = new TreeSet<>();
    private @Nullable DiskFile file;
    private long openSegment;
    private long size;

    OutlineFiles(Disk disk) {
        this.disk = disk;
    }

    static boolean isName(String name) {
        return name.startsWith(PREFIX);
    }

    /** Whether a file has the outlines of a segment that is no part of the log. */
    static boolean isUnlisted(String name, Manifest manifest) {
        return isName(name)
                && (name.compareTo(name(manifest.firstSegment())) < 0
                        || name.compareTo(name(manifest.lastSegment())) > 0);
    }

    private static String name(long segment) {
        return PREFIX + WalFormat.hex(segment);
    }

    /** The intact entries of a segment, by the offset of their batch. */
    NavigableMap<Long, OutlineFormat.Batch> read(UUID incarnation, long segment)
            throws IOException {
        try (DiskFile read = openIfThere(segment)) {
            if (read == null) {
                return new TreeMap<>();
            }
            byte[] bytes = new byte[Math.toIntExact(read.size())];
            for (int at = 0; at < bytes.length; at += PIECE_BYTES) {
                int length = Math.min(PIECE_BYTES, bytes.length - at);
                RereadingDisk.readUnlessDamaged(read, at, ByteBuffer.wrap(bytes, at, length));
            }
            return OutlineFormat.read(bytes, incarnation, segment);
        }
    }

    private synchronized @Nullable DiskFile openIfThere(long segment) throws IOException {
        return disk.list().contains(name(segment)) ? disk.open(name(segment), false) : null;
    }

    /**
     * Adds an entry, unless the disk is full or the file cannot be opened; the scrub adds it later
     * then.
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

    /** Makes the entries durable, unless no file can be opened now. Appends go on meanwhile. */
    void sync() throws IOException {
        List<Long> segments = takeUnsynced();
        try {
            sync(segments);
        } catch (FileSystemException notOpened) {
            // No sync has failed: that throws a plain IOException.
            LOG.debug("the outlines of segments {} are synced later", segments, notOpened);
            synchronized (this) {
                unsynced.addAll(segments);
            }
        }
    }

    private void sync(List<Long> segments) throws IOException {
        for (long segment : segments) {
            try (DiskFile written = openIfThere(segment)) {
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

    /** No later sync would write the same bytes, so the scrub begins another file. */
    private void removeUnsyncable(long segment) throws IOException {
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

    synchronized void remove(long segment) throws IOException {
        closeFile();
        disk.remove(name(segment));
    }

    /** The next append opens its file again, or creates it if it was lost. */
    synchronized void closeFile() throws IOException {
        DiskFile open = file;
        file = null;
        if (open != null) {
            open.close();
        }
    }
}
