package io.quorate.api;

import java.io.DataOutputStream;
import java.io.IOException;

/**
 * A {@link TypedStateMachine} that is saved while commands and queries go on. For snapshots, backups and digests, the
 * replica calls {@link #captureState} instead of {@code save}.
 */
public interface BackgroundSave {

    /**
     * Captures the present state. Commands and queries wait meanwhile, so copy only references to immutable values.
     * Neither a later command nor {@code load} may change what the view writes.
     */
    View captureState();

    /** A state as it was captured. */
    @FunctionalInterface
    interface View {

        /**
         * Writes the entire state, as {@code load} reads it. It runs beside commands, and not at all if the replica no
         * longer needs the view.
         */
        void save(DataOutputStream out) throws IOException;
    }
}
