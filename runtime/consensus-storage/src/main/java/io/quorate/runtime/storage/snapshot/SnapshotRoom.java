package io.quorate.runtime.storage.snapshot;

import io.quorate.runtime.platform.Disk;
import io.quorate.runtime.platform.DiskFullException;

/**
 * The disk space that snapshots may take: what is not reserved for the log and the state. A node's own snapshot may
 * also take half of the reserved space, since nothing else ever frees the log.
 */
final class SnapshotRoom {

    private static final long UNKNOWN = Long.MAX_VALUE;

    private final Disk disk;

    /** While this node writes a snapshot of its own, the space that was free at the start. */
    private volatile long freeAtStart = UNKNOWN;

    SnapshotRoom(Disk disk) {
        this.disk = disk;
    }

    void ownSnapshotBegins() {
        freeAtStart = disk.freeBytes();
    }

    void ownSnapshotEnds() {
        freeAtStart = UNKNOWN;
    }

    long bytes() {
        long start = freeAtStart;
        return start == UNKNOWN ? disk.spareBytes() : Math.max(disk.spareBytes(), disk.freeBytes() - start / 2);
    }

    /** Throws unless this many more bytes may be written. */
    void require(long moreBytes) throws DiskFullException {
        long spare = bytes();
        if (moreBytes > spare) {
            // These words make it a Shortage, for which a start waits.
            throw new DiskFullException(
                    "no space left in %s: it has space for %d bytes of snapshots, and %d are to come"
                            .formatted(disk.description(), spare, moreBytes));
        }
    }
}
