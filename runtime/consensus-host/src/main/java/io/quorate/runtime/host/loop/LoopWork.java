package io.quorate.runtime.host.loop;

import io.quorate.api.ConsensusError;

/** An item in the loop lane's mailbox. Exactly one of {@link #run} and {@link #refuse} is called. */
public interface LoopWork {

    /** Performs the work, on the loop lane. */
    void run();

    /** Refuses the work because the replica has stopped; it had no effect. May be called on any thread. */
    void refuse(ConsensusError why);

    /**
     * Whether the work is a request that the core can complete only with its peers, so that a sleeping replica must
     * wake for it.
     */
    default boolean isRequest() {
        return true;
    }

    /** Work that no caller waits for, so it can be dropped silently. */
    @FunctionalInterface
    interface Notice extends LoopWork {
        @Override
        default void refuse(ConsensusError why) {}

        @Override
        default boolean isRequest() {
            return false;
        }
    }
}
