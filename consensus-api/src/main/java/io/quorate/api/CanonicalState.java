package io.quorate.api;

import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;

/**
 * A state machine that can write its state in a canonical form. Replicas then compare that form instead of their
 * snapshots, and take any difference as proof: a replica that differs from the majority of the voters stops with
 * {@link ConsensusError.Diverged}.
 */
public interface CanonicalState {

    /**
     * Writes the state, so that equal states give equal bytes in every process: sort what comes from a hash table, and
     * leave out what is local to a node. The bytes are only hashed, never read. A release that changes the form needs a
     * new application version, since only replicas of one version are compared.
     *
     * <p>No other method of the state machine runs meanwhile, so commands wait. A large state should keep a running
     * hash of its rows, and write only that.
     */
    void writeCanonical(DataOutputStream out) throws IOException;

    /** Calls {@link #writeCanonical} as a replica does: for a {@link TypedStateMachine}, while no query runs. */
    static void write(CanonicalState state, OutputStream out) throws IOException {
        DataOutputStream data = new DataOutputStream(out);
        if (state instanceof TypedStateMachine<?, ?> typed) {
            typed.writeLocked(state, data);
        } else {
            state.writeCanonical(data);
        }
    }
}
