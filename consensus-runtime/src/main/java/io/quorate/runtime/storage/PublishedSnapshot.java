package io.quorate.runtime.storage;

import io.quorate.api.Bytes;
import io.quorate.api.SnapshotInfo;
import io.quorate.runtime.Invariant;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The file of the current snapshot, or of an older one that is still being read. It is open only
 * while it has readers, since a node may have thousands of snapshots.
 */
final class PublishedSnapshot {

    private final Disk disk;
    private final String name;

    private final SnapshotInfo info;
    private final Optional<CheckpointIndex> index;
    private final CheckpointFiles files;

    /** The number of readers. Guarded by this. */
    private int readers;

    /** The open file; null without readers. Changed under the lock. */
    private volatile @Nullable DiskFile file;

    /**
     * False once the snapshot is replaced, so that the last release deletes its files. Guarded by
     * this.
     */
    private boolean kept = true;

    /**
     * Creates the snapshot. The checkpoint files that {@code index} lists are kept until the
     * snapshot is removed.
     */
    PublishedSnapshot(
            Disk disk,
            CheckpointFiles files,
            String name,
            SnapshotInfo info,
            Optional<CheckpointIndex> index) {
        this.disk = disk;
        this.name = name;

        this.info = info;
        this.index = index;
        this.files = files;
        copies().forEach(copy -> files.retain(copy.number()));
    }

    /** The list of the snapshot's files, if it is a checkpoint. */
    Optional<CheckpointIndex> index() {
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

    SnapshotInfo info() {
        return info;
    }

    synchronized void acquire() throws IOException {
        if (readers == 0) {
            if (!kept) {
                throw new IOException("the snapshot at " + info.position() + " is no longer there");
            }
            file = disk.open(name, false);
        }
        readers++;
    }

    synchronized void release() throws IOException {
        Invariant.check(
                readers > 0, "the snapshot at position %d is released too often", info.position());
        readers--;
        if (readers == 0) {
            Objects.requireNonNull(file).close();
            file = null;
            removeIfUnused();
        }
    }

    /**
     * Called when a newer snapshot is current. The files are deleted after the last reader has
     * finished.
     */
    synchronized void replaced() throws IOException {
        kept = false;
        removeIfUnused();
    }

    private void removeIfUnused() throws IOException {
        if (!kept && readers == 0) {
            disk.remove(name);
            copies().forEach(copy -> files.release(copy.number()));
        }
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
        DiskFile open = file;
        if (open == null) {
            throw new IOException("the snapshot at " + info.position() + " is closed");
        }
        if (open.read(at, ByteBuffer.wrap(chunk)) < length) {
            throw new IOException("it has lost its end");
        }
        return Bytes.wrap(chunk);
    }
}
