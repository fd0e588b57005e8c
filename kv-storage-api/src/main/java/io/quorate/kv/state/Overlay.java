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

/**
 * Changes of one column family that are not stored yet, and that reads see above the stored keys.
 */
final class Overlay {

    /** Whether the column family is new, so that stored data under its name is not part of it. */
    private final boolean fresh;

    /** By key; empty for a removed key. Ordered from the first question about a range on. */
    private Map<Bytes, Optional<Bytes>> values = new LinkedHashMap<>();

    Overlay(boolean fresh) {
        this.fresh = fresh;
    }

    boolean isFresh() {
        return fresh;
    }

    /** The changes, in an order that depends on the calls of this object alone. */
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

    /**
     * Visits the entries of a range.
     *
     * @param stored visits the stored entries of the same range
     */
    void forEach(KeyRange range, Consumer<Changes.Visitor> stored, Changes.Visitor visitor) {
        Merge merge = new Merge(within(range), visitor);
        if (!fresh && !range.isEmpty()) {
            stored.accept(merge);
        }
        merge.visitChangesBefore(Optional.empty());
    }

    private TreeMap<Bytes, Optional<Bytes>> within(KeyRange range) {
        TreeMap<Bytes, Optional<Bytes>> ordered =
                values instanceof TreeMap<Bytes, Optional<Bytes>> already
                        ? already
                        : new TreeMap<>(values);
        values = ordered;
        NavigableMap<Bytes, Optional<Bytes>> from = ordered.tailMap(range.begin(), true);
        return new TreeMap<>(
                range.end().isPresent() ? from.headMap(range.end().get(), false) : from);
    }

    /** Receives stored entries, and passes them on together with the changes, in order. */
    private static final class Merge implements Changes.Visitor {
        private final TreeMap<Bytes, Optional<Bytes>> unvisited;
        private final Changes.Visitor visitor;
        private boolean continues = true;

        Merge(TreeMap<Bytes, Optional<Bytes>> unvisited, Changes.Visitor visitor) {
            this.unvisited = unvisited;
            this.visitor = visitor;
        }

        @Override
        public boolean entry(Bytes key, Bytes value) {
            visitChangesBefore(Optional.of(key));
            // A changed value replaces the stored one, and comes with the next changes.
            if (continues && !unvisited.containsKey(key)) {
                continues = visitor.entry(key, value);
            }
            return continues;
        }

        void visitChangesBefore(Optional<Bytes> end) {
            while (continues
                    && !unvisited.isEmpty()
                    && (end.isEmpty() || unvisited.firstKey().compareTo(end.get()) < 0)) {
                Map.Entry<Bytes, Optional<Bytes>> first = unvisited.pollFirstEntry();
                if (first.getValue().isPresent()) {
                    continues = visitor.entry(first.getKey(), first.getValue().get());
                }
            }
        }
    }
}
