package io.quorate.server.disk;

import io.quorate.runtime.storage.FreeSpace;
import java.io.IOException;
import java.nio.channels.ClosedByInterruptException;
import java.util.Locale;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reserves disk space in advance, and decides when the disk is too full for clients' writes. What the node must still
 * write after that fits into the reserve: commands already committed, votes, deletions, compactions and a snapshot.
 *
 * <p>Other programs may fill the disk too, and suddenly. So the reserve is a file, which is deleted when the disk is
 * full or little other space is left, and created again when there is enough. Used by one thread.
 */
final class Reserve {

    private static final Logger LOG = LoggerFactory.getLogger(Reserve.class);

    private static final long BYTES_MAX = 128L << 20;

    /** The reserve is at most the size of the disk divided by this number. */
    private static final int DISK_DIVISOR = 10;

    /** The most that the reserve grows in one check. It is small, so that clients are not slowed down. */
    private static final long STEP_BYTES = 8L << 20;

    private static final long LOW_BYTES_MAX = 10L << 30;

    /** Deletions stop when less than the reserve divided by this number is free. */
    private static final int EXHAUSTED_DIVISOR = 4;

    /**
     * The reserve is deleted only once the free space has not fallen fast for this many checks. Otherwise a program
     * that writes until the disk is full would take it too.
     */
    static final int CALM_CHECKS = 10;

    private static final long FAST_FALL_BYTES = 1L << 20;

    /** What writes can fill within seconds. */
    private static final long TIGHT_BYTES = 512L << 20;

    /**
     * The number of disk checks to wait before growing the reserve file again after a failure. The failure may last,
     * since a disk quota may leave no space for a reserve.
     */
    private static final int CHECKS_AFTER_FAILURE = 3_600;

    /**
     * The state of the disk at one check.
     *
     * @param sizeBytes its size
     * @param freeBytes the bytes that the node can write, including those that the reserve file holds
     * @param neededBytes the bytes that must be free for clients to write
     * @param full whether clients may not write
     * @param low whether an operator should act soon
     */
    record Space(long sizeBytes, long freeBytes, long neededBytes, boolean full, boolean low) {

        /** The result for a node that stores nothing on disk. */
        static final Space UNLIMITED = new Space(0, 0, 0, false, false);

        /** Whether the disk is not full yet, but has less than twice the free space that writes need. */
        boolean isNearlyFull() {
            return !full && freeBytes < 2 * neededBytes;
        }

        boolean isTight() {
            return sizeBytes > 0 && freeBytes < neededBytes + TIGHT_BYTES;
        }

        /** Whether not even deletions may be written. */
        boolean exhausted() {
            return freeBytes < wantedBytes(sizeBytes) / EXHAUSTED_DIVISOR;
        }

        /** The free and the needed space, as a phrase for messages. */
        String figures() {
            return String.format(
                    Locale.ROOT, "%d MiB are left, and writes need %d", freeBytes >> 20, neededBytes >> 20);
        }
    }

    private final Volume volume;
    private final long bytesOfSegment;

    /** What the node's logs may allocate at once: a segment each. */
    private long segmentBytes;

    private boolean full;
    private int checksToWait;
    private long lastFreeBytes;
    private int checksUntilCalm;

    /** @param segmentBytes the size of a log segment, which the log allocates all at once */
    Reserve(Volume volume, long segmentBytes) {
        this.volume = volume;
        this.bytesOfSegment = segmentBytes;
        this.segmentBytes = segmentBytes;
    }

    void setLogCount(int logs) {
        segmentBytes = logs * bytesOfSegment;
    }

    /**
     * Checks the disk before the node opens its files, and frees the reserve if the disk is full. Does not create a
     * reserve, because the folder may belong to another node.
     */
    Space open() throws IOException {
        // check() lowers this to 1, and grows the reserve only at 0, so the reserve does not grow
        // in this call.
        checksToWait = 2;
        return check(0);
    }

    /**
     * Checks the disk, and enlarges or removes the reserve.
     *
     * @param dataBytes the size of the node's files
     */
    Space check(long dataBytes) throws IOException {
        long size = volume.sizeBytes();
        if (size == 0) {
            return Space.UNLIMITED;
        }
        long wanted = wantedBytes(size);
        long free = volume.freeBytes();
        checksUntilCalm = lastFreeBytes - free > FAST_FALL_BYTES ? CALM_CHECKS : Math.max(0, checksUntilCalm - 1);
        lastFreeBytes = free;
        long compaction = Math.min(FreeSpace.COMPACTION_BYTES_MAX, dataBytes / FreeSpace.COMPACTION_DIVISOR);
        long needed = wanted + Math.max(Math.max(wanted, compaction), segmentBytes);
        // Hysteresis: without it, a temporary file would switch writes off and on.
        needed += full ? wanted / 2 : 0;
        full = free < needed;
        long low = Math.max(2 * needed, Math.min(LOW_BYTES_MAX, size / DISK_DIVISOR));
        adjust(wanted);
        return new Space(size, free, needed, full, free < low);
    }

    /** The full size of the reserve on a disk of this size. */
    static long wantedBytes(long sizeBytes) {
        return Math.min(BYTES_MAX, sizeBytes / DISK_DIVISOR);
    }

    /**
     * Grows or deletes the reserve file. A failure is only logged, since the free space that {@link #check} has
     * measured and reports is valid anyway.
     */
    private void adjust(long wanted) {
        checksToWait = Math.max(0, checksToWait - 1);
        long least = Math.max(wanted / 2, segmentBytes);
        try {
            long usable = volume.usableBytes();
            long reserved = volume.reservedBytes();
            if (reserved > 0 && checksUntilCalm == 0 && (full || usable < least)) {
                volume.release();
            } else if (!full && checksToWait == 0 && reserved < wanted && usable - STEP_BYTES >= 2 * least) {
                reserve(Math.min(STEP_BYTES, wanted - reserved));
            }
        } catch (IOException e) {
            if (checksToWait == 0) {
                LOG.warn("no disk space can be reserved for now: {}", e.toString());
            }
            checksToWait = CHECKS_AFTER_FAILURE;
        }
    }

    private void reserve(long moreBytes) throws IOException {
        try {
            volume.reserve(moreBytes);
        } catch (ClosedByInterruptException e) {
            // The node is stopping. Keep the partial reserve: the next start may need it.
            Thread.currentThread().interrupt();
        } catch (IOException e) {
            volume.release();
            throw e;
        }
    }
}
