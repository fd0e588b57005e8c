package io.quorate.paxos.core;

import org.jspecify.annotations.Nullable;

/** One slot on an acceptor. */
final class Slot {

    final long number;

    /** The ballot in which the value was accepted: by this node or, for a learned value, by the node that sent it. */
    long ballot;

    /** The version of the configuration under which the value was proposed. */
    long era;

    long digest;
    int size;

    /** The value; null if it was evicted from memory, and is only in the log. */
    @Nullable
    Value value;

    /** The LSN of the newest record that has the value. */
    long lsn;

    /**
     * The LSN of the record that replaced an earlier, different value in this slot; 0 if there was none. Until it is
     * durable, a restart could bring the earlier value back.
     */
    long settledLsn;

    /** Whether the value is known to be chosen. */
    boolean chosen;

    Slot(long number) {
        this.number = number;
    }

    boolean holds(Value other) {
        return digest == other.digest();
    }

    @Override
    public String toString() {
        return "slot " + number + " of " + Ballot.text(ballot) + (chosen ? ", chosen" : "");
    }
}
