package io.quorate.kv.state;

import io.quorate.api.Bytes;
import io.quorate.kv.KeyRange;
import java.util.Map;
import java.util.Optional;

/**
 * How a {@link Draft} changes the size of the keys and values of the state below it. The outcome of a
 * {@link BoundedCall} depends on {@link #bytes}.
 */
final class SizeChange {

    /** The size of a cleared table is counted only until it reaches this. */
    private static final long CLEARED_BYTES_MAX = 1 << 20;

    private final StateReader state;
    private long bytes;
    private boolean isAny;
    private boolean shrinksAFamily;

    SizeChange(StateReader state, Draft draft) {
        this.state = state;
        draft.families().forEach(this::add);
    }

    private void add(String family, Overlay overlay) {
        long before = bytes;
        if (overlay.isFresh()) {
            state.forEach(KeyRange.all(family), false, (key, value) -> {
                isAny = true;
                bytes -= sizeOf(key, Optional.of(value));
                return before - bytes < CLEARED_BYTES_MAX;
            });
        }
        for (Map.Entry<Bytes, Optional<Bytes>> row : overlay.values().entrySet()) {
            Bytes key = row.getKey();
            Optional<Bytes> old = overlay.isFresh() ? Optional.empty() : state.get(family, key);
            isAny |= !old.equals(row.getValue());
            bytes += sizeOf(key, row.getValue()) - sizeOf(key, old);
        }
        shrinksAFamily |= bytes < before;
    }

    private static long sizeOf(Bytes key, Optional<Bytes> value) {
        return value.map(present -> (long) key.size() + present.size()).orElse(0L);
    }

    /** Whether any key or value changes. */
    boolean isAny() {
        return isAny;
    }

    /** The growth of the state; negative if it shrinks. */
    long bytes() {
        return bytes;
    }

    /** Whether any table or column family shrinks, whatever the others do. */
    boolean shrinksAFamily() {
        return shrinksAFamily;
    }
}
