package io.quorate.server.disk;

import java.io.IOException;
import java.nio.channels.ClosedByInterruptException;
import java.util.Locale;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reserves room on the disk from the beginning, and decides when clients may no longer write. The
 * remaining writes of a node fit into the reserve: earlier decisions, votes, and merged files.
 *
 * <p>Other programs may fill the disk too, and at once. So the reserve is a file. It is removed
 * when little other room is left, and created again when there is room. Used by one thread.
 */
final class Reserve {

    private static final Logger LOG = LoggerFactory.getLogger(Reserve.class);

    private static final long BYTES_MAX = 128L << 20;

    /** On a small disk the reserve is this part of it. */
    private static final int PART = 10;

    /** The growth of the reserve at one check, small enough not to slow down clients. */
    private static final long STEP_BYTES = 8L << 20;

    private static final long LOW_BYTES_MAX = 10L << 30;

    /**
     * The number of checks without an attempt after a failure. A quota may have no room for a
     * reserve.
     */
    private static final int PAUSE = 3_600;

    /**
     * The state of the disk at one check.
     *
     * @param sizeBytes its size
     * @param freeBytes the bytes that the node can write, with the reserve
     * @param neededBytes the bytes that must be free for clients to write
     * @param full whether clients may not write
     * @param low whether an operator should act soon
     */
    record Room(long sizeBytes, long freeBytes, long neededBytes, boolean full, boolean low) {

        /** A node that stores nothing on its disk. */
        static final Room UNLIMITED = new Room(0, 0, 0, false, false);

        /** How much is left and needed, as the end of a sentence. */
        String figures() {
            return String.format(
                    Locale.ROOT,
                    "%d MiB are left, and writes need %d",
                    freeBytes >> 20,
                    neededBytes >> 20);
        }
    }

    private final Volume volume;
    private final long segmentBytes;
    private boolean full;
    private int pause;

    /**
     * @param segmentBytes the room that the log needs at once to continue
     */
    Reserve(Volume volume, long segmentBytes) {
        this.volume = volume;
        this.segmentBytes = segmentBytes;
    }

    /**
     * Checks the disk before the node opens its files, which needs the reserve on a full disk.
     * Creates no reserve: the folder may belong to another node.
     */
    Room open() throws IOException {
        // This check counts as one of them.
        pause = 2;
        return check();
    }

    /** Checks the disk, and enlarges or removes the reserve. */
    Room check() throws IOException {
        long size = volume.sizeBytes();
        if (size == 0) {
            return Room.UNLIMITED;
        }
        long wanted = wantedBytes(size);
        long free = volume.freeBytes();
        long needed = wanted + Math.max(wanted, segmentBytes);
        // More than that to begin again, or a file that comes and goes would change it each time.
        needed += full ? wanted / 2 : 0;
        full = free < needed;
        long low = Math.max(2 * needed, Math.min(LOW_BYTES_MAX, size / PART));
        adjust(wanted);
        return new Room(size, free, needed, full, free < low);
    }

    /** The whole reserve on a disk of this size. */
    static long wantedBytes(long sizeBytes) {
        return Math.min(BYTES_MAX, sizeBytes / PART);
    }

    /** The result of the check is valid even if the file cannot be changed. */
    private void adjust(long wanted) {
        pause = Math.max(0, pause - 1);
        long least = Math.max(wanted / 2, segmentBytes);
        try {
            long usable = volume.usableBytes();
            long kept = volume.keptBytes();
            if (kept > 0 && usable < least) {
                volume.release();
            } else if (pause == 0 && kept < wanted && usable - STEP_BYTES >= 2 * least) {
                keep(Math.min(STEP_BYTES, wanted - kept));
            }
        } catch (IOException e) {
            if (pause == 0) {
                LOG.warn("no room can be kept on the disk for now: {}", e.toString());
            }
            pause = PAUSE;
        }
    }

    private void keep(long moreBytes) throws IOException {
        try {
            volume.keep(moreBytes);
        } catch (ClosedByInterruptException e) {
            // The node stops, and its next start may need what is kept so far.
            Thread.currentThread().interrupt();
        } catch (IOException e) {
            volume.release();
            throw e;
        }
    }
}
