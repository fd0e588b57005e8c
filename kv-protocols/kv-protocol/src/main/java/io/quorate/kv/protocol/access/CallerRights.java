package io.quorate.kv.protocol.access;

import io.quorate.kv.protocol.KvCaller;
import org.jspecify.annotations.Nullable;

/** The rights of a connection or a stream, looked up again only after a change. Thread-safe. */
public final class CallerRights {

    private record Lookup(long generation, Rights rights) {}

    private final AccessControl access;
    private final KvCaller caller;
    private volatile @Nullable Lookup last;

    public CallerRights(AccessControl access, KvCaller caller) {
        this.access = access;
        this.caller = caller;
    }

    public Rights get() {
        // Read first, so that a change during the lookup causes another one.
        long generation = access.generation();
        Lookup known = last;
        if (known == null || known.generation() != generation) {
            known = new Lookup(generation, access.identify(caller));
            last = known;
        }
        return known.rights();
    }
}
