package io.quorate.kv.state;

import io.quorate.api.Bytes;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.StampedLock;
import org.jspecify.annotations.Nullable;

/**
 * The last written values. They are the before-images of the next writes of their keys, and answer
 * reads without the store. Any thread may call {@link #storedImage}; the rest belongs to the
 * applying thread.
 *
 * <p>Invariant: the value of a key is the newest one, with pending changes. Old values are dropped,
 * so memory is bounded.
 */
final class RecentValues {

    /** The most bytes of each of the two generations. */
    private static final long GENERATION_BYTES_MAX = 4 << 20;

    /** Larger values are cheap to read back in proportion. */
    private static final int VALUE_BYTES_MAX = 1 << 10;

    /** The approximate memory of an entry without its bytes. */
    private static final int OVERHEAD_BYTES = 128;

    /** By column family and key. Entries here replace those in {@link #old}. */
    private volatile Map<String, Map<Bytes, Bytes>> young = new ConcurrentHashMap<>();

    private volatile Map<String, Map<Bytes, Bytes>> old = new ConcurrentHashMap<>();
    private long youngBytes;

    /** Locked while the store may have other values. Readers never wait for it. */
    private final StampedLock change = new StampedLock();

    /** Called before values are written. */
    void beginChange() {
        change.asWriteLock().lock();
    }

    /** Called when the store has these values. After a failure, the change never ends. */
    void endChange() {
        change.asWriteLock().unlock();
    }

    /** The same as {@link #image}, but null unless the store has that value now. */
    @Nullable Bytes storedImage(String family, Bytes key) {
        long stamp = change.tryOptimisticRead();
        Bytes image = image(family, key);
        return change.validate(stamp) ? image : null;
    }

    /** The before-image of the next write of a key, if it is known. */
    @Nullable Bytes image(String family, Bytes key) {
        Bytes image = in(young, family, key);
        return image != null ? image : in(old, family, key);
    }

    private static @Nullable Bytes in(
            Map<String, Map<Bytes, Bytes>> generation, String family, Bytes key) {
        Map<Bytes, Bytes> images = generation.get(family);
        return images == null ? null : images.get(key);
    }

    /** Called for each write of a key. */
    void written(String family, Bytes key, Optional<Bytes> value) {
        if (value.isPresent() && value.get().size() > VALUE_BYTES_MAX) {
            forget(young, family, key);
            forget(old, family, key);
            return;
        }
        Bytes image = Layout.image(value);
        Bytes replaced =
                young.computeIfAbsent(family, name -> new ConcurrentHashMap<>()).put(key, image);
        youngBytes +=
                image.size() + (replaced == null ? OVERHEAD_BYTES + key.size() : -replaced.size());
        if (youngBytes > GENERATION_BYTES_MAX) {
            old = young;
            young = new ConcurrentHashMap<>();
            youngBytes = 0;
        }
    }

    private static void forget(
            Map<String, Map<Bytes, Bytes>> generation, String family, Bytes key) {
        Map<Bytes, Bytes> images = generation.get(family);
        if (images != null) {
            images.remove(key);
        }
    }

    /** Forgets a column family that was created or dropped. */
    void forget(String family) {
        young.remove(family);
        old.remove(family);
    }

    void clear() {
        beginChange();
        young.clear();
        old.clear();
        youngBytes = 0;
        endChange();
    }
}
