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

/** Reads the current snapshots of a storage in use, a part in each step, and marks damaged ones. */
final class SnapshotScrub {

    private static final int STEP_BYTES = 32 << 20;
    private static final int PIECE_BYTES = 64 << 10;

    private final Disk disk;
    private final Supplier<List<FileSnapshotStore>> stores;
    private final Map<Integer, Pass> passes = new HashMap<>();

    /** The part of a snapshot that was read so far. */
    private static final class Pass {
        private final PublishedSnapshot snapshot;
        private final CRC32C crc = new CRC32C();
        private long offset;

        Pass(PublishedSnapshot snapshot) {
            this.snapshot = snapshot;
        }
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
        Pass pass = passes.get(store.group());
        if (pass == null || pass.snapshot != snapshot || pass.offset == snapshot.info().size()) {
            pass = new Pass(snapshot);
            passes.put(store.group(), pass);
        }
        long before = pass.offset;
        try (DiskFile file = disk.open(snapshot.name(), false)) {
            if (!SnapshotFormat.readHeader(file, store.group()).equals(Optional.of(snapshot.info()))
                    || !readsOn(file, pass)) {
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

    /** Reads the next part, and returns false if the state turns out to be damaged. */
    private static boolean readsOn(DiskFile file, Pass pass) throws IOException {
        SnapshotInfo info = pass.snapshot.info();
        long start = SnapshotFormat.stateOffset(info.header().size());
        long end = Math.min(info.size(), pass.offset + STEP_BYTES);
        ByteBuffer piece = ByteBuffer.allocate((int) Math.min(PIECE_BYTES, info.size()));
        while (pass.offset < end) {
            int size = (int) Math.min(piece.capacity(), end - pass.offset);
            if (file.read(start + pass.offset, piece.clear().limit(size)) < size) {
                return false;
            }
            pass.crc.update(piece.flip());
            pass.offset += size;
        }
        return end < info.size() || (int) pass.crc.getValue() == info.crc32c();
    }
}
