package io.quorate.runtime.session;

import io.quorate.api.Bytes;
import io.quorate.api.DurableStateMachine;
import java.util.Map;
import java.util.Optional;

/**
 * Keeps a row of its own among the session rows of a state on disk, which says whose state it is. The defaults keep
 * none. Internal.
 *
 * @hidden
 */
public interface DatabaseOwner {

    DatabaseOwner NONE = new DatabaseOwner() {};

    /**
     * Sees the state that the replica starts with, before anything changes it.
     *
     * @throws io.quorate.api.ConsensusException if it is not this replica's
     */
    default void onStart(long position, Map<Bytes, Bytes> rows) {}

    default void beforeRestore(long position) {}

    default void onRestored(long position, Map<Bytes, Bytes> rows) {}

    /** Whether {@link #commit} would add a row. */
    default boolean hasChange() {
        return false;
    }

    /** Commits the state, and may add to {@code changes} before. */
    default void commit(DurableStateMachine state, long position, Map<Bytes, Optional<Bytes>> changes) {
        state.commit(position, changes);
    }
}
