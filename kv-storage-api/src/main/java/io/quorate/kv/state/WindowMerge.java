package io.quorate.kv.state;

import io.quorate.api.Bytes;
import java.util.Optional;

/**
 * Merges the stored entries of a range with the keys of that range that occur in a {@link Window}, and emits the result
 * in order.
 */
final class WindowMerge implements Changes.Visitor {

    /**
     * Determines which value to emit for a key that the {@link Window} has a write of, given the key's value in the
     * store. An empty result omits the key.
     */
    interface Resolver {
        Optional<Bytes> value(Bytes key, Optional<Bytes> stored);
    }

    private final WindowKeys keys;
    private final Resolver resolver;
    private final Changes.Visitor visitor;
    private boolean continues = true;

    WindowMerge(WindowKeys keys, Resolver resolver, Changes.Visitor visitor) {
        this.keys = keys;
        this.resolver = resolver;
        this.visitor = visitor;
    }

    @Override
    public boolean entry(Bytes key, Bytes value) {
        for (Bytes written = keys.nextThrough(key); written != null; written = keys.nextThrough(key)) {
            if (written.equals(key)) {
                return visit(key, Optional.of(value));
            }
            if (!visit(written, Optional.empty())) {
                return false;
            }
        }
        continues = visitor.entry(key, value);
        return continues;
    }

    /** Emits the window's keys that follow the last stored entry. */
    void finish() {
        while (continues) {
            Bytes written = keys.next();
            continues = written != null && visit(written, Optional.empty());
        }
    }

    private boolean visit(Bytes key, Optional<Bytes> stored) {
        Optional<Bytes> value = resolver.value(key, stored);
        // Copy the key, since a caller that keeps it would otherwise retain the entire segment.
        continues = value.isEmpty() || visitor.entry(Bytes.wrap(key.toByteArray()), value.get());
        return continues;
    }
}
