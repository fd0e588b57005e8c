package io.quorate.runtime.host;

import io.quorate.api.ConsensusError;
import io.quorate.api.Storage;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The replicas of this process that were closed during a call of their state machine, until that
 * call returns. It takes over from the lock of a replica's folder, which closing releases, and
 * keeps a new state machine from running beside the old one. Thread-safe.
 */
public final class UnfinishedCalls {

    /** Identifies a replica across its starts. */
    record Key(UUID incarnation, int group) {}

    private static final Map<Key, Thread> CALLERS = new ConcurrentHashMap<>();

    private UnfinishedCalls() {}

    static void add(Key replica, Thread caller) {
        CALLERS.put(replica, caller);
    }

    static void remove(Key replica, Thread caller) {
        CALLERS.remove(replica, caller);
    }

    /**
     * @throws io.quorate.api.ConsensusException with {@link ConsensusError.Invalid} if an earlier
     *     state machine of this group on this storage still runs
     */
    public static void requireNone(Storage storage, int group) {
        Thread caller = CALLERS.get(new Key(storage.incarnation(), group));
        if (caller != null) {
            throw new ConsensusError.Invalid(
                            "group "
                                    + group
                                    + " was closed, but thread "
                                    + caller.getName()
                                    + " is still in its state machine; open it with a new state machine once that call has returned, or restart the process")
                    .asException();
        }
    }
}
