package io.quorate.runtime.storage;

import io.quorate.api.SnapshotInfo;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/** Reads the current snapshots of a storage in use, a part in each step, and marks damaged ones. */
final class SnapshotScrub {

    private static final int STEP_BYTES = 32 << 20;
    private static final int PIECE_BYTES = 64 << 10;

    private final Disk disk;
    private final Supplier<List<FileSnapshotStore>> stores;
    private final Map<Integer, Progress> progress = new HashMap<>();

    /** Checksummed bytes of a file. */
    private record Extent(String name, long start, long size, int crc32c) {}

    /** The part of an extent that was read so far. */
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

    /** Where the scrub is in one group. It outlasts a checkpoint, as most of its files do. */
    private static final class Progress {
        private @Nullable Pass state;
        private @Nullable Pass copy;

        /** The copies above this number are left of the present round. */
        private long checked;

        /** The newest copy when the round began. New ones could prolong it for ever. */
        private long end;
    }

    SnapshotScrub(Disk disk, Supplier<List<FileSnapshotStore>> stores) {
        this.disk = disk;
        this.stores = stores;
    }

    /** Returns the number of bytes that it has read. */
    long step() {
        long bytes = 0;
        for (FileSnapshotStore store : stores.get()) {
            bytes += store.toCheck().map(snapshot -> step(store, snapshot)).orElse(0L);
        }
        return bytes;
    }

    private long step(FileSnapshotStore store, PublishedSnapshot snapshot) {
        Progress at = progress.computeIfAbsent(store.group(), group -> new Progress());
        SnapshotInfo info = snapshot.info();
        at.state =
                resume(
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
            at.copy =
                    resume(
                            at.copy,
                            new Extent(
                                    store.checkpointFiles().name(copy.number()),
                                    0,
                                    copy.size(),
                                    copy.crc32c()));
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

    private static List<CheckpointIndex.Copy> leftOf(
            List<CheckpointIndex.Copy> copies, Progress at) {
        return copies.stream()
                .filter(copy -> copy.number() > at.checked && copy.number() <= at.end)
                .toList();
    }

    private static Pass resume(@Nullable Pass pass, Extent extent) {
        return pass != null && pass.extent.equals(extent) && !pass.isDone()
                ? pass
                : new Pass(extent);
    }

    private long read(FileSnapshotStore store, PublishedSnapshot snapshot, Pass pass) {
        long before = pass.offset;
        String name = pass.extent.name();
        try (DiskFile file = disk.open(name, false)) {
            boolean lostHeader =
                    name.equals(snapshot.name())
                            && !SnapshotFormat.readHeader(file, store.group())
                                    .equals(Optional.of(snapshot.info()));
            if (lostHeader || !readsOn(file, pass)) {
                store.foundDamaged(snapshot);
            }
        } catch (FileSystemException notOpened) {
            // A lack of rights or of file descriptors is no damage.
            if (notOpened instanceof NoSuchFileException) {
                store.foundDamaged(snapshot);
            }
        } catch (IOException unreadable) {
            store.foundDamaged(snapshot);
        }
        return pass.offset - before;
    }

    /** Reads the next part, and returns false if the extent turns out to be damaged. */
    private static boolean readsOn(DiskFile file, Pass pass) throws IOException {
        Extent extent = pass.extent;
        long end = Math.min(extent.size(), pass.offset + STEP_BYTES);
        ByteBuffer piece = ByteBuffer.allocate((int) Math.min(PIECE_BYTES, extent.size()));
        while (pass.offset < end) {
            int size = (int) Math.min(piece.capacity(), end - pass.offset);
            if (file.read(extent.start() + pass.offset, piece.clear().limit(size)) < size) {
                return false;
            }
            pass.crc.update(piece.flip());
            pass.offset += size;
        }
        return !pass.isDone() || (int) pass.crc.getValue() == extent.crc32c();
    }
}
