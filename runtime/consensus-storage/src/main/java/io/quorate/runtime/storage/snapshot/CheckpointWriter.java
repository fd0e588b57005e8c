package io.quorate.runtime.storage.snapshot;

import io.quorate.api.Checkpoint;
import io.quorate.runtime.platform.Disk;
import io.quorate.runtime.platform.DiskFile;
import io.quorate.runtime.storage.snapshot.CheckpointIndex.Copy;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes one checkpoint: copies the files that the current snapshot does not have yet, and shares the others. The
 * writer holds a reference to each of these files until it is closed, so that none is deleted meanwhile.
 */
final class CheckpointWriter implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(CheckpointWriter.class);

    private final FileSnapshotStore store;
    private final Disk disk;
    private final CheckpointFiles files;
    private final List<Long> retained = new ArrayList<>();
    private long copiedBytes;

    private record Original(Checkpoint.Part part, String name, long modifiedNanos) {

        static Original of(Checkpoint.Part part) throws IOException {
            return new Original(
                    part,
                    part.path().toFile().getName(),
                    Files.getLastModifiedTime(part.path()).to(TimeUnit.NANOSECONDS));
        }

        boolean isUnchangedSince(Copy copy) {
            return part.isImmutable() && copy.size() == part.size() && copy.modifiedNanos() == modifiedNanos;
        }
    }

    CheckpointWriter(FileSnapshotStore store, Disk disk, CheckpointFiles files) {
        this.store = store;
        this.disk = disk;
        this.files = files;
    }

    long copiedBytes() {
        return copiedBytes;
    }

    /**
     * Copies the files of {@code checkpoint} durably, and returns an index of the copies. Returns empty, and keeps no
     * copy, if the disk has no space for them or the checkpoint's format fails to verify them.
     */
    Optional<CheckpointIndex> write(long position, Checkpoint checkpoint, BooleanSupplier isCancelled)
            throws IOException {
        Map<String, Copy> earlier = new HashMap<>();
        for (Copy copy : store.retainCopies(checkpoint.format().name())) {
            retained.add(copy.number());
            earlier.put(copy.original(), copy);
        }
        List<Copy> copies = new ArrayList<>();
        List<Original> changed = new ArrayList<>();
        for (Checkpoint.Part part : checkpoint.files()) {
            Original original = Original.of(part);
            Copy copy = earlier.get(original.name());
            if (copy != null && original.isUnchangedSince(copy)) {
                copies.add(copy);
            } else {
                changed.add(original);
            }
        }
        long needed =
                changed.stream().mapToLong(original -> original.part().size()).sum();
        if (needed > store.room().bytes()) {
            // Fall back to a streamed snapshot. It may still fit, because the checkpoint's files
            // may consist mostly of deleted data.
            close();
            return Optional.empty();
        }
        for (Original original : changed) {
            copies.add(copy(original, isCancelled));
        }
        disk.sync();
        CheckpointIndex index = new CheckpointIndex(checkpoint.format().name(), copies);
        Set<String> copied = changed.stream().map(Original::name).collect(Collectors.toSet());
        try {
            checkpoint.format().verify(position, files.paths(index), copied);
            return Optional.of(index);
        } catch (IOException e) {
            LOG.warn(
                    "the checkpoint at {} fails its check, so the whole state is written: {}",
                    position,
                    e.getMessage());
            close();
            copiedBytes = 0;
            return Optional.empty();
        }
    }

    private Copy copy(Original original, BooleanSupplier isCancelled) throws IOException {
        long number = store.nextNumber();
        long size = original.part().size();
        files.retain(number);
        retained.add(number);
        try (InputStream in = Files.newInputStream(original.part().path());
                DiskFile file = disk.open(files.name(number), true)) {
            file.setSize(0);
            SnapshotOutput out = SnapshotOutput.synced(store, file, 0);
            out.copyFrom(in, size, isCancelled);
            if (out.size() < size) {
                throw new IOException(original.part().path() + " has fewer than " + size + " bytes");
            }
            file.sync();
            copiedBytes += size;
            return new Copy(number, original.name(), original.modifiedNanos(), size, out.checksum());
        }
    }

    /** Drops this writer's references to the copied files, which deletes those that no snapshot uses. */
    @Override
    public void close() {
        retained.forEach(files::release);
        retained.clear();
    }
}
