package io.quorate.runtime.host.apply;

import io.quorate.api.Storage;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;

/** The threads of this process that are still in the state machine of a closed replica. Thread-safe. */
public final class AbandonedCalls {

    /** Identifies a replica across its starts. */
    record Key(UUID incarnation, int group) {}

    private static final Map<Key, Thread> CALLERS = new ConcurrentHashMap<>();

    private AbandonedCalls() {}

    static void add(Key replica, Thread caller) {
        CALLERS.put(replica, caller);
    }

    static void remove(Key replica, Thread caller) {
        CALLERS.remove(replica, caller);
    }

    public static Optional<Thread> callerOf(Storage storage, int group) {
        return Optional.ofNullable(CALLERS.get(new Key(storage.incarnation(), group)));
    }
}
