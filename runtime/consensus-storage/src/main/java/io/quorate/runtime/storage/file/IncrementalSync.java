package io.quorate.runtime.storage.file;

import io.quorate.runtime.platform.DiskFile;
import java.io.IOException;
import java.util.function.LongSupplier;

/**
 * Syncs a large file while it is being written. A sync of the log waits behind all data that the disk is writing, so
 * one large sync at the end would delay commits. The caller still performs the final sync.
 *
 * <p>On a disk whose syncs are slow whatever they write, such as one across a network, small steps would bound the rate
 * and spare the log nothing. So the step doubles for as long as that makes a sync no slower. Only several slow syncs in
 * a row halve it, since single ones have other causes.
 */
public final class IncrementalSync {

    public static final int FIRST_STEP_BYTES = 2 << 20;

    /** Faster syncs cost too little to be worth a larger step. */
    private static final long SLOW_NANOS = 5_000_000;

    /** A transfer that resumes after a crash loses up to one step. */
    private static final long STEP_BYTES_MAX = 64 << 20;

    private static final int SLOW_SYNCS_MAX = 3;

    /** After it was halved, the step does not grow for this many syncs. */
    private static final int HELD_SYNCS = 16;

    private final DiskFile file;
    private final long firstStepBytes;
    private final LongSupplier clock;
    private long stepBytes;
    private long unsynced;
    private long fastestNanos = Long.MAX_VALUE;
    private int slowSyncs;

    /** The first sync may be slow for other reasons, so it alone changes nothing. */
    private int heldSyncs = 1;

    public IncrementalSync(DiskFile file) {
        this(file, FIRST_STEP_BYTES, System::nanoTime);
    }

    public IncrementalSync(DiskFile file, long firstStepBytes, LongSupplier clock) {
        this.file = file;
        this.firstStepBytes = firstStepBytes;
        this.stepBytes = firstStepBytes;
        this.clock = clock;
    }

    /** Counts bytes that were written to the file, and syncs it if enough have accumulated. */
    public void written(long bytes) throws IOException {
        if (isDueAfter(bytes)) {
            sync();
        }
    }

    /** Counts bytes that were written to the file, and returns whether {@link #sync} is due. */
    public boolean isDueAfter(long bytes) {
        unsynced += bytes;
        return unsynced >= stepBytes;
    }

    long stepBytes() {
        return stepBytes;
    }

    public void sync() throws IOException {
        long startNanos = clock.getAsLong();
        file.sync();
        unsynced = 0;
        adapt(clock.getAsLong() - startNanos);
    }

    private void adapt(long nanos) {
        fastestNanos = Math.min(fastestNanos, nanos);
        slowSyncs = nanos > fastestNanos * 3 / 2 ? slowSyncs + 1 : 0;
        if (slowSyncs == SLOW_SYNCS_MAX) {
            slowSyncs = 0;
            heldSyncs = HELD_SYNCS;
            stepBytes = Math.max(firstStepBytes, stepBytes / 2);
        } else if (heldSyncs > 0) {
            heldSyncs--;
        } else if (slowSyncs == 0 && fastestNanos >= SLOW_NANOS) {
            stepBytes = Math.min(STEP_BYTES_MAX, 2 * stepBytes);
        }
    }
}
