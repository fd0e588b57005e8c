package io.quorate.testkit.sim;

import io.quorate.api.Bytes;
import io.quorate.api.StateMachine;
import java.util.Optional;

/** A real state machine with its commands, for one simulated world. See {@link Simulation#running}. */
public interface SimApplication {

    /** An empty state machine in memory. */
    StateMachine newMachine();

    /** Whether equal states write equal snapshots, so that replicas can be compared by them. */
    default boolean hasCanonicalSnapshots() {
        return true;
    }

    /**
     * Whether a snapshot copies a database. The simulator keeps a node's durable state as a snapshot, so it then makes
     * only a few of the batches durable.
     */
    default boolean isOnDisk() {
        return false;
    }

    /**
     * The next command of a client, of at most 4,000 bytes. It may never be decided.
     *
     * @param nowMillis the virtual time since the world began
     */
    Bytes command(SimRandom random, long nowMillis);

    /** Receives the result of each decided command once, in order. Returns the rule that the result breaks, if any. */
    Optional<String> decided(Bytes command, Bytes result);
}
