package io.quorate.server.paging;

import io.quorate.kv.state.HeapRegion;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * A part of a {@link PagedRegion}. Its monitor keeps writes apart from its eviction. Readers need no lock, since an
 * evicted array is never used again.
 */
final class Page {
    static final int BYTES = 8 << 10;
    static final int NO_SLOT = -1;

    /** Counts the evicted pages of its region. */
    final AtomicInteger evicted;

    /** Null before its first use, and while it is evicted. */
    volatile @Nullable HeapRegion contents;

    /** Whether it was used since the pool last looked at it. */
    volatile boolean isUsed;

    /** Whether the file has its present contents. Guarded by this. */
    boolean isSaved;

    // Guarded by the pool.
    int slot = NO_SLOT;
    int checksum;
    boolean isRemoved;

    Page(AtomicInteger evicted) {
        this.evicted = evicted;
    }
}
