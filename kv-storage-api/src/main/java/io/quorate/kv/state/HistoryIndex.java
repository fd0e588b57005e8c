package io.quorate.kv.state;

import io.quorate.kv.KvView;
import java.lang.ref.SoftReference;

/** What the readers of old versions of one state have read from its history, and share. */
final class HistoryIndex {

    /** Readers further back have their own index, so that the others do not wait while it fills. */
    private static final long NEAR_VERSIONS = 4_096;

    private final WrittenKeys keys;
    private final Shared near = new Shared();
    private final Shared far = new Shared();

    /** An index of a state that changes. */
    HistoryIndex() {
        this(false);
    }

    private HistoryIndex(boolean isHeld) {
        this.keys = new WrittenKeys(isHeld);
    }

    /** An index for readers of one version of a {@link io.quorate.kv.HeldState}. */
    static HistoryIndex ofHeldState() {
        return new HistoryIndex(true);
    }

    WrittenKeys keys() {
        return keys;
    }

    /** An index with all packed before-images that a view has above a version. */
    PackedImages images(KvView view, PackedMeta meta, long version) {
        Shared shared = meta.newestPacked() - version <= NEAR_VERSIONS ? near : far;
        return shared.covering(view, meta, version);
    }

    private static final class Shared {
        /** Soft, since each long scan has one, and an index can be read again. */
        private SoftReference<PackedImages> newest = new SoftReference<>(null);

        synchronized PackedImages covering(KvView view, PackedMeta meta, long version) {
            PackedImages known = newest.get();
            if (known != null && known.cover(view, meta, version)) {
                return known;
            }
            PackedImages fresh = new PackedImages(meta);
            fresh.cover(view, meta, version);
            if (known == null || !known.isAheadOf(meta)) {
                newest = new SoftReference<>(fresh);
            }
            return fresh;
        }
    }
}
