package io.quorate.kv.rocksdb;

import io.quorate.api.Bytes;
import io.quorate.kv.KeyRange;
import io.quorate.kv.KvCursor;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A cursor over the buffered rows of a family, on top of a cursor over its older entries. */
final class MergedCursor implements KvCursor {

    private final KvCursor older;
    private final RowBuffer.Prefix buffer;
    private final int family;
    private final NavigableSet<Bytes> keys;

    private boolean isReverse;

    /** The key of {@link #older}; null at its end. */
    private @Nullable Bytes olderKey;

    /** The next of the {@link #keys} in the cursor's direction; null at their end. */
    private @Nullable Bytes bufferedKey;

    /** The entry that the cursor is on, if that comes from the buffer. */
    private @Nullable Row buffered;

    private MergedCursor(KvCursor older, RowBuffer.Prefix buffer, int family, NavigableSet<Bytes> keys) {
        this.older = older;
        this.buffer = buffer;
        this.family = family;
        this.keys = keys;
    }

    /** A cursor that need not find keys outside {@code range}. */
    static KvCursor of(KvCursor older, RowBuffer.Prefix buffer, int family, KeyRange range) {
        NavigableSet<Bytes> all = buffer.keys(family);
        NavigableSet<Bytes> keys = range.end()
                .map(end -> all.subSet(range.begin(), true, end, false))
                .orElseGet(() -> all.tailSet(range.begin(), true));
        return keys.isEmpty() ? older : new MergedCursor(older, buffer, family, keys);
    }

    @Override
    public boolean seek(Bytes key) {
        isReverse = false;
        olderKey = older.seek(key) ? older.key() : null;
        bufferedKey = keys.ceiling(key);
        return settle();
    }

    @Override
    public boolean seekBelow(Optional<Bytes> key) {
        isReverse = true;
        olderKey = older.seekBelow(key) ? older.key() : null;
        bufferedKey = key.isPresent() ? keys.lower(key.get()) : keys.last();
        return settle();
    }

    /** Moves on to the first entry that exists, and returns whether there is one. */
    private boolean settle() {
        buffered = null;
        for (Bytes key = bufferedKey; key != null && !isOlderBefore(key); key = bufferedKey) {
            Row row = buffer.get(family, key);
            if (row != null && Objects.equals(key, olderKey)) {
                stepOlder();
            }
            bufferedKey = isReverse ? keys.lower(key) : keys.higher(key);
            if (row != null && row.value() != null) {
                buffered = row;
                break;
            }
        }
        return isValid();
    }

    private boolean isOlderBefore(Bytes key) {
        return olderKey != null && (isReverse ? olderKey.compareTo(key) > 0 : olderKey.compareTo(key) < 0);
    }

    private void stepOlder() {
        if (isReverse) {
            older.previous();
        } else {
            older.next();
        }
        olderKey = older.isValid() ? older.key() : null;
    }

    @Override
    public boolean isValid() {
        return buffered != null || olderKey != null;
    }

    @Override
    public void next() {
        if (isReverse) {
            seek(KeyRange.after(key()));
        } else {
            step();
        }
    }

    @Override
    public void previous() {
        if (isReverse) {
            step();
        } else {
            seekBelow(Optional.of(key()));
        }
    }

    private void step() {
        if (buffered == null) {
            requireOlderKey();
            stepOlder();
        }
        settle();
    }

    @Override
    public Bytes key() {
        return buffered == null ? requireOlderKey() : copy(buffered.key());
    }

    @Override
    public Bytes value() {
        Bytes value = buffered == null ? null : buffered.value();
        if (value != null) {
            return copy(value);
        }
        requireOlderKey();
        return older.value();
    }

    /** A caller may keep the bytes for long, which must not keep the whole buffer. */
    private static Bytes copy(Bytes shared) {
        return Bytes.wrap(shared.toByteArray());
    }

    private Bytes requireOlderKey() {
        if (olderKey == null) {
            throw new IllegalStateException("the cursor is not on an entry");
        }
        return olderKey;
    }
}
