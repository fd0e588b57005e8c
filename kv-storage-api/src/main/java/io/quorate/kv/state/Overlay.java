package io.quorate.kv.state;

import io.quorate.api.Bytes;
import io.quorate.kv.KeyRange;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The changes to one column family that are not stored yet. Reads see them on top of the stored keys. */
final class Overlay {

    /** Whether the column family is new, so that stored data under its name is not part of it. */
    private final boolean fresh;

    /** The new values by key; empty for a removed key. Becomes a sorted map at the first range read. */
    private Map<Bytes, Optional<Bytes>> values = new LinkedHashMap<>();

    Overlay(boolean fresh) {
        this.fresh = fresh;
    }

    boolean isFresh() {
        return fresh;
    }

    /** The changes. Their order depends only on the calls to this object, so it is deterministic. */
    Map<Bytes, Optional<Bytes>> values() {
        return values;
    }

    Optional<Bytes> get(Bytes key, Supplier<Optional<Bytes>> stored) {
        Optional<Bytes> value = values.get(key);
        if (value != null) {
            return value;
        }
        return fresh ? Optional.empty() : stored.get();
    }

    /** Receives keys in their order. */
    interface Visitor {
        /** Receives a key, without a value if it is removed, and returns whether to continue. */
        boolean entry(Bytes key, Optional<Bytes> value);
    }

    /**
     * Visits the entries of a range with this overlay's changes applied. A key that the overlay removes is visited too,
     * without a value. The visitor may make changes meanwhile.
     *
     * @param stored passes the stored entries of the same range to the visitor that it is given
     */
    void forEach(KeyRange range, boolean reverse, Consumer<Changes.Visitor> stored, Visitor visitor) {
        TreeMap<Bytes, Optional<Bytes>> ordered =
                values instanceof TreeMap<Bytes, Optional<Bytes>> already ? already : new TreeMap<>(values);
        values = ordered;
        Merge merge = new Merge(inOrder(ordered, range, reverse), reverse, visitor);
        if (!fresh && !range.isEmpty()) {
            stored.accept(merge);
        }
        merge.visitChangesBefore(null);
    }

    /** A view of the keys in a range, in the order of a scan. */
    static <V> NavigableMap<Bytes, V> inOrder(NavigableMap<Bytes, V> all, KeyRange range, boolean reverse) {
        NavigableMap<Bytes, V> inRange = range.end().isPresent()
                ? all.subMap(range.begin(), true, range.end().get(), false)
                : all.tailMap(range.begin(), true);
        return reverse ? inRange.descendingMap() : inRange;
    }

    /** Merges the stored entries that it receives with the changes, and emits them in the order of the scan. */
    private static final class Merge implements Changes.Visitor {

        private final NavigableMap<Bytes, Optional<Bytes>> changes;
        private final int direction;
        private final Visitor visitor;

        /** The key that was visited last. */
        private @Nullable Bytes last;

        private boolean continues = true;

        Merge(NavigableMap<Bytes, Optional<Bytes>> changes, boolean reverse, Visitor visitor) {
            this.changes = changes;
            this.direction = reverse ? -1 : 1;
            this.visitor = visitor;
        }

        @Override
        public boolean entry(Bytes key, Bytes value) {
            visitChangesBefore(key);
            if (continues) {
                visit(key, changes.getOrDefault(key, Optional.of(value)));
            }
            return continues;
        }

        /** Visits the changes that come before a key, or all that are left if it is null. */
        void visitChangesBefore(@Nullable Bytes key) {
            while (continues) {
                Map.Entry<Bytes, Optional<Bytes>> change =
                        last == null ? changes.firstEntry() : changes.higherEntry(last);
                if (change == null
                        || (key != null
                                && direction * Integer.signum(change.getKey().compareTo(key)) >= 0)) {
                    return;
                }
                visit(change.getKey(), change.getValue());
            }
        }

        private void visit(Bytes key, Optional<Bytes> value) {
            last = key;
            continues = visitor.entry(key, value);
        }
    }
}
