package io.quorate.kv.state;

import io.quorate.api.Bytes;
import io.quorate.kv.KeyRange;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The changes to one column family that are not stored yet. Reads see them on top of the stored
 * keys.
 */
final class Overlay {

    /** Whether the column family is new, so that stored data under its name is not part of it. */
    private final boolean fresh;

    /**
     * The new values by key; empty for a removed key. Becomes a sorted map at the first range read.
     */
    private Map<Bytes, Optional<Bytes>> values = new LinkedHashMap<>();

    Overlay(boolean fresh) {
        this.fresh = fresh;
    }

    boolean isFresh() {
        return fresh;
    }

    /**
     * The changes. Their order depends only on the calls to this object, so it is deterministic.
     */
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
     * Visits the entries of a range, and its removed keys. The visitor may make changes meanwhile.
     *
     * @param stored visits the stored entries of the same range
     */
    void forEach(KeyRange range, Consumer<Changes.Visitor> stored, Visitor visitor) {
        TreeMap<Bytes, Optional<Bytes>> ordered =
                values instanceof TreeMap<Bytes, Optional<Bytes>> already
                        ? already
                        : new TreeMap<>(values);
        values = ordered;
        Merge merge = new Merge(ordered, range.begin(), visitor);
        if (!fresh && !range.isEmpty()) {
            stored.accept(merge);
        }
        merge.visitChangesBefore(range.end());
    }

    /** Merges the stored entries that it receives with the changes, and emits them in key order. */
    private static final class Merge implements Changes.Visitor {
        private final TreeMap<Bytes, Optional<Bytes>> changes;
        private final Visitor visitor;

        /** The smallest key that was not visited. */
        private Bytes next;

        private boolean continues = true;

        Merge(TreeMap<Bytes, Optional<Bytes>> changes, Bytes first, Visitor visitor) {
            this.changes = changes;
            this.next = first;
            this.visitor = visitor;
        }

        @Override
        public boolean entry(Bytes key, Bytes value) {
            visitChangesBefore(Optional.of(key));
            if (continues) {
                visit(key, changes.getOrDefault(key, Optional.of(value)));
            }
            return continues;
        }

        void visitChangesBefore(Optional<Bytes> end) {
            while (continues) {
                Map.Entry<Bytes, Optional<Bytes>> change = changes.ceilingEntry(next);
                if (change == null
                        || (end.isPresent() && change.getKey().compareTo(end.get()) >= 0)) {
                    return;
                }
                visit(change.getKey(), change.getValue());
            }
        }

        private void visit(Bytes key, Optional<Bytes> value) {
            next = KeyRange.after(key);
            continues = visitor.entry(key, value);
        }
    }
}
