package io.quorate.kv.state;

import io.quorate.api.Bytes;
import io.quorate.kv.KeyRange;
import io.quorate.kv.KvContents;
import io.quorate.kv.KvEntry;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Computes the before-images (the replaced values) of deferred writes. These images are not stored; see
 * {@code KvStore.defersWrites}. Emits them in the order that their keys would have in the hidden column family.
 */
final class DeferredImages {

    private final StateView state;

    /** The column families that are not processed yet, by incarnation (the version that created them). */
    private final TreeMap<Long, String> families = new TreeMap<>();

    /** The images of the current key that are not emitted yet. */
    private final ArrayDeque<KvEntry> ready = new ArrayDeque<>();

    private @Nullable WindowKeys keys;

    DeferredImages(StateView state) {
        this.state = state;
        StateRecords.families(state.store()).forEach((name, incarnation) -> families.put(incarnation, name));
    }

    /**
     * Passes to {@code target} the before-images (replaced values) whose keys are below {@code limit}, or all remaining
     * ones if {@code limit} is absent.
     */
    void emitBelow(Optional<Bytes> limit, KvContents.Visitor target) throws IOException {
        while (hasNext() && (limit.isEmpty() || ready.getFirst().key().compareTo(limit.get()) < 0)) {
            KvEntry image = ready.removeFirst();
            target.entry(image.key(), image.value());
        }
    }

    private boolean hasNext() {
        while (ready.isEmpty() && !families.isEmpty()) {
            Map.Entry<Long, String> family = families.firstEntry();
            if (keys == null) {
                keys = state.window()
                        .keys(state.meta().storedThrough(), family.getKey(), KeyRange.all(family.getValue()), false);
            }
            Bytes key = keys.next();
            if (key != null) {
                derive(family.getValue(), family.getKey(), key);
            } else {
                families.pollFirstEntry();
                keys = null;
            }
        }
        return !ready.isEmpty();
    }

    private void derive(String family, long incarnation, Bytes key) {
        Bytes before = Layout.image(state.store().get(family, key));
        for (Write write : state.window().writes(incarnation, key)) {
            if (!write.isDeferred()) {
                continue;
            }
            if (!before.equals(write.image())) {
                ready.add(new KvEntry(Layout.before(incarnation, key, write.version()), before));
            }
            before = write.image();
        }
    }
}
