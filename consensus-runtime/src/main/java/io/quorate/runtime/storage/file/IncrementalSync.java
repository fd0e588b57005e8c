package io.quorate.runtime.storage.file;

import io.quorate.runtime.platform.DiskFile;
import java.io.IOException;

/**
 * Syncs a large file while it is being written. A sync of the log waits behind all data that the
 * disk is writing, so one large sync at the end would delay commits. The caller still performs the
 * final sync.
 */
public final class IncrementalSync {

    public static final int UNSYNCED_BYTES_MAX = 2 << 20;

    private final DiskFile file;
    private long unsynced;

    public IncrementalSync(DiskFile file) {
        this.file = file;
    }

    /** Counts bytes that were written to the file, and syncs it if enough have accumulated. */
    public void written(long bytes) throws IOException {
        unsynced += bytes;
        if (unsynced >= UNSYNCED_BYTES_MAX) {
            file.sync();
            unsynced = 0;
        }
    }
}
