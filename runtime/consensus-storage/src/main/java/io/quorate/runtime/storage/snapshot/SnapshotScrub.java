package io.quorate.runtime.storage.snapshot;

import io.quorate.api.SnapshotInfo;
import io.quorate.runtime.platform.Disk;
import io.quorate.runtime.platform.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/** Checks the current snapshots of a running storage, one part in each step, and marks damaged ones. */
public final class SnapshotScrub {

    private static final int STEP_BYTES = 32 << 20;
    private static final int STEP_SNAPSHOTS = 256;
    private static final int CHUNK_BYTES = 64 << 10;

    private final Disk disk;
    private final Supplier<List<FileSnapshotStore>> stores;
    private final Map<Integer, Progress> progress = new HashMap<>();
    private int next;

    /** A checksummed byte range of a file. */
    private record Extent(String name, long start, long size, int crc32c) {}

    /** The progress of reading one {@link Extent}: the offset reached, and the checksum so far. */
    private static final class Pass {
        private final Extent extent;
        private final CRC32C crc = new CRC32C();
        private long offset;

        Pass(Extent extent) {
            this.extent = extent;
        }

        boolean isDone() {
            return offset == extent.size();
        }
    }

    /**
     * The scrub's progress in one group. It carries over to the next checkpoint, which shares most of its files with
     * the previous one.
     */
    private static final class Progress {
        private @Nullable Pass state;
        private @Nullable Pass copy;

        /**
         * The file number of the checkpoint file that was checked last in the current round, which is one pass over all
         * checkpoint files.
         */
        private long checked;

        /**
         * The file number of the newest checkpoint file when the current round of checks began. Files added later wait
         * for the next round; otherwise a round might never end.
         */
        private long end;
    }

    public SnapshotScrub(Disk disk, Supplier<List<FileSnapshotStore>> stores) {
        this.disk = disk;
        this.stores = stores;
    }

    /**
     * Checks one more part of each of a few snapshots, taking the groups in turn, and returns the number of bytes read.
     */
    public long step() {
        List<FileSnapshotStore> all = stores.get();
        progress.keySet().retainAll(all.stream().map(FileSnapshotStore::group).collect(Collectors.toSet()));
        long bytes = 0;
        for (int left = Math.min(STEP_SNAPSHOTS, all.size()); left > 0 && bytes < STEP_BYTES; left--) {
            next = (next + 1) % all.size();
            FileSnapshotStore store = all.get(next);
            bytes += store.toCheck().map(snapshot -> step(store, snapshot)).orElse(0L);
        }
        return bytes;
    }

    private long step(FileSnapshotStore store, PublishedSnapshot snapshot) {
        Progress at = progress.computeIfAbsent(store.group(), group -> new Progress());
        SnapshotInfo info = snapshot.info();
        at.state = resume(
                at.state,
                new Extent(
                        snapshot.name(),
                        SnapshotFormat.stateOffset(info.header().size()),
                        info.size(),
                        info.crc32c()));
        return read(store, snapshot, at.state) + stepInCopies(store, snapshot, at);
    }

    private long stepInCopies(FileSnapshotStore store, PublishedSnapshot snapshot, Progress at) {
        List<CheckpointIndex.Copy> copies = snapshot.copies();
        if (!copies.isEmpty() && leftOf(copies, at).isEmpty()) {
            at.checked = 0;
            at.end = copies.get(copies.size() - 1).number();
        }
        long bytes = 0;
        for (CheckpointIndex.Copy copy : leftOf(copies, at)) {
            at.copy = resume(
                    at.copy, new Extent(store.checkpointFiles().name(copy.number()), 0, copy.size(), copy.crc32c()));
            bytes += read(store, snapshot, at.copy);
            if (at.copy.isDone()) {
                at.checked = copy.number();
            }
            if (!at.copy.isDone() || bytes >= STEP_BYTES) {
                break;
            }
        }
        return bytes;
    }

    private static List<CheckpointIndex.Copy> leftOf(List<CheckpointIndex.Copy> copies, Progress at) {
        return copies.stream()
                .filter(copy -> copy.number() > at.checked && copy.number() <= at.end)
                .toList();
    }

    private static Pass resume(@Nullable Pass pass, Extent extent) {
        return pass != null && pass.extent.equals(extent) && !pass.isDone() ? pass : new Pass(extent);
    }

    private long read(FileSnapshotStore store, PublishedSnapshot snapshot, Pass pass) {
        long before = pass.offset;
        String name = pass.extent.name();
        try (DiskFile file = disk.open(name, false)) {
            boolean lostHeader = name.equals(snapshot.name())
                    && !SnapshotFormat.readHeader(file, store.group()).equals(Optional.of(snapshot.info()));
            if (lostHeader || !readNextPart(file, pass)) {
                store.foundDamaged(snapshot, name);
            }
        } catch (FileSystemException notOpened) {
            // Missing permissions or file descriptors are not damage.
            if (notOpened instanceof NoSuchFileException) {
                store.foundDamaged(snapshot, name);
            }
        } catch (IOException unreadable) {
            store.foundDamaged(snapshot, name);
        }
        return pass.offset - before;
    }

    /**
     * Reads the next part of the file region that {@code pass} checks. Returns false if the region is cut short, or if
     * it has been read completely and its checksum is wrong.
     */
    private static boolean readNextPart(DiskFile file, Pass pass) throws IOException {
        Extent extent = pass.extent;
        long end = Math.min(extent.size(), pass.offset + STEP_BYTES);
        ByteBuffer chunk = ByteBuffer.allocate((int) Math.min(CHUNK_BYTES, extent.size()));
        while (pass.offset < end) {
            int size = (int) Math.min(chunk.capacity(), end - pass.offset);
            if (file.read(extent.start() + pass.offset, chunk.clear().limit(size)) < size) {
                return false;
            }
            pass.crc.update(chunk.flip());
            pass.offset += size;
        }
        return !pass.isDone() || (int) pass.crc.getValue() == extent.crc32c();
    }
}
