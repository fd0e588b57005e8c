package io.quorate.runtime.host;

import io.quorate.api.ConsensusError;
import io.quorate.api.Storage;
import io.quorate.runtime.host.apply.AbandonedCalls;

/**
 * The replicas of this process that were closed during a call of their state machine, until that call returns. It takes
 * over from the lock of a replica's folder, which closing releases, and keeps a new state machine from running beside
 * the old one. Thread-safe.
 */
public final class UnfinishedCalls {

    private UnfinishedCalls() {}

    /**
     * @throws io.quorate.api.ConsensusException with {@link ConsensusError.Invalid} if an earlier state machine of this
     *     group on this storage still runs
     */
    public static void requireNone(Storage storage, int group) {
        Thread caller = AbandonedCalls.callerOf(storage, group).orElse(null);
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
