package io.quorate.kv.state;

import io.quorate.api.Bytes;
import java.util.Optional;

/** Receives the stored entries of a range, and passes them on together with those of a window. */
final class WindowMerge implements Changes.Visitor {

    /** Decides the value of a key that the window has. */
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
        for (Bytes written = keys.nextThrough(key);
                written != null;
                written = keys.nextThrough(key)) {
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

    /** Passes on the keys behind the last stored one. */
    void finish() {
        while (continues) {
            Bytes written = keys.next();
            continues = written != null && visit(written, Optional.empty());
        }
    }

    private boolean visit(Bytes key, Optional<Bytes> stored) {
        Optional<Bytes> value = resolver.value(key, stored);
        // A copy, since a kept key would keep its whole segment in memory.
        continues = value.isEmpty() || visitor.entry(Bytes.wrap(key.toByteArray()), value.get());
        return continues;
    }
}
