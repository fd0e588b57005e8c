package io.quorate.runtime.storage.snapshot;

import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.SnapshotInfo;
import io.quorate.runtime.platform.Disk;
import io.quorate.runtime.platform.DiskFile;
import java.io.IOException;
import java.util.Optional;

/**
 * What reading all files of a snapshot has found, when its store is opened.
 *
 * @param damagedFile the name of the first file that is damaged or missing
 */
record SnapshotCheck(PublishedSnapshot snapshot, Optional<String> damagedFile) {

    /**
     * @throws ConsensusException with {@link ConsensusError.Corrupt} if the header is damaged, or anything else while
     *     {@code isRepairable} is false
     */
    static SnapshotCheck of(Disk disk, CheckpointFiles files, int group, String name, boolean isRepairable)
            throws IOException {
        try (DiskFile file = disk.open(name, false)) {
            SnapshotInfo info = SnapshotFormat.readHeader(file, group)
                    .orElseThrow(() -> corrupt(disk, name, 0, "the header of this snapshot"));
            long offset = SnapshotFormat.stateOffset(info.header().size());
            boolean isIntact = SnapshotFormat.isIntact(file, offset, info.size(), info.crc32c());
            if (!isIntact && !isRepairable) {
                throw corrupt(disk, name, offset, "the state in this snapshot");
            }
            Optional<CheckpointIndex> index = isIntact ? SnapshotFormat.readIndex(file, info) : Optional.empty();
            Optional<String> damagedCopy = index.isPresent() ? files.firstDamaged(index.get()) : Optional.empty();
            if (damagedCopy.isPresent() && !isRepairable) {
                throw corrupt(disk, damagedCopy.get(), 0, "this file of a snapshot");
            }
            return new SnapshotCheck(
                    new PublishedSnapshot(disk, files, name, info, index), isIntact ? damagedCopy : Optional.of(name));
        }
    }

    private static ConsensusException corrupt(Disk disk, String name, long offset, String what) {
        return new ConsensusError.Corrupt(disk.description() + "/" + name, offset, what + " is damaged").asException();
    }
}
