package io.quorate.runtime.storage.snapshot;

import io.quorate.api.Bytes;
import io.quorate.api.SnapshotInfo;
import io.quorate.runtime.Invariant;
import io.quorate.runtime.platform.Disk;
import io.quorate.runtime.platform.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The file of the current snapshot, or of an older one that is still being read. It is open only while it has readers,
 * since a node may have thousands of snapshots.
 */
public final class PublishedSnapshot {

    private final Disk disk;
    private final String name;

    private final SnapshotInfo info;
    private final Optional<CheckpointIndex> index;
    private final CheckpointFiles files;

    /** The state of an export that has no file. */
    private final Optional<UnwrittenExport.Source> unwritten;

    /** Never held over I/O, unlike this object's monitor, since the loop adds readers. */
    private final Object readersLock = new Object();

    /** Guarded by {@link #readersLock}. */
    private int readers;

    /** Null without readers, and until one of them opens it. Guarded by this. */
    private @Nullable DiskFile file;

    /**
     * False once the snapshot is replaced, so that the last release deletes its files. Guarded by {@link #readersLock}.
     */
    private boolean kept = true;

    /** Creates the snapshot. The checkpoint files that {@code index} lists are kept until the snapshot is removed. */
    PublishedSnapshot(
            Disk disk, CheckpointFiles files, String name, SnapshotInfo info, Optional<CheckpointIndex> index) {
        this(disk, files, name, info, index, Optional.empty());
    }

    PublishedSnapshot(
            Disk disk,
            CheckpointFiles files,
            String name,
            SnapshotInfo info,
            Optional<CheckpointIndex> index,
            Optional<UnwrittenExport.Source> unwritten) {
        this.disk = disk;
        this.name = name;

        this.info = info;
        this.index = index;
        this.files = files;
        this.unwritten = unwritten;
        copies().forEach(copy -> files.retain(copy.number()));
    }

    /** The list of the snapshot's files, if it is a checkpoint. */
    public Optional<CheckpointIndex> index() {
        return index;
    }

    /** The files of a checkpoint; empty for a streamed snapshot. */
    List<CheckpointIndex.Copy> copies() {
        return index.map(CheckpointIndex::copies).orElse(List.of());
    }

    /** The total size of the checkpoint's files. */
    long copiedBytes() {
        return copies().stream().mapToLong(CheckpointIndex.Copy::size).sum();
    }

    String name() {
        return name;
    }

    /** Whether the file with this name is a part of this snapshot. */
    boolean has(String file) {
        return name.equals(file)
                || copies().stream().anyMatch(copy -> files.name(copy.number()).equals(file));
    }

    public SnapshotInfo info() {
        return info;
    }

    /** Adds a reader, who must {@link #release} the snapshot. Does not block. */
    void retain() throws IOException {
        synchronized (readersLock) {
            if (readers == 0 && !kept) {
                throw new IOException("the snapshot at " + info.position() + " is no longer there");
            }
            readers++;
        }
    }

    /** Opens the file for a reader, unless it is open. */
    synchronized DiskFile open() throws IOException {
        if (file == null) {
            file = unwritten.isPresent()
                    ? new UnwrittenExport(
                            unwritten.get(),
                            SnapshotFormat.stateOffset(info.header().size()),
                            info.size())
                    : disk.open(name, false);
        }
        return file;
    }

    public synchronized void release() throws IOException {
        boolean isUnused;
        synchronized (readersLock) {
            Invariant.check(readers > 0, "the snapshot at position %d is released too often", info.position());
            if (--readers > 0) {
                return;
            }
            isUnused = !kept;
        }
        DiskFile open = file;
        file = null;
        if (open != null) {
            open.close();
        }
        if (isUnused) {
            remove();
        }
    }

    /** Called when a newer snapshot is current. The files are deleted after the last reader has finished. */
    synchronized void replaced() throws IOException {
        synchronized (readersLock) {
            kept = false;
            if (readers > 0) {
                return;
            }
        }
        remove();
    }

    private void remove() throws IOException {
        disk.remove(name);
        copies().forEach(copy -> files.release(copy.number()));
    }

    /** Reads a chunk of the state; empty at the end. */
    Bytes read(long offset, int bytesMax) throws IOException {
        if (offset < 0 || offset > info.size() || bytesMax < 0) {
            throw new IllegalArgumentException(
                    bytesMax + " bytes from " + offset + " on of a snapshot of " + info.size());
        }
        int length = (int) Math.min(bytesMax, info.size() - offset);
        byte[] chunk = new byte[length];
        long at = SnapshotFormat.stateOffset(info.header().size()) + offset;
        if (open().read(at, ByteBuffer.wrap(chunk)) < length) {
            throw new IOException("it has lost its end");
        }
        return Bytes.wrap(chunk);
    }
}
