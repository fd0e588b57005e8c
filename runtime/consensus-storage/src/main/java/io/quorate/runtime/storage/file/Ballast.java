package io.quorate.runtime.storage.file;

import io.quorate.api.internal.Shortage;
import io.quorate.runtime.platform.Disk;
import io.quorate.runtime.platform.DiskFile;
import io.quorate.runtime.platform.DiskFullException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.SplittableRandom;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A small file that reserves disk space, so that metadata records and manifests can still be written when the disk is
 * completely full. A node needs such writes to run at all: it cannot start without recording its new boot, and cannot
 * talk to a peer without recording that peer's boot. The space is released piece by piece, just before it is used, so
 * that another program has little time to take it.
 *
 * <p>The file has no content that matters, and is never synced. Thread-safe.
 */
public final class Ballast {
    public static final String NAME = "ballast";

    private static final Logger LOG = LoggerFactory.getLogger(Ballast.class);
    private static final int BLOCK_BYTES = 4 << 10;
    private static final int PIECE_BYTES = 4 * BLOCK_BYTES;

    /** A write that changes nothing if it throws {@link DiskFullException}. */
    public interface Write {
        void run() throws IOException;
    }

    private final Disk disk;

    /** Whether the file is known to have its full size. */
    private boolean isWhole;

    public Ballast(Disk disk) {
        this.disk = disk;
    }

    /** Grows the file toward its full size, as far as the disk has space. */
    public synchronized void fill() {
        if (isWhole || disk.ballastBytes() == 0) {
            return;
        }
        try (DiskFile file = disk.open(NAME, true)) {
            // Random bytes, which a compressing file system cannot store in less space.
            SplittableRandom random = new SplittableRandom(file.size());
            byte[] block = new byte[BLOCK_BYTES];
            for (long at = file.size(); at < disk.ballastBytes(); at += BLOCK_BYTES) {
                random.nextBytes(block);
                file.write(at, ByteBuffer.wrap(block));
            }
            isWhole = true;
        } catch (IOException e) {
            LOG.debug("{} has no ballast yet", disk.description(), e);
        }
    }

    /**
     * Runs a write. Each time it fails because the disk is full, shrinks the ballast file to free some space and
     * retries, until the file is empty.
     */
    public void write(Write write) throws IOException {
        while (true) {
            try {
                write.run();
                return;
            } catch (DiskFullException e) {
                if (Shortage.FILES.caused(e) || !releasePiece()) {
                    throw e;
                }
            }
        }
    }

    private synchronized boolean releasePiece() {
        if (disk.ballastBytes() == 0) {
            return false;
        }
        isWhole = false;
        try (DiskFile file = disk.open(NAME, false)) {
            long size = file.size();
            file.setSize(Math.max(0, size - PIECE_BYTES));
            return size > 0;
        } catch (IOException absent) {
            return false;
        }
    }
}
