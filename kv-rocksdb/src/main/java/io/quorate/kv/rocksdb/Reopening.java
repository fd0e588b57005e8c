package io.quorate.kv.rocksdb;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides when a store whose writes are paused should be opened again. RocksDB resumes by itself after a full disk, but
 * not after an exhausted quota or a lack of file descriptors, nor if it was opened read-only. Reopening too early would
 * only fail again while the log is replayed. The file system does not report quotas, so this class first tests whether
 * it can write a trial file.
 *
 * <p>Used by one thread at a time.
 */
final class Reopening {

    static final String TRIAL_FILE = "space-trial";

    private static final Logger LOG = LoggerFactory.getLogger(Reopening.class);

    /**
     * Extra free space that is required for the files that RocksDB writes when it opens, and for the first writes after
     * that.
     */
    private static final long MARGIN_BYTES = 8L << 20;

    private static final long TRIAL_BYTES_MAX = 1L << 30;

    /**
     * The number of files that a test for free space opens. Opening a database creates several files, each of which
     * needs an inode and a descriptor.
     */
    private static final int TRIAL_FILES = 16;

    private static final int CHUNK_BYTES = 1 << 20;

    /** The time that RocksDB gets to resume by itself, once the disk has space. */
    private static final long RESUME_NANOS = TimeUnit.SECONDS.toNanos(30);

    /** The pause after a failed test write, as a multiple of the time that the test took. */
    private static final int PAUSE_FACTOR = 20;

    private final Path file;
    private final LongSupplier nanoTime;
    private boolean hasSeenSpace;
    private long trialNanos;

    Reopening(Path directory, LongSupplier nanoTime) {
        this.file = directory.resolve(TRIAL_FILE);
        this.nanoTime = nanoTime;
    }

    /**
     * Whether the store, whose writes were paused for lack of disk space or file descriptors, should be opened again
     * because the shortage is over.
     *
     * @param mayResume whether RocksDB may still resume by itself
     * @param unwrittenBytes what the store will write once it can
     * @param freeBytes the free space that the file system reports
     */
    boolean isDue(boolean mayResume, long unwrittenBytes, long freeBytes) {
        long needed = unwrittenBytes + MARGIN_BYTES;
        long now = nanoTime.getAsLong();
        if (freeBytes < needed) {
            reset();
            return false;
        }
        if (!hasSeenSpace) {
            hasSeenSpace = true;
            trialNanos = now + (mayResume ? RESUME_NANOS : 0);
        }
        if (now - trialNanos < 0) {
            return false;
        }
        boolean fits = fits(Math.min(needed, TRIAL_BYTES_MAX), TRIAL_FILES);
        trialNanos = fits ? now : now + PAUSE_FACTOR * (nanoTime.getAsLong() - now);
        return fits;
    }

    /** Restarts the wait for free space. Called when writes have resumed, or space is still short. */
    void reset() {
        hasSeenSpace = false;
    }

    /** Whether this many files can be open at the same time, and this many bytes can be written to one of them. */
    private boolean fits(long bytes, int files) {
        try (FileChannel out = FileChannel.open(
                files == 1 ? file : file.resolveSibling(TRIAL_FILE + "-" + files),
                StandardOpenOption.CREATE,
                StandardOpenOption.WRITE,
                StandardOpenOption.DELETE_ON_CLOSE)) {
            if (files > 1) {
                return fits(bytes, files - 1);
            }
            fill(out, bytes);
            return true;
        } catch (IOException e) {
            LOG.debug("{} bytes do not fit yet", bytes, e);
            return false;
        }
    }

    /** Writes random bytes, which a compressing file system cannot store in less space. */
    private static void fill(FileChannel out, long bytes) throws IOException {
        byte[] chunk = new byte[CHUNK_BYTES];
        SplittableRandom random = new SplittableRandom(bytes);
        while (out.position() < bytes) {
            random.nextBytes(chunk);
            out.write(ByteBuffer.wrap(chunk));
        }
    }
}
