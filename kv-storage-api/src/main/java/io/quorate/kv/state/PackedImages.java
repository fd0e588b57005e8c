package io.quorate.kv.state;

import io.quorate.api.Bytes;
import io.quorate.kv.KvEntry;
import io.quorate.kv.KvView;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * An index of the before-images in packs. Readers of old versions fill it as they need it, so
 * writes do not pay for it. It only grows, so what a reader has covered stays covered.
 *
 * <p>Invariant: it has each packed before-image above {@link #after} and up to {@link #through}.
 */
final class PackedImages {

    /** Up to this number of versions, keeping them costs less than reading them again. */
    private static final long SPAN_MIN = 4_096;

    /** The same for their before-images, in bytes. */
    private static final long BYTES_MIN = 2 << 20;

    /** The approximate memory of an entry without its bytes. */
    private static final int OVERHEAD_BYTES = 128;

    /** By the keys that they have as entries of their own. */
    private final TreeMap<Bytes, Bytes> images = new TreeMap<>();

    private long after;
    private long through;
    private long bytes;

    /** The size of the index when it was last extended to an older version. */
    private long neededBytes;

    /** An empty index at the end of a view. */
    PackedImages(PackedMeta meta) {
        after = meta.newestPacked();
        through = after;
    }

    /**
     * The first packed before-image of a key above a version that was {@link #cover covered}.
     *
     * @param meta of the reader's view, which may be older than those of other readers
     */
    synchronized Optional<KvEntry> first(
            PackedMeta meta, long incarnation, Bytes key, long version) {
        Map.Entry<Bytes, Bytes> next = images.higherEntry(Layout.before(incarnation, key, version));
        Bytes last = Layout.before(incarnation, key, meta.newestPacked());
        return next == null || next.getKey().compareTo(last) > 0
                ? Optional.empty()
                : Optional.of(new KvEntry(next.getKey(), next.getValue()));
    }

    /** Whether it has versions that a view lacks. */
    synchronized boolean isAheadOf(PackedMeta meta) {
        return through > meta.newestPacked();
    }

    /**
     * Reads what is missing between a version and the end of a view.
     *
     * @return false if the reader needs a new index instead
     */
    synchronized boolean cover(KvView view, PackedMeta meta, long version) {
        boolean isConnected = meta.deletedThrough() <= through && after <= meta.newestPacked();
        if (!isConnected || !isWorthKeeping(version)) {
            return false;
        }
        if (through < meta.newestPacked()) {
            read(view, through, meta.newestPacked());
            through = meta.newestPacked();
        }
        if (version < after) {
            read(view, version, after);
            after = version;
            neededBytes = bytes;
        }
        return true;
    }

    /** Both limits grow with the index, so that rebuilding it costs a constant for each write. */
    private boolean isWorthKeeping(long version) {
        return version - through <= Math.max(SPAN_MIN, through - after)
                && bytes - neededBytes <= Math.max(BYTES_MIN, neededBytes / 2);
    }

    private void read(KvView view, long above, long upTo) {
        HistoryCursor history = new HistoryCursor(view, above);
        while (history.next() && history.version() <= upTo) {
            history.packed().ifPresent(version -> version.forEachImage(this::add));
        }
    }

    private void add(Bytes key, Bytes image) {
        // A copy, since the image would keep its whole pack in memory.
        images.put(key, Bytes.wrap(image.toByteArray()));
        bytes += OVERHEAD_BYTES + key.size() + image.size();
    }
}
